package io.flotilla.scenarios.clients;

import static io.flotilla.kv.KvRequest.Condition.ALWAYS;
import static io.flotilla.scenarios.clients.Texts.bytes;
import static io.flotilla.scenarios.clients.Texts.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.kv.Check;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Batch;
import io.flotilla.kv.KvRequest.Condition;
import io.flotilla.kv.Lifetime;
import io.flotilla.scenarios.clients.Store.Event;
import io.flotilla.scenarios.clients.Store.Held;
import io.flotilla.scenarios.clients.Store.Tenant;
import io.flotilla.scenarios.clients.Store.Wait;
import io.flotilla.scenarios.clients.Store.Watching;
import io.flotilla.scenarios.cluster.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What both clients promise. {@code k/a} and {@code k/z} are in different groups. Each test begins without keys. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ClientContract {
  static final Duration LONG = Duration.ofMinutes(10);

  private final TwoGroups cluster;
  private final Store store;

  ClientContract(TwoGroups cluster, Store store) {
    this.cluster = cluster;
    this.store = store;
  }

  @AfterEach
  void deleteAllKeys() {
    store.scan("", 100).forEach(line -> store.execute(delete(line.substring(0, line.lastIndexOf('=')))));
  }

  @AfterAll
  void close() {
    store.close();
  }

  // Keys

  @Test
  void oddKeysStayApartInSmallAndLargeRequests() {
    List<String> keys = List.of(".", "..", "/", "a/../b", "a//b/", "a b+c", "%2F", "?x=1&y#z", "a/append", "\"\\\n\t", "\0",
        "ü€", "\uFFFD", "😀", "€".repeat(1365));
    for (String value : List.of("small", "x".repeat(20_000))) {
      keys.forEach(key -> assertThat(store.execute(put(key, value))).as(key).isEqualTo("v1"));
      keys.forEach(key -> assertThat(store.execute(get(key))).as(key).isEqualTo(value + " v1"));
      assertThat(store.scan("", 100)).containsExactlyInAnyOrderElementsOf(keys.stream().map(key -> key + "=" + value).toList());
      keys.forEach(key -> assertThat(store.execute(delete(key))).as(key).isEqualTo("deleted"));
    }
  }

  @Test
  void aValueMayBeEmptyButNotTooLarge() {
    assertThat(store.execute(put("k/a", ""))).isEqualTo("v1");
    assertThat(store.execute(put("k/a", "x".repeat(1024 * 1024 + 1)))).isEqualTo("invalid");
    assertThat(store.execute(get("k/a"))).isEqualTo(" v1");
  }

  @Test
  void aWriteAppliesOnlyIfItsConditionHolds() {
    assertThat(store.execute(put("k/a", "1", new Condition.Absent()))).isEqualTo("v1");
    assertThat(store.execute(put("k/a", "2", new Condition.Absent()))).isEqualTo("write 0 finds 1");
    Condition firstRevision = new Condition.RevisionIs(store.revisionOf("k/a"));
    assertThat(store.execute(put("k/a", "2", firstRevision))).isEqualTo("v2");
    assertThat(store.execute(new KvRequest.Delete(Key.of("k/a"), firstRevision))).isEqualTo("write 0 finds 2");
    assertThat(store.execute(put("k/a", "3", new Condition.VersionIs(1)))).isEqualTo("write 0 finds 2");
    assertThat(store.execute(append("k/a", "+"))).isEqualTo("v3");
    assertThat(store.execute(get("k/a"))).isEqualTo("2+ v3");
    assertThat(store.execute(new KvRequest.Delete(Key.of("k/a"), new Condition.VersionIs(3)))).isEqualTo("deleted");
    assertThat(store.execute(delete("k/a"))).isEqualTo("absent");
    assertThat(store.execute(get("k/a"))).isEqualTo("absent");
  }

  @Test
  void anAddKeepsItsBounds() {
    assertThat(store.execute(add("k/a", 5))).isEqualTo("5 v1");
    assertThat(store.execute(add("k/a", -6).withMin(0))).isEqualTo("write 0 finds 5");
    assertThat(store.execute(add("k/a", 2).withMax(6))).isEqualTo("write 0 finds 5");
    assertThat(store.execute(add("k/a", Long.MAX_VALUE - 5))).isEqualTo(Long.MAX_VALUE + " v2");
    store.execute(put("k/z", "text"));
    assertThat(store.execute(add("k/z", 1))).isEqualTo("conflict");
  }

  @Test
  void aBatchOverTwoGroupsAppliesWholeOrNotAtAll() {
    assertThat(store.execute(Batch.when().then(put("k/a", "1"), add("k/z", 7), get("k/a"), get("k/y"))))
        .isEqualTo("then [v1, 7 v1, 1 v1, absent]");
    assertThat(store.execute(Batch.when().then(delete("k/a"), add("k/z", -8).withMin(0)))).isEqualTo("write 1 finds 7");
    Batch outdated = Batch.when(valueIs("k/a", "1"), valueIs("k/z", "8")).then(delete("k/a"));
    assertThat(store.execute(outdated)).isEqualTo("check 1 fails");
    assertThat(store.execute(outdated.orElse(append("k/z", "0")))).isEqualTo("else [v2]");
    assertThat(store.scan("k/", 10)).containsExactly("k/a=1", "k/z=70");
  }

  @Test
  void aScanCrossesShardsInTheOrderOfUtf8() {
    List<String> keys = List.of("k/a", "k/b", "k/c", "k/m", "k/\uFFFD", "k/😀");
    keys.reversed().forEach(key -> store.execute(put(key, "1")));
    store.execute(put("l", "outside"));
    for (int pageSize : List.of(1, 2, 100)) {
      assertThat(store.scan("k/", pageSize)).isEqualTo(keys.stream().map(key -> key + "=1").toList());
    }
  }

  // Leases and locks

  @Test
  void aLeaseRenewsItselfAndItsKeysEndWithIt() {
    store.execute(new KvRequest.Put(Key.of("k/a"), bytes("1"), ALWAYS, new Lifetime.Ttl(Duration.ofSeconds(1))));
    Await.until("a lease outlives its TTL, which a busy machine may prevent", () -> {
      try (Tenant lease = store.lease("k/z", Duration.ofSeconds(3))) {
        lease.put("k/z", "1");
        Await.pass(Duration.ofSeconds(4));
        return store.execute(get("k/z")).startsWith("1") && lease.isValid();
      }
    });
    Await.until("both keys have ended", () -> store.scan("k/", 10).isEmpty());
  }

  @Test
  void aLeaseThatIsRevokedElsewhereIsLostWithItsWaits() throws IOException {
    try (Tenant holder = store.lease("lost", LONG); Tenant waiter = store.lease("lost", Duration.ofSeconds(20))) {
      holder.lock("lost").turn().join();
      Wait wait = waiter.lock("lost");
      cluster.awaitQueue("lost", 1);
      cluster.nodes().expect(200, "DELETE", "/v1/leases/" + waiter.id(), "");
      waiter.lost().toCompletableFuture().join();
      assertThat(waiter.isValid()).isFalse();
      assertThatThrownBy(wait.turn()::join).hasMessageFindingMatch("(?i)lease");
    }
  }

  @Test
  void aLockGoesToItsWaitersInOrderAndFencesFormerHolders() {
    try (Tenant a = store.lease("order", LONG); Tenant b = store.lease("order", LONG); Tenant c = store.lease("order", LONG)) {
      Held first = a.tryLock("order").orElseThrow();
      assertThat(b.tryLock("order")).isEmpty();
      Wait second = b.lock("order");
      cluster.awaitQueue("order", 1);
      Wait third = c.lock("order");
      cluster.awaitQueue("order", 2);
      Batch guarded = Batch.when(new Check.LockHeld(Key.of("order"), first.token())).then(put("k/a", "1"));
      assertThat(store.execute(guarded)).isEqualTo("then [v1]");

      first.release().run();
      assertThat(second.turn().join().token()).isGreaterThan(first.token());
      assertThat(store.execute(guarded)).isEqualTo("check 0 fails");
      assertThat(third.turn()).isNotDone();
      second.turn().join().release().run();
      assertThat(third.turn().join().token()).isGreaterThan(second.turn().join().token());
    }
  }

  @Test
  void aCancelledWaitLeavesTheQueueAndASecondReleaseDoesNothing() {
    try (Tenant a = store.lease("cancel", LONG); Tenant b = store.lease("cancel", LONG)) {
      Held first = a.lock("cancel").turn().join();
      Wait wait = b.lock("cancel");
      cluster.awaitQueue("cancel", 1);
      wait.original().cancel(false);
      cluster.awaitQueue("cancel", 0);
      first.release().run();
      assertThat(a.tryLock("cancel")).isPresent();
      first.release().run();
      assertThat(b.tryLock("cancel")).isEmpty();
    }
  }

  @Test
  void aSemaphoreAdmitsAsManyAsItHasPermits() {
    try (Tenant a = store.lease("two", LONG); Tenant b = store.lease("two", LONG); Tenant c = store.lease("two", LONG)) {
      Held first = a.semaphore("two", 2).turn().join();
      b.semaphore("two", 2).turn().join();
      assertThatThrownBy(c.semaphore("two", 3).turn()::join).hasMessageContaining("permits");
      Wait third = c.semaphore("two", 2);
      cluster.awaitQueue("two", 1);
      assertThat(third.turn()).isNotDone();
      first.release().run();
      third.turn().join();
      assertThat(store.holders("two")).hasSize(2);
    }
  }

  @Test
  void anElectionShowsItsLeader() {
    String name = "{a b/ü}?..";
    assertThat(store.holders(name)).isEmpty();
    try (Tenant b = store.lease(name, LONG)) {
      Wait next;
      try (Tenant a = store.lease(name, LONG)) {
        a.elect(name, "a").turn().join();
        next = b.elect(name, "b");
        assertThat(store.holders(name)).containsExactly("a");
      }
      next.turn().join();
      assertThat(store.holders(name)).containsExactly("b");
    }
  }

  // Watches

  @Test
  void aWatchContinuesAfterAnIdWithoutAGap() {
    store.execute(put("k/a", "before"));
    List<Event> events = new CopyOnWriteArrayList<>();
    try (Watching _ = store.watch("k/", Optional.empty(), events::add)) {
      store.execute(Batch.when().then(put("k/a", "1"), put("k/b", "1")));
      Await.until("the first event", () -> !events.isEmpty());
    }
    store.execute(put("k/z", "2"));
    store.execute(put("l", "outside"));
    store.execute(delete("k/a"));
    try (Watching _ = store.watch("k/", Optional.of(events.getFirst().id()), events::add)) {
      store.execute(append("k/z", "3"));
      Await.until("all events", () -> events.size() >= 4);
    }
    assertThat(events).map(event -> String.join(" ", event.changes()))
        .containsExactlyInAnyOrder("k/a=1 k/b=1", "k/z=2", "-k/a", "k/z=23").containsSubsequence("k/z=2", "k/z=23");
  }

  @Test
  void aCopyFollowsBothGroups() {
    store.execute(Batch.when().then(put("k/a", "1"), put("k/z", "1")));
    Supplier<List<String>> copy = store.follow("k/");
    Await.until("the copy has both keys", () -> copy.get().equals(List.of("k/a=1", "k/z=1")));
    store.execute(Batch.when().then(delete("k/a"), put("k/b", "2"), add("k/z", 2)));
    Await.until("the copy has the changes", () -> copy.get().equals(List.of("k/b=2", "k/z=3")));
  }

  @Test
  void lostHistoryIsRefusedByAWatchAndRepairedByACopy() {
    Supplier<List<String>> copy = store.follow("k/");
    CompletableFuture<Event> first = new CompletableFuture<>();
    try (Watching _ = store.watch("k/", Optional.empty(), first::complete)) {
      store.execute(put("k/a", "1"));
      first.join();
    }
    String moreThanTheHistory = "x".repeat(100_000);
    store.execute(put("k/a", moreThanTheHistory));
    store.execute(Batch.when().then(delete("k/a"), put("k/b", "2")));
    assertThatThrownBy(() -> store.watch("k/", Optional.of(first.join().id()), _ -> {})).hasMessageFindingMatch("(?i)history");
    Await.until("the copy has the changes", () -> copy.get().equals(List.of("k/b=2")));
  }

  // Transactions

  @Test
  void concurrentTransactionsLoseNoUpdate() {
    IntStream.range(0, 3).mapToObj(_ -> CompletableFuture.runAsync(() -> IntStream.range(0, 3).forEach(_ -> store.transact(tx -> {
      tx.write(put("k/z", tx.get("k/a").map(Texts::text).orElse("") + "x"));
      tx.write(append("k/a", "x"));
      return "";
    })), Thread::startVirtualThread)).toList().forEach(CompletableFuture::join);
    assertThat(store.scan("k/", 10)).containsExactly("k/a=xxxxxxxxx", "k/z=xxxxxxxxx");
  }

  @Test
  void aTransactionRunsAgainIfAKeyAppearsInItsScan() {
    store.execute(put("k/a", "1"));
    AtomicInteger runs = new AtomicInteger();
    assertThat(store.transact(tx -> {
      String keys = tx.scan("k/").keySet().toString();
      if (runs.incrementAndGet() == 1) {
        store.execute(put("k/z", "1"));
      }
      tx.write(put("keys", keys));
      return keys;
    })).contains("[k/a, k/z]");
    assertThat(store.execute(get("keys"))).isEqualTo("[k/a, k/z] v1");
  }

  @Test
  void aTransactionRunsAgainIfAShardIsSplitInItsScan() {
    String prefix = "split/" + getClass().getSimpleName();
    AtomicInteger runs = new AtomicInteger();
    assertThat(store.transact(tx -> {
      tx.scan(prefix);
      if (runs.incrementAndGet() == 1) {
        Await.until("the split", () -> {
          cluster.split(prefix + "m");
          cluster.move(prefix + "m", "g1");
          cluster.move(prefix, "g2");
          return true;
        });
      }
      tx.write(add("k/a", 1));
      return "done";
    })).contains("done");
    assertThat(store.execute(get("k/a"))).isEqualTo("1 v1");
  }

  @Test
  void aTransactionSeesItsOwnWrites() {
    store.execute(Batch.when().then(put("k/a", "1"), put("k/b", "1"), put("k/z", "1")));
    assertThat(store.transact(tx -> {
      List.of(append("k/a", "0"), add("k/a", 5), delete("k/b"), put("k/y", "new")).forEach(tx::write);
      assertThat(tx.get("k/b")).isEmpty();
      return tx.scan("k/").entrySet().stream().map(entry -> entry.getKey() + "=" + text(entry.getValue())).toList().toString();
    })).contains("[k/a=15, k/y=new, k/z=1]").contains(store.scan("k/", 10).toString());
  }

  @Test
  void aTransactionThatFailsWritesNothing() {
    assertThat(store.transact(tx -> {
      tx.write(put("k/a", "1"));
      return tx.refuse();
    })).isEmpty();
    assertThat(store.transact(tx -> {
      tx.write(put("k/a", "1"));
      tx.require(new Check.LockHeld(Key.of("nobody's"), 1));
      return "";
    })).isEmpty();
    assertThat(store.transact(tx -> {
      tx.write(put("k/a", "1"));
      tx.write(add("k/z", -1).withMin(0));
      return "";
    })).isEmpty();
    RuntimeException own = new IllegalStateException();
    assertThatThrownBy(() -> store.transact(tx -> {
      tx.write(put("k/a", "1"));
      throw own;
    })).isSameAs(own);
    assertThat(store.scan("k/", 10)).isEmpty();
  }

  @Test
  void aFailureThatComesFromOutdatedReadsDoesNotCount() {
    for (String failure : List.of("refuse", "bound", "require")) {
      store.execute(Batch.when().then(put("k/a", "0"), put("k/z", "0")));
      AtomicInteger runs = new AtomicInteger();
      assertThat(store.transact(tx -> {
        String z = text(tx.get("k/z").orElseThrow());
        if (runs.incrementAndGet() == 1) {
          store.execute(Batch.when().then(put("k/a", "1"), put("k/z", "1")));
        }
        if (text(tx.get("k/a").orElseThrow()).equals(z)) {
          return "equal";
        }
        switch (failure) {
          case "bound" -> tx.write(add("k/b", -1).withMin(0));
          case "require" -> tx.require(valueIs("k/a", z));
          default -> tx.refuse();
        }
        return "different";
      })).as(failure).contains("equal");
    }
  }

  @Test
  void transactOnceRemembersItsResult() {
    for (String result : List.of("first", "second")) {
      assertThat(store.transactOnce("k/z", tx -> {
        tx.write(add("k/a", 1));
        return result;
      })).isEqualTo("first");
    }
    assertThat(store.execute(get("k/a"))).isEqualTo("1 v1");
  }

  private static KvRequest.Get get(String key) {
    return new KvRequest.Get(Key.of(key), KvRequest.Consistency.LINEARIZABLE);
  }

  private static KvRequest.KeyWrite put(String key, String value) {
    return put(key, value, ALWAYS);
  }

  private static KvRequest.KeyWrite put(String key, String value, Condition condition) {
    return new KvRequest.Put(Key.of(key), bytes(value), condition);
  }

  private static KvRequest.KeyWrite append(String key, String suffix) {
    return new KvRequest.Append(Key.of(key), bytes(suffix), ALWAYS);
  }

  private static KvRequest.Add add(String key, long by) {
    return new KvRequest.Add(Key.of(key), by);
  }

  private static KvRequest.KeyWrite delete(String key) {
    return new KvRequest.Delete(Key.of(key), ALWAYS);
  }

  private static Check valueIs(String key, String value) {
    return new Check.ValueIs(Key.of(key), bytes(value));
  }
}
