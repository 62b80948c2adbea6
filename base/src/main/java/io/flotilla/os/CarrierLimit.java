package io.flotilla.os;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Keeps one carrier of the JVM's virtual threads away from the disk. A virtual thread holds its carrier during a file
 * call, so one hung call per core would otherwise stop all S3 requests. Thread-safe.
 */
public final class CarrierLimit {
  public interface DiskCall<T> {
    T run() throws IOException;
  }

  private static final Semaphore SPARE_CARRIERS = new Semaphore(
      Integer.getInteger("jdk.virtualThreadScheduler.parallelism", Runtime.getRuntime().availableProcessors()) - 1);
  /** Idle threads end soon, because an embedded node must leave none behind. */
  private static final Executor PLATFORM_THREADS = new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS,
      new SynchronousQueue<>(), Thread.ofPlatform().daemon().name("flotilla-file-call").factory());

  private CarrierLimit() {}

  /** Stays on this thread if possible, because a change of threads costs more than a read from the page cache. */
  public static <T> T call(DiskCall<T> call) throws IOException {
    if (!Thread.currentThread().isVirtual()) {
      return call.run();
    }
    if (!SPARE_CARRIERS.tryAcquire()) {
      return onPlatformThread(call);
    }
    try {
      return call.run();
    } finally {
      SPARE_CARRIERS.release();
    }
  }

  /** An interrupt does not end the wait, because the call still uses the caller's buffer. */
  private static <T> T onPlatformThread(DiskCall<T> call) throws IOException {
    try {
      return CompletableFuture.supplyAsync(() -> {
        try {
          return call.run();
        } catch (IOException failure) {
          throw new CompletionException(failure);
        }
      }, PLATFORM_THREADS).join();
    } catch (CompletionException wrapped) {
      if (wrapped.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw wrapped;
    }
  }
}
