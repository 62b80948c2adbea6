/**
 * {@code flotilla zk}: moves ZooKeeper's data into a cluster, and back. {@code ZooKeeperFolder} finds the files, {@code Replay}
 * reads copies of them with ZooKeeper's own classes, and {@code FolderContent} converts the result. {@code RemoteTree} and
 * {@code TreeUpload} send it, also for {@code flotilla backup restore}. For an export, {@code RemoteExport} reads the znodes, and
 * {@code SnapshotFile} writes them.
 */
package io.flotilla.cli.zookeeper;
