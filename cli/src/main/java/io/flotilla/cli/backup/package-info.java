/**
 * {@code flotilla backup}. {@code BackupCommand} lists the subcommands. Each command that writes a backup does so through a
 * {@code NewBackupFile}. The file's format is in {@code io.flotilla.backup}.
 */
package io.flotilla.cli.backup;
