/**
 * A command's side of a restore. Start with {@code ClusterRestore}, which gives one {@code PartLoader} for each part to
 * {@code Restoring}. {@code RecordLoader} serves each {@code BackupPart}. {@code Upload} also serves the imports from
 * ZooKeeper and etcd.
 *
 * <p>Rule: the cluster has the position of each part, so the same command continues a restore after any crash.
 */
package io.flotilla.backup.restore;
