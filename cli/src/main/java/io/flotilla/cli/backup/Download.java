package io.flotilla.cli.backup;

import io.flotilla.backup.BackupReader;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.util.Map;
import java.util.stream.Stream;

/** Fetches the file of a backup, and verifies it as it passes. */
record Download(Endpoints nodes, String query, PrintWriter err) {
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
   * All attempts have the same id in the query. Otherwise one whose node has died would block the next one for a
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
        err.println("The backup broke off (%s). Starting again.".formatted(broken.getMessage()));
        err.flush();
      }
    }
  }

  Contents into(OutputStream target, Contents.FileRecords onFiles) throws IOException {
    InputStream body = nodes.download(Endpoints.Request.get("/v1/backup?" + query), this::sayWhatIsLeftOut);
    try (ProgressDisplay progress = new ProgressDisplay(err, "saving", Progress.Unit.BYTES, Progress.UNKNOWN);
        BackupReader reader = BackupReader.open(copying(progress.counting(body), target))) {
      return Contents.read(reader, onFiles);
    } catch (IOException failure) {
      throw new BrokenException(failure);
    }
  }

  /** With parts, the file's header says this. */
  private void sayWhatIsLeftOut(Map<String, String> headers) {
    String leftOut = query.contains("&parts=") ? "" : headers.getOrDefault("flotilla-left-out", "");
    Stream.of(Parts.FILES, Parts.REGISTERS).filter(leftOut::contains).forEach(part ->
        err.println("The backup leaves out %s, because the cluster is below level 3.".formatted(Parts.describe(part))));
    err.flush();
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
