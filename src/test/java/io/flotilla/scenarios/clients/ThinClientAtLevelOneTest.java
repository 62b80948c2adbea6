package io.flotilla.scenarios.clients;

import static io.flotilla.scenarios.clients.Refusals.assertRefused;
import static io.flotilla.scenarios.clients.Texts.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.Change;
import io.flotilla.client.Entry;
import io.flotilla.client.Flotilla;
import io.flotilla.client.Lock;
import io.flotilla.client.NotAppliedException.Reason;
import io.flotilla.client.Operation;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.NodeProcess;
import io.flotilla.scenarios.cluster.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The thin client at a node of the release of level 1, which has no pipeline. */
@Tag("slow")
@Tag("release")
class ThinClientAtLevelOneTest {
  private static final Duration TTL = Duration.ofMinutes(10);

  @Test
  void theClientUsesWhatTheNodeHasAndRefusesTheRest(@TempDir Path folder) throws IOException, InterruptedException {
    Release release = Release.ofLevel(1);
    try (NodeProcess node = new NodeProcess(folder, "n1", LocalCluster.freePorts(2))) {
      node.start(release, "n1", NodeProcess.listed("initial-nodes", List.of(node)) + LocalCluster.PATIENT);
      node.awaitReady();
      try (Flotilla store = Flotilla.at(node.url()).connect()) {
        assertThatKeysWork(store);
        assertThatCoordinationWorks(store);

        assertTooOld(() -> store.add("sum", 1));
        assertTooOld(() -> store.transact(tx -> tx.add("sum", 1)));
        assertTooOld(() -> store.cache("k/"));
        assertTooOld(() -> store.follow("k/"));
        assertTooOld(() -> store.transact(tx -> tx.scan("k/")));
        assertThat(store.get("sum")).isEmpty();
      }
    }
  }

  private static void assertTooOld(ThrowingCallable call) {
    assertRefused(Reason.INVALID, call).hasMessageContaining("upgrade");
  }

  private static void assertThatKeysWork(Flotilla store) {
    store.put("k/a", "1");
    assertThat(store.append("k/a", bytes("2")).version()).isEqualTo(2);
    assertThat(store.get("k/a").map(Entry::text)).contains("12");
    assertRefused(Reason.CONDITION_FAILED, () -> store.execute(Operation.put("k/a", "3").ifAbsent()));
    assertThat(store.scan("k/")).map(Entry::key).containsExactly("k/a");
    assertThat(store.delete("k/a")).isTrue();
    assertThat(store.get("k/a")).isEmpty();
  }

  private static void assertThatCoordinationWorks(Flotilla store) {
    CompletableFuture<Change> change = new CompletableFuture<>();
    store.watch("k/", event -> change.complete(event.changes().getFirst()));
    CompletableFuture<Lock> next;
    try (Lock lock = store.lock("lock", TTL)) {
      assertThat(store.tryLock("lock", TTL)).isEmpty();
      next = store.async().lock("lock", TTL);
      store.transact(tx -> {
        tx.require(lock);
        tx.put("k/b", tx.getText("k/b").orElse("first"));
      });
    }
    assertThat(next).succeedsWithin(TTL);
    assertThat(change).succeedsWithin(TTL).extracting(Change::text).isEqualTo("first");
  }
}
