package io.flotilla.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.client.Flotilla;
import io.flotilla.client.Lock;
import io.flotilla.client.NotAppliedException;
import io.flotilla.junit.FlotillaTest;
import io.flotilla.junit.TestCluster;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;

@Tag("slow")
@Tag("clients")
@FlotillaTest
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@SuppressWarnings("LockNotBeforeTry") // The unlocks are steps of the tests.
class FlotillaLockRegistryTest {
  private static final Duration SHORT_TTL = Duration.ofSeconds(10);

  @AutoClose("shutdownNow")
  private final ExecutorService others = Executors.newCachedThreadPool();
  @AutoClose
  private final HttpClient http = HttpClient.newHttpClient();
  private String url;
  private Flotilla store;
  private FlotillaLockRegistry locks;

  @BeforeEach
  void connect(TestCluster cluster) {
    url = cluster.url("n1");
    store = cluster.client();
    locks = new FlotillaLockRegistry(store, "app-");
  }

  @Test
  void theLockBelongsToOneThreadUntilItsLastUnlock() throws Exception {
    FlotillaLock lock = locks.obtain("own");
    lock.lock();
    long token = lock.token();
    assertThat(locks.obtain("own").tryLock()).isTrue();
    lock.unlock();
    assertThat(lock.isHeldByCurrentThread()).isTrue();
    assertThat(store.holders("app-own")).singleElement().matches(holder -> holder.token() == token);

    assertThat(others.submit(() -> lock.tryLock() || lock.tryLock(50, TimeUnit.MILLISECONDS)).get()).isFalse();
    assertThatThrownBy(others.submit(lock::unlock)::get).hasCauseInstanceOf(IllegalMonitorStateException.class);
    Future<Long> next = others.submit(() -> locks.executeLocked("own", Duration.ofDays(1), lock::token));
    awaitWaiting("app-own", 1);
    lock.unlock();
    assertThat(next.get()).isGreaterThan(token);
    assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
  }

