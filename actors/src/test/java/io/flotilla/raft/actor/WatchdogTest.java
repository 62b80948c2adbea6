package io.flotilla.raft.actor;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.raft.Health;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** With the default settings: a tick every 87.5 ms, and a stall after 5 s. */
class WatchdogTest {
  private static final class SteppedClock implements RaftClock {
    private Duration now = Duration.ofDays(-1);

    @Override
    public long nanos() {
      return now.toNanos();
    }

    @Override
    public long millis() {
      return now.toMillis();
    }
  }

  private final SteppedClock clock = new SteppedClock();
  private final Watchdog watchdog = new Watchdog("n1", RaftGroupSettings.from(ConfigFactory.defaultReference()), clock);
  private final WatchedPart disk = watchdog.disk();

  @Test
  void theOldestUnfinishedOperationDecides() {
    WatchedPart.Operation oldest = disk.begin();
    assertThat(healthAfter(900)).isEqualTo(Health.PROMPT);
    assertThat(healthAfter(4_000)).isEqualTo(Health.SLOW);
    disk.begin().close();
    assertThat(healthAfter(400)).isEqualTo(Health.STALLED);
    assertThat(watchdog.stalledParts()).containsExactly(disk);

    oldest.close();
    assertThat(healthAfter(4_800)).isEqualTo(Health.SLOW);
    assertThat(healthAfter(400)).isEqualTo(Health.PROMPT);
  }

  @Test
  void theWaitForADiskIsNeverOverstatedAndIgnoresStateMachines() {
    try (var _ = watchdog.watchMachineOf("g1").begin()) {
      assertThat(healthAfter(900)).isEqualTo(Health.PROMPT);
      assertThat(watchdog.diskWaitNanos()).isZero();
    }
    try (var _ = watchdog.watch(WatchedPart.Kind.FILES, "the files' disk").begin()) {
      assertThat(healthAfter(900)).isEqualTo(Health.PROMPT);
      assertThat(Duration.ofNanos(watchdog.diskWaitNanos()).toMillis()).isBetween(700L, 900L);
    }
  }

  @Test
  void aStateMachineIsHungAfterMinutesUnlessTheDiskExplainsIt() {
    WatchedPart machine = watchdog.watchMachineOf("g1");
    try (var _ = machine.begin()) {
      healthAfter(290_000);
      assertThat(watchdog.hungMachine()).isEmpty();
      healthAfter(20_000);
      assertThat(watchdog.hungMachine()).contains(machine);

      try (var _ = disk.begin()) {
        healthAfter(400_000);
        assertThat(watchdog.hungMachine()).isEmpty();
      }
      healthAfter(1_000);
      assertThat(watchdog.hungMachine()).isEmpty();
    }
    healthAfter(10_000);
    assertThat(watchdog.hungMachine()).isEmpty();
  }

  @Test
  void aLongOperationThatProgressesIsPrompt() {
    try (WatchedPart.Operation batch = disk.begin()) {
      for (int step = 0; step < 10; step++) {
        assertThat(healthAfter(900)).isEqualTo(Health.PROMPT);
        batch.onProgress();
      }
    }
  }

  @Test
  void aPauseIsNoticedBeforeTheNextTickAndIsNoStall() {
    try (var _ = disk.begin()) {
      assertThat(healthAfter(200)).isEqualTo(Health.PROMPT);
      assertThat(watchdog.pausedNanos(clock.nanos())).isEmpty();

      clock.now = clock.now.plusMinutes(1);

      assertThat(watchdog.pausedNanos(clock.nanos())).hasValue(clock.nanos());
      assertThat(healthAfter(200)).isEqualTo(Health.PROMPT);
      assertThat(watchdog.pausedNanos(clock.nanos())).isPresent();
    }
  }

  @Test
  void probesDoNotPileUpBehindOneThatHangs() {
    List<CompletableFuture<Void>> probes = new ArrayList<>();
    disk.probeWith(() -> {
      probes.add(new CompletableFuture<>());
      return probes.getLast();
    });

    assertThat(healthAfter(8_000)).isEqualTo(Health.STALLED);
    assertThat(probes).hasSize(1);

    probes.getFirst().completeExceptionally(new IOException("No space left on device"));
    assertThat(healthAfter(100)).isEqualTo(Health.SLOW);
    assertThat(probes).hasSize(2);
  }

  private Health healthAfter(int millis) {
    for (int passed = 0; passed < millis; passed += 100) {
      clock.now = clock.now.plusMillis(100);
      watchdog.onTick();
    }
    return disk.health();
  }
}
