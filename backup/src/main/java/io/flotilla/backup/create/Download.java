package io.flotilla.backup.create;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupReader;
import io.flotilla.backup.calls.BackupChoice;
import io.flotilla.backup.calls.PartCalls;
import io.flotilla.backup.contents.Contents;
import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Fetches the file of a backup, and verifies it as it passes. */
record Download(PartCalls cluster, String id, BackupChoice choice, CommandContext context) {
  private static final int ATTEMPTS = 3;

  /** One attempt at a backup. */
  interface Attempt<T> {
    T run() throws IOException;
  }

  /** The bytes have stopped, or are not a whole backup. Another attempt may succeed. */
  static final class BrokenException extends IOException {
    private static final long serialVersionUID = 1L;

    BrokenException(IOException cause) {
      super(cause.getMessage(), cause);
    }
  }

  /**
   * All attempts have the same id. Otherwise one whose node has died would block the next one for a
   * minute.
   */
  <T> T repeating(Attempt<T> attempt) throws IOException {
    for (int number = 1;; number++) {
      try {
        return attempt.run();
      } catch (BrokenException broken) {
        if (number == ATTEMPTS || Thread.currentThread().isInterrupted()) {
          throw new CommandFailedException("the backup broke off %d times (%s); the node's log has the reason"
              .formatted(number, broken.getMessage()), broken);
        }
        context.say("The backup broke off (%s). Starting again.".formatted(broken.getMessage()));
      }
    }
  }

  Contents into(OutputStream target, Contents.FileRecords onFiles) throws IOException {
    InputStream body = cluster.download(id, choice);
    try (Progress progress = context.progress("saving", Progress.Unit.BYTES, Progress.UNKNOWN);
        BackupReader reader = BackupReader.open(copying(progress.counting(body), target))) {
      requireNotAhead(reader.header().time());
      return Contents.read(reader, onFiles);
    } catch (IOException failure) {
      throw new BrokenException(failure);
    }
  }

  /** Until its time has come, such a backup could not be restored, and would pass for the newest. */
  private void requireNotAhead(Instant time) {
    Instant now = context.now();
    if (time.isAfter(now.plus(BackupHeader.MAX_LEAD))) {
      throw new CommandFailedException(("the node's clock shows %s, but this machine's shows %s, so no backup was made; "
          + "correct the wrong clock, or use another node").formatted(time.truncatedTo(ChronoUnit.SECONDS), now.truncatedTo(ChronoUnit.SECONDS)));
    }
  }

  private static InputStream copying(InputStream source, OutputStream copy) {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }

      @Override
      public int read(byte[] target, int from, int length) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
          throw new InterruptedIOException("interrupted");
        }
        int count = source.read(target, from, length);
        copy.write(target, from, Math.max(0, count));
        return count;
      }

      @Override
      public void close() throws IOException {
        source.close();
      }
    };
  }
}
