package io.flotilla.backup.repository;

import io.flotilla.backup.age.Encryption;
import io.flotilla.os.TemporaryFolder;
import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/** A file on this machine's disk, whose streams have the plain bytes. A temporary one is deleted when it is closed. */
public record LocalFile(Path path, boolean isTemporary, Encryption encryption) implements Closeable {
  private static final int BUFFER_BYTES = 64 << 10;

  public LocalFile(Path path, boolean isTemporary) {
    this(path, isTemporary, Encryption.NONE);
  }

  /** Only its owner may read it. It is also deleted after Ctrl-C. */
  public static LocalFile createIn(Path folder) throws IOException {
    try {
      Path created = Files.createTempFile(folder, "flotilla-backup-", ".partial");
      created.toFile().deleteOnExit();
      return new LocalFile(created, true);
    } catch (FileSystemException refused) {
      throw new CommandFailedException("cannot write in %s: %s"
          .formatted(folder, CommandFailedException.describe(refused)), refused);
    }
  }

  LocalFile with(Encryption other) {
    return new LocalFile(path, isTemporary, other);
  }

  static boolean isNameOfDraft(String name) {
    return name.matches(Storage.DRAFTS + "flotilla-backup-[0-9]+\\.partial");
  }

  public InputStream read() throws IOException {
    return read(_ -> { });
  }

  /** Shows the progress of this step, until the stream is closed. */
  public InputStream read(String step, CommandContext context) throws IOException {
    return read(context.progress(step, Progress.Unit.BYTES, Files.size(path)));
  }

  /** The JDK's stream would ignore Ctrl-C. */
  private InputStream read(Progress progress) throws IOException {
    return new BufferedInputStream(encryption.reading(new FilterInputStream(progress.counting(Files.newInputStream(path))) {
      @Override
      public int read(byte[] target, int from, int length) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
          throw new InterruptedIOException("interrupted");
        }
        return in.read(target, from, length);
      }

      @Override
      public void close() throws IOException {
        try (progress) {
          in.close();
        }
      }
    }), BUFFER_BYTES);
  }

  /**
   * A failed write, as on a full disk, throws a {@link CommandFailedException}. So it differs from a failure of the
   * source.
   */
  public OutputStream write() throws IOException {
    return new BufferedOutputStream(encryption.writing(new FilterOutputStream(Files.newOutputStream(path)) {
      @Override
      public void write(byte[] bytes, int from, int length) {
        try {
          out.write(bytes, from, length);
        } catch (IOException e) {
          throw new CommandFailedException("cannot write in %s: %s".formatted(path.getParent(), e.getMessage()), e);
        }
      }
    }), BUFFER_BYTES);
  }

  /** For reads at any position. An encrypted file is decrypted into a private file, which on Unix has no name. */
  FileChannel openChannel() throws IOException {
    if (!encryption.isOn()) {
      return FileChannel.open(path);
    }
    Path folder = TemporaryFolder.usual();
    FileChannel plain =
        FileChannel.open(createIn(folder).path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
    try (InputStream in = read()) {
      in.transferTo(Channels.newOutputStream(plain));
      return plain;
    } catch (IOException failure) {
      plain.close();
      throw failure instanceof InterruptedIOException ? failure
          : new IOException("cannot decrypt %s into %s: %s".formatted(path, folder, failure.getMessage()), failure);
    }
  }

  public String sha256() throws IOException {
    MessageDigest digest = Sha256.create();
    try (InputStream in = new DigestInputStream(read(), digest)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  @Override
  public void close() throws IOException {
    if (isTemporary) {
      Files.deleteIfExists(path);
    }
  }
}
