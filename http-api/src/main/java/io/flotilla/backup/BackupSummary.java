package io.flotilla.backup;

/**
 * What a verified backup contains.
 *
 * @param bytes of all keys and values
 * @param sha256 of all lines but the last, in hexadecimal. It identifies the backup
 */
public record BackupSummary(BackupHeader header, long keys, long bytes, int names, String sha256) {}
