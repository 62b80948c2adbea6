package io.flotilla.persistence.segment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs a random workload once for each of its steps, with a crash at that step. More crashes follow, also during the recovery. A
 * crash either ends only the process, or also cuts the power. {@code -Dsegments.seeds=N} plays more workloads.
 */
class PowerCutTest {
  private static final List<String> IDS = List.of("busy", "busy", "busy", "slow", "slow", "quiet");
  private static final List<SegmentLog.Aim> AIMS = List.of(SegmentLog.Aim.values());
  private static final int ACTIONS = 40;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("segments.seeds", 6));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aCrashLosesNoAcknowledgedEventAndRevivesNoDeletedOne(long seed) {
    long step = 0;
    while (new Run(seed, true).hasCrashedAfter(step)) {
      step++;
    }
    assertThat(step).isGreaterThan(ACTIONS);
  }

  /** Then a power cut may take the end of each history, but no part before that. */
  @Test
  void withoutSyncsThePowerCutLeavesAFolderThatOpens() {
    long step = 0;
    while (new Run(1, false).hasCrashedAfter(step)) {
      step++;
    }
    assertThat(step).isGreaterThan(ACTIONS);
  }

  /** What one persistence id has been told. */
  private static final class History {
    /** The writes that may exist. The first ones must. */
    final List<List<Long>> writes = new ArrayList<>();
    int acknowledgedWrites;
    long deletedUpTo;
    long perhapsDeletedUpTo;
    long lastNumber;

    List<Long> eventsOf(int writeCount, long after) {
      return writes.subList(0, writeCount).stream().flatMap(List::stream).filter(number -> number > after).toList();
    }
  }

  private static final class Run {
    private final FakeJournal journal;
    private final boolean fsync;
    private final long seed;
    private final Random workload;
    private final Map<String, History> histories = new TreeMap<>();

    Run(long seed, boolean fsync) {
      this.journal = new FakeJournal(new SegmentSettings(FakeJournal.SEGMENT_BYTES, fsync, 28));
      this.fsync = fsync;
      this.seed = seed;
      this.workload = new Random(seed);
      IDS.forEach(id -> histories.put(id, new History()));
    }

    boolean hasCrashedAfter(long steps) {
      Random faults = new Random(seed << 32 | steps);
      journal.power.crashAfter(steps);
      try {
        boolean hasCrashed = crashesIn(() -> work(ACTIONS));
        for (int round = 0; round < 3; round++) {
          restart(faults);
          check();
          journal.power.crashAfter(faults.nextInt(30));
          journal.files.goodSyncs = faults.nextInt(8);
          journal.files.failsWrite = faults.nextInt(6) == 0;
          boolean _ = crashesIn(() -> work(10));
        }
        return hasCrashed;
      } catch (AssertionError | RuntimeException failure) {
        throw new AssertionError("seed %d, first crash after %d steps: %s".formatted(seed, steps, failure.getMessage()), failure);
      }
    }

    private void restart(Random faults) {
      journal.files.goodSyncs = Long.MAX_VALUE;
      journal.files.failsWrite = false;
      do {
        if (faults.nextInt(3) > 0) {
          cutPower(faults);
        }
        journal.power.crashAfter(faults.nextBoolean() ? faults.nextInt(6) : Long.MAX_VALUE);
      } while (crashesIn(journal::start));
    }

    private void cutPower(Random faults) {
      journal.files.cutPower(faults);
      if (!fsync) {
        histories.values().forEach(history -> history.acknowledgedWrites = 0);
      }
    }

    private static boolean crashesIn(Runnable work) {
      try {
        work.run();
        return false;
      } catch (Power.Crash _) {
        return true;
      } catch (UncheckedIOException failure) {
        assertThat(failure).hasMessageContaining("Input/output error");
        return true;
      }
    }

    private void work(int actions) {
      for (int action = 0; action < actions; action++) {
        switch (workload.nextInt(12)) {
          case 0, 1 -> delete(anyId());
          case 2, 3 -> journal.tidy(AIMS.get(workload.nextInt(AIMS.size())), Long.MAX_VALUE);
          case 4 -> {
            if (workload.nextBoolean()) {
              journal.log.close();
              journal.start();
            }
          }
          default -> writeBatch();
        }
      }
    }

    private String anyId() {
      return IDS.get(workload.nextInt(IDS.size()));
    }

    private void writeBatch() {
      for (int left = 1 + workload.nextInt(3); left > 0; left--) {
        String id = anyId();
        History history = histories.get(id);
        long[] numbers = new long[1 + workload.nextInt(2)];
        for (int i = 0; i < numbers.length; i++) {
          history.lastNumber += workload.nextInt(8) == 0 ? 3 : 1;
          numbers[i] = history.lastNumber;
        }
        history.writes.add(LongStream.of(numbers).boxed().toList());
        journal.append(id, workload.nextInt(workload.nextInt(20) == 0 ? FakeJournal.SEGMENT_BYTES : 2_000), numbers);
      }
      journal.log.sync();
      histories.values().forEach(history -> history.acknowledgedWrites = history.writes.size());
    }

    private void delete(String id) {
      History history = histories.get(id);
      history.perhapsDeletedUpTo = Math.max(history.deletedUpTo, history.lastNumber - workload.nextInt(4));
      journal.delete(id, history.perhapsDeletedUpTo);
      history.deletedUpTo = history.perhapsDeletedUpTo;
    }

    /** What a replay has once returned counts as acknowledged. What it has not returned must never appear. */
    private void check() {
      histories.forEach((id, history) -> {
        List<Long> found = journal.replay(id);
        Set<List<Long>> allowed = new HashSet<>();
        for (int count = history.acknowledgedWrites; count <= history.writes.size(); count++) {
          allowed.add(history.eventsOf(count, history.deletedUpTo));
          allowed.add(history.eventsOf(count, history.perhapsDeletedUpTo));
        }
        assertThat(found).as(id).isIn(allowed);
        history.writes.clear();
        found.forEach(number -> history.writes.add(List.of(number)));
        history.acknowledgedWrites = found.size();
        history.perhapsDeletedUpTo = history.deletedUpTo;
        history.lastNumber = found.isEmpty() ? journal.lower.floorOf(id) : found.getLast();
      });
    }
  }
}
