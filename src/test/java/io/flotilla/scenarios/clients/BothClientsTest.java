package io.flotilla.scenarios.clients;

import static io.flotilla.scenarios.clients.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.client.Change;
import io.flotilla.client.Flotilla;
import io.flotilla.client.Followed;
import io.flotilla.client.Holder;
import io.flotilla.client.Lease;
import io.flotilla.client.Lock;
import io.flotilla.client.NotAppliedException.Reason;
import io.flotilla.client.Topic;
import io.flotilla.client.Watch;
import io.flotilla.kv.client.KvClients;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the contract with each client, on one cluster. */
@Tag("slow")
@Tag("clients")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BothClientsTest {
  private static final Duration LONG = ClientContract.LONG;
  /** The client with actors needs it too, because each write carries its writer's limits. */
  private static final String SMALL_HISTORY = "flotilla.kv.history-size=64KiB";

  private TwoGroups cluster;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    cluster = TwoGroups.start(folder, SMALL_HISTORY);
    cluster.divide();
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Nested
  class Thin extends ClientContract {
    Thin() {
      super(cluster, new ThinStore(cluster.connect()));
    }
  }

  @Nested
  class WithActors extends ClientContract {
    WithActors() {
      super(cluster, new ActorStore(KvClients.connect(cluster.nodes().contacts(),
          ConfigFactory.parseString(LocalCluster.PATIENT + "\n" + SMALL_HISTORY).withFallback(cluster.nodes().clientConfig()))));
    }
  }

  @Test
  void aThinLockWithItsOwnLeaseLeavesTheQueueWhenItsPatienceEnds() {
    List<Change.Kind> changes = new CopyOnWriteArrayList<>();
    try (Flotilla store = cluster.connect()) {
      store.watch(Topic.lock("own"), event -> event.changes().forEach(change -> changes.add(change.kind())));
      Lock lock = store.tryLock("own", LONG, Duration.ofNanos(1)).orElseThrow();
      assertThat(store.tryLock("own", LONG)).isEmpty();
      assertThat(store.tryLock("own", LONG, Duration.ofMillis(100))).isEmpty();
      cluster.awaitQueue("own", 0);
      lock.close();
      assertThat(lock.isHeld()).isFalse();
      assertThat(store.holders("own")).isEmpty();
      Await.until("the watch has seen the release", () -> changes.contains(Change.Kind.RELEASE));
      assertThat(changes).startsWith(Change.Kind.ACQUIRE);
    }
  }

  @Test
  void aThinWaitThatIsRepeatedInTheCallbackOfItsTimeoutKeepsItsNewPlace() {
    try (Flotilla store = cluster.connect(); Lease lease = store.lease("again", LONG)) {
      Lock first = store.lock("again", LONG);
      CompletableFuture<Lock> wait = store.async().lock("again", lease);
      cluster.awaitQueue("again", 1);
      CompletableFuture<Lock> repeated = wait.exceptionallyCompose(_ -> {
        CompletableFuture<Lock> next = store.async().lock("again", lease);
        store.delete("again"); // Lets the new request reach the store before the callback returns.
        return next;
      });
      wait.completeExceptionally(new TimeoutException());
      store.delete("again"); // Lets a late release reach the store before the lock is free.
      first.close();
      try (Lock second = repeated.join()) {
        assertThat(store.holders("again")).map(Holder::token).containsExactly(second.token());
      }
    }
  }

  @Test
  void theThinLocksOfOneLeaseAndNameEndTogether() {
    try (Flotilla store = cluster.connect(); Lease lease = store.lease("twice", LONG)) {
      Lock outer = store.lock("twice", lease);
      store.lock("twice", lease).close();
      assertThat(outer.isHeld()).isFalse();
      Lock later = store.lock("twice", lease);
      outer.close();
      assertThat(later.isHeld()).isTrue();
      assertThat(store.holders("twice")).map(Holder::token).containsExactly(later.token());
    }
  }

  @Test
  void closingTheThinClientEndsEverythingThatWaits() {
    Flotilla store = cluster.connect();
    Lock lock = store.lock("closing", LONG);
    CompletableFuture<Lock> wait = store.async().lock("closing", LONG);
    Watch watch = store.watch("k/", _ -> {});
    Followed copy = store.follow("k/");
    cluster.awaitQueue("closing", 1);
    store.close();

    assertRefused(Reason.CLOSED, wait::join);
    assertRefused(Reason.CLOSED, () -> store.get("k/a"));
    List.of(watch.ended(), copy.ended(), lock.lease().lost()).forEach(end -> end.toCompletableFuture().join());
    assertThat(lock.isHeld()).isFalse();
    lock.close();
  }
}
