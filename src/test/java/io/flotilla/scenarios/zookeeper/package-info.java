/** ZooKeeper's clients against clusters of real processes. {@link io.flotilla.scenarios.zookeeper.ZooKeeperCluster} starts one. */
package io.flotilla.scenarios.zookeeper;
