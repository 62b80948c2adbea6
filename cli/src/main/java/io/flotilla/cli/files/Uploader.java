package io.flotilla.cli.files;

import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.files.UploadCalls.Upload;
import io.flotilla.work.ParallelTasks;
import io.flotilla.work.Pause;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongConsumer;

/**
 * Stores a file or a pipe as an object. Each part stays in memory until it is stored, so that it can be sent again.
 *
 * @param chosen the user's choice of parts, if any
 */
record Uploader(StoreCalls store, Optional<PartSizes> chosen, PrintWriter err) {
  private static final int PARTS_AT_ONCE = 3;

  void upload(Path file, S3Url url, String contentType, LongConsumer progress) throws IOException, InterruptedException {
    try (Source source = new Source(file)) {
      PartSizes sizes = chosen.orElse(source.isPipe ? PartSizes.OF_PIPE : PartSizes.ofFile(Files.size(file)));
      byte[] first = source.read(sizes.bytesOf(1));
      if (source.hasEnded) {
        store.put(url, contentType, first);
        progress.accept(first.length);
        return;
      }
      Upload upload = store.uploads().begin(url, contentType);
      try {
        store.uploads().complete(upload, putParts(upload, first, source, sizes, progress));
      } catch (IOException | InterruptedException | RuntimeException failure) {
        abort(upload);
        throw failure;
      }
    }
  }

  /** Returns the ETags by the numbers of their parts. */
  private SortedMap<Integer, String> putParts(Upload upload, byte[] first, Source rest, PartSizes sizes, LongConsumer progress)
      throws IOException, InterruptedException {
    SortedMap<Integer, String> etags = new ConcurrentSkipListMap<>();
    try (ParallelTasks tasks = new ParallelTasks(PARTS_AT_ONCE)) {
      for (int next = 1;; next++) {
        int number = next;
        byte[] part = number == 1 ? first : rest.read(rest.hasEnded ? 0 : sizes.bytesOf(number));
        if (part.length == 0) {
          tasks.awaitAll();
          return etags;
        }
        if (number > PartSizes.MAX_PARTS) {
          throw new IOException("%s: an object has at most %s parts; use a larger --part-size"
              .formatted(upload.url(), PartSizes.MAX_PARTS));
        }
        tasks.start(() -> {
          etags.put(number, store.uploads().putPart(upload, number, part));
          progress.accept(part.length);
        });
      }
    }
  }

  private void abort(Upload upload) throws InterruptedException {
    try {
      store.uploads().abortBriefly(upload);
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
