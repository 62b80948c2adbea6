package io.flotilla.scenarios.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.Flotilla;
import io.flotilla.client.Lock;
import io.flotilla.client.NotAppliedException;
import io.flotilla.client.NotAppliedException.Reason;
import io.flotilla.client.OutcomeUnknownException;
import io.flotilla.scenarios.cluster.Await;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Threads that make random calls, cancel them, block in their callbacks, and are interrupted, until their client is closed
 * under them. They release each lock that they get, and never close a lease, which would hide a forgotten waiter. The seed
 * fixes each thread's choices, but not the timing.
 */
final class RestlessProgram {
  /** Nothing expires during a test. */
  static final Duration TTL = Duration.ofMinutes(30);
  private static final int THREADS = 6;
  private static final byte[] MARK = "x".getBytes(UTF_8);

  private final Flotilla store;
  private final long seed;
  private final AtomicInteger keys = new AtomicInteger();
  private final AtomicInteger steps = new AtomicInteger();
  private final AtomicInteger openCalls = new AtomicInteger();
  private final Set<String> applied = ConcurrentHashMap.newKeySet();
  private final Set<String> notApplied = ConcurrentHashMap.newKeySet();
  private final Queue<Throwable> unexpected = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private final CompletableFuture<Void> callsEnded = new CompletableFuture<>();

  RestlessProgram(Flotilla store, long seed) {
    this.store = store;
    this.seed = seed;
  }

  String prefix() {
    return "seed" + seed + "/";
  }

  /** Another client should hold this one, so that it always has waiters. */
  String takenLock() {
    return prefix() + "taken";
  }

  List<String> locks() {
    return List.of(takenLock(), prefix() + "a", prefix() + "b");
  }

  /** Each write has its own key. */
  Set<String> applied() {
    return applied;
  }

  Set<String> notApplied() {
    return notApplied;
  }

  /** Returns when all calls have ended. Fails if one hangs, or fails for another reason than the disturbances. */
  void run() throws InterruptedException {
    Random random = new Random(seed);
    write(key -> store.append(key, MARK));
    List<Thread> threads = random.longs(THREADS).mapToObj(own -> Thread.ofPlatform().daemon().start(() -> work(new Random(own))))
        .toList();
    boolean closesInCallback = random.nextBoolean();
    try {
      for (int lastStep = random.nextInt(10, 150); steps.get() < lastStep; Thread.sleep(random.nextInt(20))) {
        threads.get(random.nextInt(THREADS)).interrupt();
      }
      if (closesInCallback) {
        follow(store.async().get(prefix()), random, (_, _) -> close());
      } else {
        close();
      }
      Await.until("all calls have ended", () -> threads.stream().noneMatch(Thread::isAlive) && openCalls.get() == 0);
    } finally {
      callsEnded.complete(null);
      closed.complete(null);
    }
    assertThat(unexpected).isEmpty();
  }

  private void close() {
    store.close();
    closed.complete(null);
  }

  private void work(Random random) {
    while (!closed.isDone()) {
      guarded(() -> step(random));
      steps.incrementAndGet();
      pause(random);
      Thread.interrupted();
    }
  }

  private void step(Random random) {
    String name = locks().get(random.nextInt(locks().size()));
    switch (random.nextInt(10)) {
      case 0 -> write(key -> store.append(key, MARK));
      case 1 -> write(key -> store.transact(tx -> tx.append(key, tx.get(key).orElse(MARK))));
      case 2, 3 -> writeBurst(random);
      case 4 -> hold(store.lock(name, TTL), random);
      case 5 -> hold(store.elect(name, MARK, store.lease(name, TTL)), random);
      case 6 -> store.tryLock(name, TTL, Duration.ofMillis(random.nextInt(20))).ifPresent(Lock::close);
      case 7 -> releaseOnGrant(store.async().lock(name, TTL), random);
      case 8 -> releaseOnGrant(store.async().lock(name, store.lease(name, TTL)), random);
      default -> follow(store.watch(prefix(), _ -> callsEnded.join()).ended(), random, (_, failure) -> check(failure));
    }
  }

  private void write(Consumer<String> call) {
    String key = prefix() + keys.incrementAndGet();
    try {
      call.accept(key);
      record(key, null);
    } catch (RuntimeException e) {
      record(key, e);
    }
  }

  private void writeBurst(Random random) {
    for (int left = random.nextInt(1, 10); left > 0; left--) {
      String key = prefix() + keys.incrementAndGet();
      CompletableFuture<?> call = store.async().append(key, MARK);
      follow(call, random, (_, failure) -> record(key, failure));
      maybeCancel(call, random);
    }
  }

  private void hold(Lock lock, Random random) {
    try (lock) {
      follow(lock.lease().lost(), random, (_, failure) -> check(failure));
      pause(random);
    }
  }

  private void releaseOnGrant(CompletableFuture<Lock> wait, Random random) {
    follow(wait, random, (lock, failure) -> {
      check(failure);
      if (lock != null) {
        lock.close();
      }
    });
    maybeCancel(wait, random);
  }

  /** Adds a callback that runs the action. It may then make a blocking call, or block until all calls have ended. */
  private <T> void follow(CompletionStage<T> call, Random random, BiConsumer<T, Throwable> action) {
    int choice = random.nextInt(20);
    Thread caller = Thread.currentThread();
    openCalls.incrementAndGet();
    call.whenComplete((value, failure) -> {
      guarded(() -> action.accept(value, failure));
      if (choice >= 15) {
        write(key -> store.append(key, MARK));
      }
      openCalls.decrementAndGet();
      if (choice == 0 && !caller.equals(Thread.currentThread())) {
        callsEnded.join();
      } else if (choice == 1 && !caller.equals(Thread.currentThread())) {
        Thread.currentThread().interrupt();
      }
    });
  }

  private static void maybeCancel(CompletableFuture<?> call, Random random) {
    if (random.nextInt(3) == 0) {
      pause(random);
      call.cancel(false);
    }
  }

  private static void pause(Random random) {
    LockSupport.parkNanos(random.nextLong(Duration.ofMillis(10).toNanos()));
  }

  private void record(String key, Throwable failure) {
    check(failure);
    if (failure == null) {
      applied.add(key);
    } else if (failure instanceof NotAppliedException) {
      notApplied.add(key);
    }
  }

  private void guarded(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException e) {
      check(e);
    }
  }

  /** The node is healthy, so a timeout means that the client has stalled. */
  private void check(Throwable failure) {
    boolean isExpected = switch (failure) {
      case null -> true;
      case CancellationException _ -> true;
      case NotAppliedException refused -> refused.reason() == Reason.CLOSED || refused.reason() == Reason.INTERRUPTED;
      case OutcomeUnknownException unknown -> unknown.getMessage().matches(".*(is closed|was interrupted)");
      default -> false;
    };
    if (!isExpected) {
      unexpected.add(failure);
    }
  }
}
