package io.flotilla.scenarios.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.Change;
import io.flotilla.client.Entry;
import io.flotilla.client.Flotilla;
import io.flotilla.client.Followed;
import io.flotilla.client.Lock;
import io.flotilla.client.NotAppliedException;
import io.flotilla.client.OutcomeUnknownException;
import io.flotilla.client.Topic;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.traffic.Histories;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("clients")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ThinClientFaultsTest {
  private static final Duration TTL = Duration.ofSeconds(90);
  private static final int ADDERS = 64;

  private volatile boolean isEnding;

  /** The transactions that are certainly applied, and those that may be. */
  private record Counted(long applied, long unknown) {}

  @Test
  void writesLocksAndWatchesSurviveKillsAStopAndMoves(@TempDir Path folder) throws IOException {
    try (TwoGroups cluster = TwoGroups.start(folder)) {
      cluster.divide();
      try (Flotilla store = cluster.connect(); ThinTraffic traffic = new ThinTraffic(store, List.of("k/a", "k/y", "k/z"))) {
        Lock lock = store.lock("lock", TTL);
        CompletableFuture<Lock> next = store.async().lock("lock", TTL);
        List<Change> seen = new CopyOnWriteArrayList<>();
        store.watch(Topic.key("sum"), event -> seen.addAll(event.changes()));
        Followed copy = store.follow("k/");
        CompletableFuture<Counted> counting = CompletableFuture.supplyAsync(() -> count(store, lock), Thread::startVirtualThread);
        try {
          disturb(cluster, store, traffic);
        } finally {
          isEnding = true;
        }

        Histories.assertLinearizable(traffic.finish());
        Counted counted = counting.join();
        assertThat(lock.isHeld()).isTrue();
        assertThat(next).isNotDone();
        lock.close(); // Now a transaction with an unknown outcome can no longer commit.
        assertThat(next.join().token()).isGreaterThan(lock.token());

        long sum = Long.parseLong(store.get("sum").orElseThrow().text());
        assertThat(sum).isBetween(counted.applied(), counted.applied() + counted.unknown());
        assertThat(store.get("count").map(Entry::text)).contains(Long.toString(sum));
        Await.until("the watch has the last sum", () -> seen.getLast().version() == sum);
        assertThat(seen).map(Change::text).isEqualTo(LongStream.rangeClosed(1, sum).mapToObj(Long::toString).toList());
        Await.until("the copy is complete", () -> copy.entries().equals(store.scan("k/")));
      }
    }
  }

  /** Each node fails once, so the one that the client uses does too. */
  private static void disturb(TwoGroups cluster, Flotilla store, ThinTraffic traffic) throws IOException {
    LocalCluster nodes = cluster.nodes();
    traffic.awaitProgress();
    cluster.split("k/z");
    cluster.move("k/z", "g1");
    for (String id : List.of("n1", "n2")) {
      addDuring(store, "kill " + id, () -> nodes.kill(id));
      traffic.awaitProgress();
      nodes.restart(id);
      nodes.awaitReady(List.of(id));
    }
    addDuring(store, "stop", () -> nodes.suspend("n3"));
    traffic.awaitProgress();
    nodes.resume("n3");
    cluster.move("k/z", "g2");
    traffic.awaitProgress();
  }

  /** Adds without pauses, so that the fault meets writes that are applied but not answered. The client repeats those. */
  private static void addDuring(Flotilla store, String key, Runnable fault) {
    AtomicBoolean isOver = new AtomicBoolean();
    AtomicLong applied = new AtomicLong();
    AtomicLong unknown = new AtomicLong();
    Runnable adding = () -> {
      while (!isOver.get()) {
        try {
          store.add(key, 1);
          applied.incrementAndGet();
        } catch (OutcomeUnknownException _) {
          unknown.incrementAndGet();
        } catch (NotAppliedException e) {
          assertThat(e.reason()).isEqualTo(NotAppliedException.Reason.UNAVAILABLE);
        }
      }
    };
    List<CompletableFuture<Void>> threads =
        Stream.generate(() -> CompletableFuture.runAsync(adding, Thread::startVirtualThread)).limit(ADDERS).toList();
    try {
      Await.until("the adds have begun", () -> applied.get() > ADDERS);
      fault.run();
    } finally {
      isOver.set(true);
    }
    threads.forEach(CompletableFuture::join);
    assertThat(Long.parseLong(Await.value("the sum", () -> store.get(key)).text())).as(key)
        .isBetween(applied.get(), applied.get() + unknown.get());
  }

  /** Adds to a key in each group, while the lock is held. */
  private Counted count(Flotilla store, Lock lock) {
    long applied = 0;
    long unknown = 0;
    while (!isEnding) {
      try {
        store.transact(tx -> {
          tx.require(lock);
          tx.add("count", 1);
          tx.add("sum", 1);
        });
        applied++;
      } catch (OutcomeUnknownException _) {
        unknown++;
      } catch (NotAppliedException e) {
        assertThat(e.reason()).isEqualTo(NotAppliedException.Reason.UNAVAILABLE);
      }
      Await.pass(Duration.ofMillis(100));
    }
    return new Counted(applied, unknown);
  }
}
