/**
 * {@code flotilla zk}: moves ZooKeeper's data into a cluster. {@code ZooKeeperFolder} finds the files, {@code Replay}
 * reads copies of them with ZooKeeper's own classes, and {@code FolderContent} converts the result. {@code RemoteTree} and
 * {@code TreeUpload} send it, also for {@code flotilla backup restore}.
 */
package io.flotilla.cli.zookeeper;
