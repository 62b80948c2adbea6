/**
 * The routes of backups. {@code BackupRoutes} sends a backup as a file.
 * {@code RestoreRoutes} takes the file back in pieces, so that a restore can continue on any node.
 */
package io.flotilla.http.backup;
