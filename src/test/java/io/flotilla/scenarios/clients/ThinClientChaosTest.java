package io.flotilla.scenarios.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.Entry;
import io.flotilla.client.Flotilla;
import io.flotilla.client.Lock;
import io.flotilla.client.NotAppliedException.Reason;
import io.flotilla.junit.FlotillaTest;
import io.flotilla.junit.TestCluster;
import io.flotilla.scenarios.cluster.Await;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Closes, interrupts and blocks the thin client on a real node. {@code -Dclient.seeds=N} plays N seeds. */
@Tag("slow")
@Tag("clients")
@FlotillaTest
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ThinClientChaosTest {
  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("client.seeds", 15));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noCallHangsNoWaiterStaysAndNotAppliedIsTrue(long seed, TestCluster cluster) throws InterruptedException {
    Flotilla observer = cluster.client();
    RestlessProgram program = new RestlessProgram(Flotilla.at(cluster.urls()).build(), seed);
    try (Lock _ = observer.lock(program.takenLock(), RestlessProgram.TTL)) {
      program.run();
    }

    // A waiter that was left in a queue would now be a holder.
    for (String lock : program.locks()) {
      assertThat(observer.holders(lock)).as(lock).isEmpty();
    }
    List<Entry> stored = observer.scan(program.prefix());
    assertThat(stored).map(Entry::text).as("no write is applied twice").allMatch("x"::equals);
    assertThat(stored).map(Entry::key).containsAll(program.applied()).noneMatch(program.notApplied()::contains);
  }

  @Test
  void twoThousandCallbacksMakeBlockingCalls(TestCluster cluster) {
    try (Flotilla store = Flotilla.at(cluster.urls()).connect()) {
      store.put("b", "nested");
      List<CompletableFuture<Optional<Entry>>> calls =
          IntStream.range(0, 2000).mapToObj(key -> store.async().get("k" + key).thenApply(_ -> store.get("b"))).toList();
      assertThat(store.get("unrelated")).isEmpty();
      assertThat(calls).allMatch(call -> call.join().orElseThrow().text().equals("nested"));
    }
  }

  @Test
  void aWaiterWhoseClientIsClosedDoesNotGetTheLock(TestCluster cluster) {
    Lock held = cluster.client().lock("job", RestlessProgram.TTL);
    Flotilla closing = Flotilla.at(cluster.urls()).connect();
    CompletableFuture<Lock> wait = closing.async().lock("job", RestlessProgram.TTL);
    Await.until("the waiter is in the queue", () -> {
      try (InputStream lock = URI.create(cluster.url("n1") + "/v1/locks/job").toURL().openStream()) {
        return new String(lock.readAllBytes(), StandardCharsets.UTF_8).contains("\"waiting\":1");
      }
    });

    closing.close();
    held.close();

    Refusals.assertRefused(Reason.CLOSED, wait::join);
    assertThat(cluster.client().holders("job")).isEmpty();
  }
}