  @Test
  void threadsExcludeEachOtherAndGetRisingTokens() throws Exception {
    AtomicInteger inside = new AtomicInteger();
    List<Long> tokens = new CopyOnWriteArrayList<>();
    Callable<Integer> visit = () -> locks.executeLocked("busy", () -> {
      inside.incrementAndGet();
      store.transact(tx -> tx.require(locks.obtain("busy").storeLock()));
      tokens.add(locks.obtain("busy").token());
      return inside.decrementAndGet();
    });
    for (Future<Integer> othersInside : others.invokeAll(Collections.nCopies(12, visit))) {
      assertThat(othersInside.get()).isZero();
    }
    assertThat(tokens).hasSize(12).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void anInterruptEndsOnlyAnInterruptibleWait() throws Exception {
    FlotillaLock lock = locks.obtain("waits");
    lock.lock();
    FutureTask<Long> interruptible = new FutureTask<>(() -> locks.executeLocked("waits", lock::token));
    FutureTask<Boolean> uninterruptible = new FutureTask<>(() -> {
      lock.lock();
      lock.unlock();
      return Thread.interrupted();
    });
    List<Thread> threads = List.of(Thread.ofPlatform().start(interruptible), Thread.ofPlatform().start(uninterruptible));
    awaitWaiting("app-waits", 2);
    threads.forEach(Thread::interrupt);
    assertThatThrownBy(interruptible::get).hasCauseInstanceOf(InterruptedException.class);
    awaitWaiting("app-waits", 1);
    lock.unlock();
    assertThat(uninterruptible.get()).isTrue();
    assertThat(store.holders("app-waits")).isEmpty();
  }

  @Test
  void aLostLockIsReportedAndCanBeTakenAgainAfterItsUnlock() throws Exception {
    FlotillaLock lock = locks.obtain("lost");
    lock.lock(SHORT_TTL);
    Lock held = lock.storeLock();
    revokeHolderOf("app-lost");
    held.lease().lost().toCompletableFuture().join();
    assertThat(lock.isHeldByCurrentThread()).isFalse();
    assertThat(others.submit(() -> locks.executeLocked("lost", lock::token)).get()).isGreaterThan(lock.token());
    assertThatThrownBy(lock::tryLock).isInstanceOf(CannotAcquireLockException.class);
    assertThatThrownBy(lock::unlock).isInstanceOf(ConcurrentModificationException.class);
    assertThat(lock.tryLock()).isTrue();
    lock.unlock();
  }

  @Test
  void nothingRemembersAnUnlockedLock() throws InterruptedException {
    WeakReference<Lock> held = locks.executeLocked("once", () -> new WeakReference<>(locks.obtain("once").storeLock()));
    while (!held.refersTo(null)) {
      System.gc();
      Thread.sleep(50);
    }
  }

  @Test
  void failuresAndWrongArgumentsAreNotTakenForABusyLock() {
    Flotilla closed = Flotilla.at(url).build();
    closed.close();
    assertThatThrownBy(new FlotillaLockRegistry(closed, "").obtain("a")::tryLock)
        .isInstanceOf(CannotAcquireLockException.class).hasCauseInstanceOf(NotAppliedException.class);
    assertThatThrownBy(() -> locks.obtain(17)).hasMessage("the key of a lock must be a String, not a java.lang.Integer");
    assertThatThrownBy(() -> new FlotillaLockRegistry(store, "", Duration.ZERO)).hasMessageContaining("from 1 s to 1 day");
  }

  @Test
  void theLeaderChangesWhenItLosesItsLeaseAndWhenItStops() throws Exception {
    BlockingQueue<String> first = new LinkedBlockingQueue<>();
    BlockingQueue<String> second = new LinkedBlockingQueue<>();
    LockRegistryLeaderInitiator a = startCandidate(first, Duration.ofMillis(100));
    assertThat(first.take()).isEqualTo("granted");
    // With a long heartbeat, b stays in the queue. Otherwise a could take the lock again first.
    LockRegistryLeaderInitiator b = startCandidate(second, Duration.ofHours(1));
    try {
      awaitWaiting("app-leader", 1);
      assertThat(second).isEmpty();

      revokeHolderOf("app-leader");
      assertThat(second.take()).isEqualTo("granted");
      assertThat(first.take()).isEqualTo("revoked");
      assertThat(a.getContext().isLeader()).isFalse();

      b.stop();
      assertThat(second.take()).isEqualTo("revoked");
      assertThat(first.take()).isEqualTo("granted");
    } finally {
      a.stop();
      b.stop();
    }
  }

  @Test
  void aClosedContextHasReleasedTheLockOfItsLeader() throws Exception {
    for (int round = 0; round < 20; round++) {
      try (GenericApplicationContext context = newContext()) {
        context.registerBean(LockRegistryLeaderInitiator.class, () -> new LockRegistryLeaderInitiator(
            context.getBean(FlotillaLockRegistry.class), new DefaultCandidate("me", "context")));
        context.refresh();
        while (!context.getBean(LockRegistryLeaderInitiator.class).getContext().isLeader()) {
          Thread.sleep(5);
        }
      }
      assertThat(store.holders("app-context")).as("round " + round).isEmpty();
    }
  }

  @Test
  void aClosingContextFailsItsWaitersAndWaitsForItsHolders() throws Exception {
    GenericApplicationContext context = newContext();
    context.refresh();
    FlotillaLock lock = context.getBean(FlotillaLockRegistry.class).obtain("closing");
    lock.lock();
    Future<?> waiter = others.submit(() -> lock.lock());
    awaitWaiting("app-closing", 1);

    Future<?> closing = others.submit(context::close);
    assertThatThrownBy(waiter::get).hasCauseInstanceOf(CannotAcquireLockException.class);
    lock.unlock();
    closing.get();

    assertThat(store.holders("app-closing")).isEmpty();
    assertThatThrownBy(lock::lock).isInstanceOf(CannotAcquireLockException.class).hasMessageContaining("registry is closed");
  }

  /** Has the beans of the manual. */
  private GenericApplicationContext newContext() {
    GenericApplicationContext context = new GenericApplicationContext();
    context.registerBean(Flotilla.class, () -> Flotilla.at(url).build());
    context.registerBean(FlotillaLockRegistry.class, () -> new FlotillaLockRegistry(context.getBean(Flotilla.class), "app-"));
    return context;
  }

  private LockRegistryLeaderInitiator startCandidate(BlockingQueue<String> events, Duration heartbeat) {
    var initiator = new LockRegistryLeaderInitiator(new FlotillaLockRegistry(store, "app-", SHORT_TTL), new DefaultCandidate() {
      @Override
      public void onGranted(Context context) {
        events.add("granted");
      }

      @Override
      public void onRevoked(Context context) {
        events.add("revoked");
      }
    });
    initiator.setApplicationEventPublisher(_ -> {});
    initiator.setHeartBeatMillis(heartbeat.toMillis());
    initiator.start();
    return initiator;
  }

  private void revokeHolderOf(String name) throws IOException, InterruptedException {
    assertThat(send("DELETE", "/v1/leases/" + store.holders(name).getFirst().leaseId()).statusCode()).isEqualTo(200);
  }

  private void awaitWaiting(String name, int count) throws IOException, InterruptedException {
    while (!send("GET", "/v1/locks/" + name).body().contains("\"waiting\":" + count)) {
      Thread.sleep(20);
    }
  }

  private HttpResponse<String> send(String method, String path) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(URI.create(url + path)).method(method, HttpRequest.BodyPublishers.noBody()).build();
    return http.send(request, HttpResponse.BodyHandlers.ofString());
  }
}
