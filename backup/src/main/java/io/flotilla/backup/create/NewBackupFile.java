package io.flotilla.backup.create;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BackupSummary;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.age.Encryption;
import io.flotilla.backup.repository.LocalFile;
import io.flotilla.os.DurableFiles;
import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * A backup that is being written. Only its owner may read it, and it gets its name only once it is verified and
 * durable. So a file with that name is always whole. Until then it is a temporary file in the same folder, which
 * {@link #close} or the end of the JVM deletes, also after Ctrl-C.
 */
public final class NewBackupFile implements Closeable {
  private final Path target;
  private final Path temporary;
  private final Encryption encryption;
  private final FileOutputStream file;
  private final OutputStream out;

  private NewBackupFile(Path target, Path temporary, Encryption encryption) throws IOException {
    this.target = target;
    this.temporary = temporary;
    this.encryption = encryption;
    temporary.toFile().deleteOnExit();
    file = new FileOutputStream(temporary.toFile());
    out = encryption.writing(newStream());
  }

  /** Refuses an existing file, and a folder that is missing or not writable. Call it before any long work. */
  public static NewBackupFile create(Path target, Encryption encryption) throws IOException {
    if (target.toString().equals("-")) {
      throw new CommandFailedException(
          "a backup must be written to a file, not to '-', because it is read again to verify it");
    }
    if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      throw exists(target);
    }
    Path folder = target.toAbsolutePath().getParent();
    if (!Files.isDirectory(folder)) {
      throw new CommandFailedException("cannot write %s: there is no folder %s".formatted(target, folder));
    }
    try {
      return new NewBackupFile(target, Files.createTempFile(folder, "flotilla-backup-", ".partial"), encryption); // mode 0600
    } catch (FileSystemException refused) {
      throw failure(target, refused);
    }
  }

  /**
   * The stream for the file's bytes. It need not be closed. A failed write, as on a full disk, throws a
   * {@link CommandFailedException}. So it differs from a failure of the source, which may be worth a retry.
   */
  public OutputStream out() {
    return out;
  }

  /** Closing it leaves the file open. */
  private OutputStream newStream() {
    return new OutputStream() {
      @Override
      public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int from, int length) {
        try {
          file.write(bytes, from, length);
        } catch (IOException e) {
          throw failure(target, e);
        }
      }
    };
  }

  /**
   * Syncs and verifies the file, and gives it its name.
   *
   * @throws BadFileException the bytes are not a whole backup
   */
  public BackupSummary commit(CommandContext context) throws IOException {
    out.close();
    try (BackupReader reader = BackupReader.open(new LocalFile(temporary, false, encryption).read("verifying", context))) {
      BackupSummary summary = reader.summary();
      commitVerified();
      return summary;
    }
  }

  /** The same for bytes that were verified as they were written. */
  void commitVerified() {
    try {
      out.close();
      file.getChannel().force(true);
      file.close();
      name();
      DurableFiles.syncName(target);
    } catch (FileAlreadyExistsException _) {
      throw exists(target);
    } catch (IOException e) {
      throw failure(target, e);
    }
  }

  /** Deletes the temporary file. A committed backup stays. */
  @Override
  public void close() throws IOException {
    try (file) {
      Files.deleteIfExists(temporary);
    }
  }

  /**
   * A link never replaces a file that has appeared meanwhile. A move looks first, which must do where there are no links.
   */
  private void name() throws IOException {
    try {
      Files.createLink(target, temporary);
    } catch (FileSystemException | UnsupportedOperationException _) {
      Files.move(temporary, target);
    }
    Files.deleteIfExists(temporary);
  }

  private static CommandFailedException exists(Path target) {
    return new CommandFailedException(Files.isDirectory(target) ? target + " is a folder: must be the name of a new file"
        : target + " exists already, and a backup never overwrites a file; choose another name");
  }

  private static CommandFailedException failure(Path target, IOException cause) {
    String reason = switch (cause) {
      case AccessDeniedException _ -> "no permission to write in its folder";
      case FileSystemException refused when refused.getReason() != null -> refused.getReason();
      default -> cause.getMessage();
    };
    return new CommandFailedException("cannot write %s: %s".formatted(target, reason), cause);
  }
}
