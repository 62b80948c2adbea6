/**
 * ZooKeeper's protocol, so that its clients can use Flotilla. {@link io.flotilla.zookeeper.ZooKeeperService} is the entry to the
 * service. A request passes the packages in this order: {@code socket} reads its frame, {@code gateway} decides when it runs, and
 * {@code tree} applies it on each replica. {@code wire} has the formats that all three use.
 */
package io.flotilla.zookeeper;
