package io.flotilla.cli.backup;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.age.Encryption;
import io.flotilla.backup.contents.Contents;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;

/** Verifies the file of a backup. */
final class BackupFiles {
  private BackupFiles() {}

  /** Reads the whole file, and shows the progress. A failure names the file, the line and the reason. */
  static Contents verify(Path file, Encryption encryption, PrintWriter err) throws IOException {
    try (ProgressDisplay progress = ProgressDisplay.ofFile(err, "verifying", file);
        BackupReader reader = BackupReader.open(encryption.reading(progress.counting(InputFile.open(file))))) {
      return Contents.read(reader, _ -> { });
    } catch (BadFileException bad) {
      throw new CommandFailedException(InputFile.nameOf(file) + ": " + bad.getMessage(), bad);
    }
  }
}
