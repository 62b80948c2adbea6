/**
 * A command's side of a backup. Start with {@code NewBackup}. {@code Download} verifies the file as it passes into a
 * {@code NewBackupFile}, a stream or a repository. There, {@code PieceCopy} adds the bytes of new objects.
 */
package io.flotilla.backup.create;
