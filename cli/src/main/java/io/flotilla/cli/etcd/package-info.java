/**
 * {@code flotilla etcd}. An import reads a running etcd with {@code RunningEtcd}, and sends its keys with
 * {@code EtcdUpload}. The restore of a backup uses that upload too.
 */
package io.flotilla.cli.etcd;
