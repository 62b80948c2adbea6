/**
 * {@code flotilla etcd}. An import reads a running etcd with {@code RunningEtcd} or a file with {@code SnapshotFile}, and sends
 * the keys with {@code EtcdUpload}. The restore of a backup uses that upload too.
 */
package io.flotilla.cli.etcd;
