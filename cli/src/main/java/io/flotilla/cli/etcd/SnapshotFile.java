package io.flotilla.cli.etcd;

import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.etcd.snapshot.BadSnapshotException;
import io.flotilla.etcd.snapshot.SnapshotReader;
import io.flotilla.os.TemporaryFolder;
import io.flotilla.text.FileKind;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Opens a snapshot of etcd that the user has named, and explains what is wrong with it. */
final class SnapshotFile {
  private SnapshotFile() {}

  static SnapshotReader read(Path file, PrintWriter err) throws IOException {
    String name = InputFile.nameOf(file);
    throwUnlessPlainFile(file, name);
    Path folder = TemporaryFolder.usual();
    try (ProgressDisplay progress = new ProgressDisplay(err, "checking", Progress.Unit.BYTES, Progress.UNKNOWN)) {
      return SnapshotReader.open(file, folder, progress::advance);
    } catch (BadSnapshotException bad) {
      throw new CommandFailedException("%s is refused %s. Nothing was imported".formatted(name, bad.getMessage()), bad);
    } catch (InterruptedIOException | ClosedByInterruptException _) {
      throw new InterruptedIOException("stopped");
    } catch (IOException failure) {
      String reason = failure instanceof FileSystemException refused ? CommandFailedException.describe(refused) : failure.getMessage();
      throw new CommandFailedException("cannot copy %s to %s: %s; set TMPDIR to another folder".formatted(name, folder, reason), failure);
    }
  }

  private static void throwUnlessPlainFile(Path file, String name) throws IOException {
    if (Files.isDirectory(file)) {
      throw new CommandFailedException(name + " is a folder: start etcd on it, and import the file of 'etcdctl snapshot save'");
    }
    if (InputFile.isStandardInput(file) || (Files.exists(file) && !Files.isRegularFile(file))) {
      throw new CommandFailedException(name + " is not a regular file: save the snapshot in a file first");
    }
    try (InputStream in = InputFile.open(file)) {
      if (FileKind.of(in.readNBytes(FileKind.HEAD_BYTES)) instanceof FileKind.Compressed compressed) {
        throw new CommandFailedException("%s is %s: unpack it first".formatted(name, compressed.description()));
      }
    }
  }
}
