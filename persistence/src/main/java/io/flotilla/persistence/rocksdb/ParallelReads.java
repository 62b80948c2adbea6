package io.flotilla.persistence.rocksdb;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** Spreads the reads of many keys over several threads, because a disk answers several reads almost as quickly as one. */
final class ParallelReads {
  private static final int KEYS_PER_HELPER = 64;
  private static final int MAX_HELPERS = 16;
  /** For the whole process. A caller that gets no helper reads its keys alone, so it never waits for another caller. */
  private static final Executor HELPERS = new ThreadPoolExecutor(0, MAX_HELPERS, 1, TimeUnit.SECONDS, new SynchronousQueue<>(),
      Thread.ofPlatform().daemon().name("flotilla-read").factory(), new ThreadPoolExecutor.DiscardPolicy());

  private final List<byte[]> keys;
  private final UnaryOperator<byte[]> read;
  private final byte[][] values;
  private final AtomicInteger begun = new AtomicInteger();
  private final AtomicInteger ended = new AtomicInteger();
  private final CompletableFuture<byte[][]> result = new CompletableFuture<>();

  private ParallelReads(List<byte[]> keys, UnaryOperator<byte[]> read) {
    this.keys = keys;
    this.read = read;
    values = new byte[keys.size()][];
  }

  /** Throws what the first failed read has thrown, on whichever thread. */
  static byte[][] readAll(List<byte[]> keys, UnaryOperator<byte[]> read) {
    if (keys.size() < KEYS_PER_HELPER) {
      return keys.stream().map(read).toArray(byte[][]::new);
    }
    ParallelReads reads = new ParallelReads(keys, read);
    for (int helpers = Math.min(MAX_HELPERS, keys.size() / KEYS_PER_HELPER); helpers > 0; helpers--) {
      HELPERS.execute(reads::work);
    }
    reads.work();
    try {
      return reads.result.join();
    } catch (CompletionException wrapped) {
      if (wrapped.getCause() instanceof Error error) {
        throw error;
      }
      throw (RuntimeException) wrapped.getCause();
    }
  }

  private void work() {
    try {
      for (int index = begun.getAndIncrement(); index < values.length && !result.isDone(); index = begun.getAndIncrement()) {
        values[index] = read.apply(keys.get(index));
        if (ended.incrementAndGet() == values.length) {
          result.complete(values);
        }
      }
    } catch (RuntimeException | Error failure) {
      result.completeExceptionally(failure);
    }
  }
}
