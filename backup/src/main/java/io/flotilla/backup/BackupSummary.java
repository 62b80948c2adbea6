package io.flotilla.backup;

import io.flotilla.zookeeper.tree.Tally;
import java.util.Map;

/**
 * What a verified backup contains.
 *
 * @param bytes of all keys and values
 * @param znodes those of ZooKeeper's tree. None if the header has no zxid
 * @param znodeBytes of their data
 * @param etcd empty if the header has no revision for etcd's keys
 * @param records how many each of the header's parts has
 * @param sha256 of all lines but the last, in hexadecimal. It identifies the backup
 */
public record BackupSummary(BackupHeader header, long keys, long bytes, int names, Tally znodes, long znodeBytes,
    EtcdTally etcd, Map<String, Long> records, String sha256) {}
