package io.flotilla.files.process;

import io.flotilla.files.platform.Threads;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Platform threads, because a sync would block the carrier of a virtual thread. Callers of {@link #await} may be virtual. */
public final class ProcessThreads implements Threads {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessThreads.class);

  private final ExecutorService pool = Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());

  @Override
  public void start(String name, Runnable work) {
    try {
      pool.execute(() -> run(name, work));
    } catch (RejectedExecutionException _) {
      throw stopping();
    }
  }

  private void run(String name, Runnable work) {
    Thread.currentThread().setName("files: " + name);
    try {
      work.run();
    } catch (CancellationException _) {
      // The node is stopping.
    } catch (RuntimeException bug) {
      reportBug("thread '%s'".formatted(name), bug);
    }
  }

  @Override
  public void reportBug(String work, RuntimeException bug) {
    LOG.error("The file store's {} failed", work, bug);
  }

  @Override
  public boolean await(CompletableFuture<?> future, Duration limit) {
    if (pool.isShutdown()) {
      throw stopping();
    }
    try {
      var _ = future.get(limit.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException | TimeoutException _) {
      return future.isDone();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw stopping();
    }
  }

  private static CancellationException stopping() {
    return new CancellationException("the node is stopping");
  }

  @Override
  public long nanos() {
    return System.nanoTime();
  }

  /** Interrupts on another thread. An interrupt closes the file that its target uses, and so waits for a disk that hangs. */
  @Override
  public CompletionStage<?> stop() {
    pool.shutdown();
    return CompletableFuture.runAsync(() -> {
      pool.shutdownNow();
      pool.close();
    }, Thread.ofPlatform().daemon().name("files: stop")::start);
  }
}
