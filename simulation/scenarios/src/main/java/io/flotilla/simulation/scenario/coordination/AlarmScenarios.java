package io.flotilla.simulation.scenario.coordination;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.coordination.LeaseTime;
import io.flotilla.simulation.world.World;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;

/** The pace of alarms that leave work behind. */
final class AlarmScenarios {
  private static final String PACED = "Paced alarms";
  private static final int STEPS = 60;
  private static final long DEADLINE_MILLIS = 1;
  private static final Duration HEARTBEAT = Duration.ofMillis(50);

  private AlarmScenarios() {}

  /** All its items are due at one time, and each command ends so many of them. */
  private static final class Backlog implements StateMachine {
    private final long dueMillis;
    private final int itemsPerStep;
    private int items = STEPS;

    Backlog(long dueMillis, int itemsPerStep) {
      this.dueMillis = dueMillis;
      this.itemsPerStep = itemsPerStep;
    }

    @Override
    public byte[] apply(long index, long timeMillis, byte[] command) {
      items = Math.max(0, items - itemsPerStep);
      return command;
    }

    @Override
    public Optional<byte[]> query(byte[] query) {
      return Optional.of(query);
    }

    @Override
    public Optional<Alarm> alarm() {
      return items == 0 ? Optional.empty() : Optional.of(new Alarm(dueMillis, new byte[1]));
    }

    @Override
    public SnapshotContent snapshot() {
      byte[] frozen = ByteBuffer.allocate(Integer.BYTES).putInt(items).array();
      return out -> out.write(frozen);
    }

    @Override
    public void restore(InputStream content) throws IOException {
      items = ByteBuffer.wrap(content.readAllBytes()).getInt();
    }

    @Override
    public long sizeBytes() {
      return items;
    }
  }

  static void overdueSteps(World world) {
    long steps = stepsInASecond(world, DEADLINE_MILLIS, 1);
    require(steps >= STEPS, LeaseTime.NAME, "only %d of %d overdue steps are done within a second", steps, STEPS);
  }

  static void stepsWithoutEffect(World world) {
    expectOneStepPerHeartbeat(stepsInASecond(world, DEADLINE_MILLIS, 0));
  }

  static void stepsWithoutDeadline(World world) {
    expectOneStepPerHeartbeat(stepsInASecond(world, 0, 1));
  }

  private static void expectOneStepPerHeartbeat(long steps) {
    long heartbeats = LeaseTime.LATEST.dividedBy(HEARTBEAT);
    require(steps > 0 && steps <= heartbeats + 1, PACED, "%d heartbeats have proposed %d steps", heartbeats, steps);
  }

  private static long stepsInASecond(World world, long dueMillis, int itemsPerStep) {
    Simulation group = Simulation.in(world).peers(3).stateMachine(() -> new Backlog(dueMillis, itemsPerStep)).start();
    group.runUntil(_ -> group.leader().isPresent(), Duration.ofSeconds(30));
    group.advance(LeaseTime.LATEST);
    return group.leader().flatMap(group::state).orElseThrow().lastApplied() - 1; // The leader's first entry is no step.
  }
}
