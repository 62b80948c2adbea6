package io.flotilla.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.client.Flotilla;
import io.flotilla.junit.FlotillaTest;
import io.flotilla.junit.SharedCluster;
import io.flotilla.junit.TestCluster;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockExtender;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("slow")
@Tag("clients")
@FlotillaTest
@SharedCluster
@Isolated("sets ShedLock's clock")
class FlotillaLockProviderTest {
  private static final Duration WEEK = Duration.ofDays(7);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration MOMENT = Duration.ofMillis(1);

  private final String prefix = UUID.randomUUID() + "/";
  private Flotilla store;
  private LockProvider locks;

  @BeforeEach
  void connect(TestCluster cluster) {
    store = cluster.client();
    locks = new FlotillaLockProvider(store, prefix);
    pass(Duration.ZERO);
  }

  @AfterEach
  void restoreClock() {
    ClockProvider.setClock(Clock.systemUTC());
  }

  @Test
  void oneOfManyCopiesGetsTheLockInEachRound() throws Exception {
    Callable<Optional<SimpleLock>> copy = () -> lock(WEEK, Duration.ZERO);
    try (ExecutorService copies = Executors.newCachedThreadPool()) {
      for (int round = 0; round < 10; round++) {
        List<SimpleLock> held = copies.invokeAll(Collections.nCopies(8, copy)).stream()
            .flatMap(result -> result.resultNow().stream()).toList();
        assertThat(held).hasSize(1);
        held.getFirst().unlock();
      }
    }
  }

  @Test
  void theLockOfADeadHolderEndsAfterLockAtMostFor() {
    assertThat(lock(WEEK, MINUTE)).isPresent();
    assertEndsAfter(WEEK);
  }

  @Test
  void lockAtLeastForCountsFromTheLockAndOutlivesTheClient(TestCluster cluster) {
    try (Flotilla other = Flotilla.at(cluster.urls()).connect()) {
      SimpleLock held = new FlotillaLockProvider(other, prefix).lock(task(WEEK, MINUTE.multipliedBy(2))).orElseThrow();
      pass(MINUTE);
      held.unlock();
    }
    assertEndsAfter(MINUTE);
  }

  @Test
  void aLateUnlockLeavesTheNextHolderAlone() {
    SimpleLock late = lock(MINUTE, Duration.ZERO).orElseThrow();
    pass(MINUTE);
    assertThat(lock(WEEK, Duration.ZERO)).isPresent();
    late.unlock();
    assertEndsAfter(WEEK);
  }

  @Test
  void anExtensionReplacesBothTimes() {
    Runnable longTask = () -> {
      LockExtender.extendActiveLock(WEEK.multipliedBy(2), WEEK);
      pass(MINUTE);
      assertThat(lock(MINUTE, Duration.ZERO)).isEmpty();
    };
    new DefaultLockingTaskExecutor(locks).executeWithLock(longTask, task(MINUTE, Duration.ZERO));
    assertEndsAfter(WEEK.minus(MINUTE));
  }

  @Test
  void anExpiredOrDeletedLockCannotBeExtended() {
    SimpleLock expired = lock(MINUTE, Duration.ZERO).orElseThrow();
    pass(MINUTE);
    assertThat(expired.extend(WEEK, Duration.ZERO)).isEmpty();

    SimpleLock deleted = lock(MINUTE, Duration.ZERO).orElseThrow();
    store.delete(prefix + "task");
    assertThat(deleted.extend(WEEK, Duration.ZERO)).isEmpty();
  }

  @Test
  void aLockThatArrivesTooLateIsNotReturned() {
    LockConfiguration wanted = task(MINUTE, Duration.ZERO);
    pass(MINUTE);
    assertThatThrownBy(() -> locks.lock(wanted)).isInstanceOf(LockException.class).hasMessageContaining("lockAtMostFor = PT1M");
  }

  @Test
  void anInterruptedTaskUnlocks() {
    SimpleLock held = lock(WEEK, Duration.ZERO).orElseThrow();
    Thread.currentThread().interrupt();
    held.unlock();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(lock(WEEK, Duration.ZERO)).isPresent();
  }

  @Test
  void otherDataIsNotOverwritten() {
    store.put(prefix + "task", "an order");
    assertThatThrownBy(() -> lock(WEEK, Duration.ZERO)).isInstanceOf(LockException.class).hasMessageContaining(prefix);
    assertThat(store.get(prefix + "task").orElseThrow().text()).isEqualTo("an order");
  }

  @Test
  void aFailureIsNotReportedAsATakenLock(TestCluster cluster) {
    Flotilla closed = Flotilla.at(cluster.urls()).build();
    closed.close();
    assertThatThrownBy(() -> new FlotillaLockProvider(closed, prefix).lock(task(WEEK, MINUTE))).isInstanceOf(LockException.class);
  }

  private void assertEndsAfter(Duration time) {
    pass(time.minus(MOMENT));
    assertThat(lock(MINUTE, Duration.ZERO)).isEmpty();
    pass(MOMENT);
    assertThat(lock(MINUTE, Duration.ZERO)).isPresent();
  }

  private Optional<SimpleLock> lock(Duration atMostFor, Duration atLeastFor) {
    return locks.lock(task(atMostFor, atLeastFor));
  }

  private static LockConfiguration task(Duration atMostFor, Duration atLeastFor) {
    return new LockConfiguration(ClockProvider.now(), "task", atMostFor, atLeastFor);
  }

  private static void pass(Duration time) {
    ClockProvider.setClock(Clock.fixed(ClockProvider.now().plus(time), ZoneOffset.UTC));
  }
}
