package io.flotilla.scenarios.traffic;

import com.typesafe.config.ConfigFactory;
import io.flotilla.kv.Change;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.Topic;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.coordination.CoordinationException;
import io.flotilla.kv.coordination.HeldLock;
import io.flotilla.kv.coordination.Lease;
import io.flotilla.kv.coordination.Watch;
import io.flotilla.kv.transaction.Outcome;
import io.flotilla.kv.watch.WatchEvent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A program that makes transfers, counts under a lock, and watches the counter, until its standard input ends. Then it
 * compares the store with what was acknowledged. It uses only the API of level 1, so it runs with that release's jars.
 *
 * <p>It prints a line {@code round} whenever each kind of work has advanced, and {@code verified} at the end.
 */
public final class CheckedWork {
  private static final int ACCOUNTS = 20;
  private static final String COUNTER = "{work}counter";
  private static final Duration TTL = Duration.ofSeconds(5);
  /** Leaves the processors to the nodes. */
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final CoordinationClient client;
  private final AtomicLongArray balances = new AtomicLongArray(ACCOUNTS);
  private final AtomicLong begun = new AtomicLong();
  private final AtomicLong transfers = new AtomicLong();
  private final AtomicLong counted = new AtomicLong();
  private final AtomicLong watched = new AtomicLong();
  private volatile boolean isStopping;

  private CheckedWork(CoordinationClient client) {
    this.client = client;
  }

  /** The arguments are the addresses of the nodes' actor systems. */
  public static void main(String[] contacts) throws IOException, InterruptedException {
    Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
      System.out.println("failed: " + failure + " at " + Arrays.toString(failure.getStackTrace()));
      Runtime.getRuntime().halt(1);
    });
    try (CoordinationClient client = KvClients.connect(List.of(contacts), ConfigFactory.load())) {
      new CheckedWork(client).run();
    }
    System.out.println("verified");
  }

  /** The keys that the program overwrites again and again. */
  public static List<String> keys() {
    return Stream.concat(IntStream.range(0, ACCOUNTS).mapToObj(CheckedWork::account), Stream.of(COUNTER)).toList();
  }

  private void run() throws IOException, InterruptedException {
    Watch watch = retried(() -> client.watch(Topic.prefix(COUNTER), this::onEvent).join());
    List<Thread> threads = Stream.<Runnable>of(this::transfer, this::transfer, this::count, this::count, this::reportRound)
        .map(step -> Thread.ofPlatform().start(() -> repeat(step))).toList();
    System.in.readAllBytes();
    isStopping = true;
    for (Thread thread : threads) {
      thread.join();
    }
    List<Long> expected = IntStream.range(0, ACCOUNTS).mapToObj(balances::get).toList();
    require(readBalances().equals(expected), "the balances are not " + expected);
    require(readCounter() == counted.get(), "the counter is not " + counted);
    while (watched.get() < counted.get()) {
      require(!watch.ended().toCompletableFuture().isDone(), "the watch has ended");
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private void repeat(Runnable step) {
    while (!isStopping) {
      step.run();
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private void reportRound() {
    long transfersBefore = transfers.get();
    long watchedBefore = watched.get();
    while (!isStopping && (transfers.get() == transfersBefore || watched.get() == watchedBefore)) {
      LockSupport.parkNanos(PAUSE.toNanos());
    }
    require(readBalances().stream().mapToLong(Long::longValue).sum() == 0, "the total has changed");
    System.out.println("round");
  }

  // Transfers

  private void transfer() {
    int from = (int) (begun.getAndIncrement() % ACCOUNTS);
    int to = (from + 1 + ThreadLocalRandom.current().nextInt(ACCOUNTS - 1)) % ACCOUNTS;
    String receipt = "receipt/" + UUID.randomUUID();
    committed(() -> client.transactOnce(receipt, tx -> {
      tx.put(account(from), bytes(number(tx.get(account(from))) - 1));
      tx.put(account(to), bytes(number(tx.get(account(to))) + 1));
      return bytes(1);
    }));
    balances.decrementAndGet(from);
    balances.incrementAndGet(to);
    transfers.incrementAndGet();
  }

  private List<Long> readBalances() {
    List<String> accounts = IntStream.range(0, ACCOUNTS).mapToObj(CheckedWork::account).toList();
    return committed(() -> client.transact(tx -> tx.getAll(accounts).stream().map(CheckedWork::number).toList()));
  }

  // Locks and watches

  /** Only the lock protects the counter between the read and the write. Without it, two threads would write one value. */
  private void count() {
    try (Lease lease = client.lease("{work}", TTL).join()) {
      HeldLock lock = client.lock("{work}lock", lease).join();
      KvRequest.Put next = new KvRequest.Put(Key.of(COUNTER), bytes(readCounter() + 1), KvRequest.Condition.ALWAYS);
      SessionStamp stamp = new SessionStamp(UUID.randomUUID(), 0);
      KvReply reply;
      do {
        reply = client.execute(KvRequest.Batch.when(lock.check()).then(next), stamp).toCompletableFuture().join();
      } while (reply instanceof KvReply.Unavailable || reply instanceof KvReply.OutcomeUnknown);
      counted.addAndGet(reply instanceof KvReply.BatchApplied ? 1 : 0);
    } catch (CompletionException lostOrRefused) {
      require(lostOrRefused.getCause() instanceof CoordinationException, lostOrRefused.toString());
    }
  }

  private long readCounter() {
    return committed(() -> client.transact(tx -> number(tx.get(COUNTER))));
  }

  private void onEvent(WatchEvent event) {
    for (Change change : event.changes()) {
      long expected = watched.get() + 1;
      if (!(change instanceof Change.Put put) || number(Optional.of(put.value())) != expected) {
        System.out.println("failed: the watcher expects " + expected + " in " + event);
        Runtime.getRuntime().halt(1);
      }
      watched.incrementAndGet();
    }
  }

  // Helpers

  private static <T> T committed(Supplier<Outcome<T>> transaction) {
    while (true) {
      if (transaction.get() instanceof Outcome.Committed<T> committed) {
        return committed.result();
      }
    }
  }

  private static <T> T retried(Supplier<T> call) {
    while (true) {
      try {
        return call.get();
      } catch (CompletionException refused) {
        require(refused.getCause() instanceof CoordinationException, refused.toString());
      }
    }
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new AssertionError(otherwise);
    }
  }

  private static String account(int number) {
    return "account/%02d".formatted(number);
  }

  private static long number(Optional<byte[]> value) {
    return value.map(bytes -> Long.parseLong(new String(bytes, StandardCharsets.UTF_8))).orElse(0L);
  }

  private static byte[] bytes(long number) {
    return Long.toString(number).getBytes(StandardCharsets.UTF_8);
  }
}
