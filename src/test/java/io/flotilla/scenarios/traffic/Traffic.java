package io.flotilla.scenarios.traffic;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Operation;
import io.flotilla.simulation.linearizability.Outcome;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs several clients on keys with one prefix. They share some keys, so that their calls conflict. Other keys are written only once, by one
 * client, so it is easy to see whether the write was lost.
 */
public final class Traffic implements AutoCloseable {
  static final int SHARED_KEYS = 12;
  private static final int CLIENTS = 6;
  /** This many answers show that the service is available. It is more than the number of calls that can be in progress at once. */
  private static final long PROGRESS = 20L * CLIENTS;
  /** Pauses between calls. Without them, the servers would not get enough processor time on a small machine. */
  private static final Duration THINK = Duration.ofMillis(50);
  private static final Duration REST = Duration.ofSeconds(1);

  private final String prefix;
  private final Supplier<List<URI>> nodes;
  private final KvHttp http = new KvHttp("/v1/kv/");
  private final List<Client> clients = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private final AtomicLong answered = new AtomicLong();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private volatile boolean ending;
  private volatile long fastUpTo = PROGRESS;

  private Traffic(String prefix, Supplier<List<URI>> nodes) {
    this.prefix = prefix;
    this.nodes = nodes;
  }

  /**
   * Starts the clients and waits until they make progress.
   *
   * @param prefix prefix of the keys, which no other test uses
   * @param nodes the nodes to use; called before each call, because they may change
   */
  public static Traffic start(String prefix, Supplier<List<URI>> nodes) {
    Traffic traffic = new Traffic(prefix, nodes);
    for (int number = 0; number < CLIENTS; number++) {
      Client client = new Client(number, traffic, traffic.http);
      traffic.clients.add(client);
      traffic.threads.add(Thread.ofPlatform().name("client-" + number).daemon().start(client));
    }
    traffic.awaitProgress();
    return traffic;
  }

  /** Waits until the clients have received enough new answers to show that the service is available. */
  public void awaitProgress() {
    awaitAnswers(PROGRESS);
  }

  /** Waits until the clients have received this many new answers. */
  public void awaitAnswers(long number) {
    long target = answered.get() + number;
    fastUpTo = target + PROGRESS / 2;
    threads.forEach(LockSupport::unpark);
    Await.until("%d more answers, of clients that had %d".formatted(number, answered.get()),
        () -> answered.get() >= target || failure.get() != null);
    if (failure.get() != null) {
      throw new AssertionError("a client failed", failure.get());
    }
  }

  /** Stops the clients, reads all keys once more, and checks all recorded calls. */
  public void verify() {
    close();
    if (failure.get() != null) {
      throw new AssertionError("a client failed", failure.get());
    }
    List<Operation> history = clients.stream().flatMap(client -> client.seen().stream()).collect(Collectors.toCollection(ArrayList::new));
    Set<String> keys = history.stream().map(Operation::key).collect(Collectors.toCollection(TreeSet::new));
    history.addAll(readAll(keys));
    Histories.assertLinearizable(history);
  }

  /** Reads all keys after the clients have ended. This detects lost writes: the key then has a version that no history explains. */
  private List<Operation> readAll(Set<String> keys) {
    long[] invoked = new long[1];
    int[] attempt = new int[1];
    Map<String, Outcome.Found> found = Await.value("a final scan of all keys", () -> {
      invoked[0] = System.nanoTime();
      List<URI> now = nodes.get();
      return http.scan(now.get(attempt[0]++ % now.size()), prefix + "-");
    });
    long returned = System.nanoTime();
    List<Operation> reads = new ArrayList<>();
    for (String key : keys) {
      Outcome outcome = found.containsKey(key) ? found.get(key) : new Outcome.Absent();
      reads.add(new Operation(CLIENTS, key, new Call.Get(), outcome, invoked[0], returned));
    }
    return reads;
  }

  /** Stops every client after its current call. */
  @Override
  public void close() {
    ending = true;
    threads.forEach(LockSupport::unpark);
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while clients ended", e);
    }
  }

  /** The clients are fast while the test waits for them, and during the fault that follows. Later they leave the processors to nodes that start. */
  void think() {
    LockSupport.parkNanos((answered.get() < fastUpTo ? THINK : REST).toNanos());
  }

  String key(String name) {
    return prefix + "-" + name;
  }

  List<URI> nodes() {
    return nodes.get();
  }

  boolean ending() {
    return ending;
  }

  void answered() {
    answered.incrementAndGet();
  }

  void fail(Throwable e) {
    failure.compareAndSet(null, e);
  }
}
