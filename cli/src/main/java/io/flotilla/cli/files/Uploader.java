package io.flotilla.cli.files;

import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.common.ParallelTasks;
import io.flotilla.terminal.Pause;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongConsumer;

/** Stores a file or a pipe as an object. Each part stays in memory until it is stored, so that it can be sent again. */
record Uploader(StoreCalls store, PrintWriter err) {
  static final int PART_BYTES = 8 << 20;
  private static final int PARTS_OF_EACH_SIZE = 350;
  private static final int PARTS_AT_ONCE = 3;

  /** The parts grow, because a pipe's length is unknown, and S3's 10,000 parts must be enough for 1 TiB. */
  static int bytesOfPart(int number) {
    return PART_BYTES * (1 + number / PARTS_OF_EACH_SIZE);
  }

  void upload(Path file, S3Url url, String contentType, LongConsumer progress) throws IOException, InterruptedException {
    try (Source source = new Source(file)) {
      byte[] first = source.readPart(1);
      if (first.length < PART_BYTES) {
        store.put(url, contentType, first);
        progress.accept(first.length);
        return;
      }
      String upload = store.beginUpload(url, contentType);
      try {
        store.completeUpload(url, upload, putParts(url, upload, first, source, progress));
      } catch (IOException | InterruptedException | RuntimeException failure) {
        abort(url, upload);
        throw failure;
      }
    }
  }

  /** Returns the ETags by the numbers of their parts. */
  private SortedMap<Integer, String> putParts(S3Url url, String upload, byte[] first, Source rest, LongConsumer progress)
      throws IOException, InterruptedException {
    SortedMap<Integer, String> etags = new ConcurrentSkipListMap<>();
    try (ParallelTasks tasks = new ParallelTasks(PARTS_AT_ONCE)) {
      for (int next = 1;; next++) {
        int number = next;
        byte[] part = number == 1 ? first : rest.readPart(number);
        if (part.length == 0) {
          tasks.awaitAll();
          return etags;
        }
        tasks.start(() -> {
          etags.put(number, store.putPart(url, upload, number, part));
          progress.accept(part.length);
        });
      }
    }
  }

  private void abort(S3Url url, String upload) throws InterruptedException {
    try {
      store.abortUpload(url, upload);
    } catch (IOException e) {
      err.println("could not abort the upload, so its parts may use space until it expires: " + e.getMessage());
    }
  }

  /** The bytes to upload. */
  static final class Source implements Closeable {
    private static final Duration SIGNAL_DELAY = Duration.ofMillis(300);

    private final boolean isPipe;
    private final InputStream in;
    private boolean hasEnded;

    Source(Path file) throws IOException, InterruptedException {
      isPipe = InputFile.isStandardInput(file) || !Files.isRegularFile(file);
      in = isPipe ? ParallelTasks.interruptibly(() -> InputFile.open(file)) : Files.newInputStream(file);
    }

    /** Empty after the last part. */
    byte[] readPart(int number) throws IOException, InterruptedException {
      return read(hasEnded ? 0 : bytesOfPart(number));
    }

    /** Returns fewer bytes only at the end. */
    byte[] read(int wanted) throws IOException, InterruptedException {
      byte[] part = isPipe ? ParallelTasks.interruptibly(() -> in.readNBytes(wanted)) : in.readNBytes(wanted);
      if (part.length < wanted) {
        hasEnded = true;
        // Ctrl-C also ends the pipe's writer. If that end came before our interrupt, half the bytes would become the object.
        Pause.of(isPipe ? SIGNAL_DELAY : Duration.ZERO);
      }
      return part;
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
