package io.flotilla.backup.calls;

/** All calls of a restore. */
public record ClusterCalls(KeyCalls keys, PartCalls parts, TreeCalls tree, EtcdCalls etcd) {}
