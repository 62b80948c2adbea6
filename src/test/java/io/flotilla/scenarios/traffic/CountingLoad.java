package io.flotilla.scenarios.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.transaction.Outcome;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.simulation.kv.Bank;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Transfers between accounts, and counts in a first and then in a last key. A backup shows by them whether it is of one moment. */
public final class CountingLoad implements AutoCloseable {
  private static final Bank BANK = new Bank(IntStream.range(0, 50).mapToObj(i -> "key/%02d$".formatted(2 * i)).toList());
  private static final int TRANSFERRERS = 4;

  private final CoordinationClient client;
  private final List<CompletableFuture<Void>> workers = new ArrayList<>();
  private final AtomicLong count = new AtomicLong();
  private final AtomicLong transfers = new AtomicLong();
  private volatile boolean isEnding;

  public CountingLoad(LocalCluster cluster) {
    client = KvClients.connect(cluster.contacts(), cluster.clientConfig());
    repeat(this::count);
    IntStream.range(0, TRANSFERRERS).forEach(_ -> repeat(this::transfer));
  }

  /** Waits until both kinds of work have advanced, and returns the count. */
  public long awaitProgress() {
    long countBefore = count.get();
    long transfersBefore = transfers.get();
    Await.until("the clients write", () -> count.get() > countBefore && transfers.get() > transfersBefore);
    return count.get();
  }

  /** Checks the values of a backup that began after this count was acknowledged. */
  public static void check(Map<String, String> values, long countBefore) {
    assertThat(BANK.accounts().stream().mapToLong(account -> Long.parseLong(values.getOrDefault(account, "0"))).sum()).isZero();
    long last = Long.parseLong(values.get("z"));
    assertThat(last).isGreaterThanOrEqualTo(countBefore);
    assertThat(Long.parseLong(values.get("a"))).isBetween(last, last + 1);
  }

  private void repeat(Runnable work) {
    workers.add(CompletableFuture.runAsync(() -> {
      while (!isEnding) {
        work.run();
        Await.pass(Duration.ofMillis(ThreadLocalRandom.current().nextInt(100)));
      }
    }, Thread::startVirtualThread));
  }

  private void count() {
    byte[] next = Long.toString(count.get() + 1).getBytes(StandardCharsets.UTF_8);
    for (String key : List.of("a", "z")) {
      KvRequest.Put put = new KvRequest.Put(Key.of(key), next, KvRequest.Condition.ALWAYS);
      SessionStamp stamp = new SessionStamp(UUID.randomUUID(), 0);
      Await.until(key + " is written", () -> client.execute(put, stamp).toCompletableFuture().join() instanceof KvReply.Written);
    }
    count.incrementAndGet();
  }

  private void transfer() {
    List<String> two = ThreadLocalRandom.current().ints(2, 0, BANK.accounts().size()).mapToObj(BANK.accounts()::get).toList();
    if (client.transact(tx -> BANK.transfer(tx, two.getFirst(), two.getLast())) instanceof Outcome.Committed) {
      transfers.incrementAndGet();
    }
  }

  @Override
  public void close() {
    isEnding = true;
    try (client) {
      workers.forEach(CompletableFuture::join);
    }
  }
}
