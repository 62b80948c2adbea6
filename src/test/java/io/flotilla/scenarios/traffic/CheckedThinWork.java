package io.flotilla.scenarios.traffic;

import io.flotilla.client.Change;
import io.flotilla.client.Flotilla;
import io.flotilla.client.FlotillaException;
import io.flotilla.client.Lock;
import io.flotilla.client.Watch;
import io.flotilla.client.WatchEvent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Does for the thin client what {@link CheckedWork} does for the cluster client, and prints the same lines. It counts under
 * a lock and watches the counter. It uses only the API of level 2, so it runs with the one jar of that release.
 */
public final class CheckedThinWork {
  private static final String COUNTER = "thin/counter";
  private static final Duration TTL = Duration.ofSeconds(5);
  /** Leaves the processors to the nodes. */
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final Flotilla store;
  private final AtomicLong watched = new AtomicLong();
  private volatile boolean isStopping;
  private long counted;

  private CheckedThinWork(Flotilla store) {
    this.store = store;
  }

  /** The arguments are the URLs of the nodes. */
  public static void main(String[] urls) throws IOException, InterruptedException {
    Thread.setDefaultUncaughtExceptionHandler((_, failure) -> fail(failure.toString()));
    try (Flotilla store = Flotilla.at(urls).connect()) {
      new CheckedThinWork(store).run();
    }
    System.out.println("verified");
  }

  private void run() throws IOException, InterruptedException {
    Watch watch = retried(() -> store.watch(COUNTER, this::onEvent));
    Thread counter = Thread.ofPlatform().start(() -> {
      while (!isStopping) {
        count();
        await(() -> watched.get() == counted, watch);
        System.out.println("round");
      }
    });
    System.in.readAllBytes();
    isStopping = true;
    counter.join();
    String stored = retried(() -> store.get(COUNTER)).orElseThrow().text();
    if (Long.parseLong(stored) != counted) {
      fail("the counter is %s after %d increments".formatted(stored, counted));
    }
  }

  /** The receipt makes a repetition after an unknown outcome safe. */
  private void count() {
    String receipt = "thin/receipt/" + counted;
    byte[] result = retried(() -> {
      try (Lock lock = store.lock("thin/lock", TTL)) {
        return store.transactOnce(receipt, tx -> {
          tx.require(lock);
          String next = Long.toString(tx.getText(COUNTER).map(Long::parseLong).orElse(0L) + 1);
          tx.put(COUNTER, next);
          return next.getBytes(StandardCharsets.UTF_8);
        });
      }
    });
    counted++;
    if (Long.parseLong(new String(result, StandardCharsets.UTF_8)) != counted) {
      fail("increment %d has another result".formatted(counted));
    }
  }

  private void onEvent(WatchEvent event) {
    for (Change change : event.changes()) {
      if (Long.parseLong(change.text()) != watched.incrementAndGet()) {
        fail("the watcher expects %d in %s".formatted(watched.get(), event));
      }
    }
  }

  private static void await(BooleanSupplier condition, Watch watch) {
    do {
      if (watch.ended().toCompletableFuture().isDone()) {
        fail("the watch has ended");
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    } while (!condition.getAsBoolean());
  }

  private static <T> T retried(Supplier<T> call) {
    while (true) {
      try {
        return call.get();
      } catch (FlotillaException refusedOrUnknown) {
        System.out.println("retry after: " + refusedOrUnknown.getMessage());
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    }
  }

  private static void fail(String reason) {
    System.out.println("failed: " + reason);
    Runtime.getRuntime().halt(1);
  }
}
