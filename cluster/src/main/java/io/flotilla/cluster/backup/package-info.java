/**
 * What the cluster itself knows about backups: when the last one was made, what it lacks, and whether a restore has ended.
 * Start with {@code BackupService}. The data belongs to the services, each of which has a {@code BackupPart}.
 */
package io.flotilla.cluster.backup;
