/**
 * The routes of backups. {@code BackupRoutes} begins a backup, and {@code BackupStream} sends it as a file.
 * {@code RestoreRoutes} takes the file back in pieces, so that a restore can continue on any node.
 */
package io.flotilla.http.backup;
