/**
 * A node's side of a backup. {@code NodeBackups} turns a client's choice into one {@code PartSaver} for each part.
 * {@code RecordSaver} serves each {@code BackupPart}. The other savers write the lines that are older than that interface.
 */
package io.flotilla.backup.save;
