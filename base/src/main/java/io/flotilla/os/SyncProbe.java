package io.flotilla.os;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Writes and syncs a few bytes, so that an idle node notices a disk that hangs. Its file has no name once it is open, so
 * a crash leaves nothing behind. It has its own thread, because a busy pool would look like a stalled disk. Thread-safe.
 */
public final class SyncProbe implements AutoCloseable {
  private final Path folder;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("flotilla-disk-probe").factory());
  /** Only the thread uses it. */
  private Optional<FileChannel> file = Optional.empty();

  public SyncProbe(Path folder) {
    this.folder = folder;
  }

  /** Completes once the disk has answered. Fails with the disk's error, for example if it is full. */
  public synchronized CompletionStage<?> start() {
    return thread.isShutdown() ? CompletableFuture.completedFuture(null) : CompletableFuture.runAsync(this::sync, thread);
  }

  private void sync() {
    try {
      if (file.isEmpty()) {
        file = Optional.of(FileChannel.open(folder.resolve("probe-" + UUID.randomUUID()), CREATE_NEW, WRITE, DELETE_ON_CLOSE));
      }
      // The bytes differ each time, because some file systems skip a write that changes nothing.
      int _ = file.get().write(ByteBuffer.allocate(Long.BYTES).putLong(0, System.nanoTime()), 0);
      file.get().force(false);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Does not wait for a disk that hangs. */
  @Override
  public synchronized void close() {
    if (!thread.isShutdown()) {
      thread.execute(() -> file.ifPresent(SyncProbe::discard));
      thread.shutdown();
    }
  }

  private static void discard(FileChannel open) {
    try {
      open.close();
    } catch (IOException _) {
      // The file holds no data.
    }
  }
}
