package io.flotilla.raft.actor;

import io.flotilla.raft.Health;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Notices when a node's process pauses, and when one of its disks or state machines stalls. It shares the timer of
 * {@link Pulses}, so it wakes no thread. A pause is a tick that comes late, whether a garbage collection or the
 * hypervisor has caused it. Thread-safe.
 */
public final class Watchdog {
  private static final int TICKS_PER_ELECTION_TIMEOUT = 4;
  private static final int MIN_TICKS_PER_STALL = 10;
  /** Five minutes by default. A restart also interrupts the node's other groups, so a slow command must not cause one. */
  private static final int STALLS_UNTIL_HUNG = 60;

  private final String node;
  private final RaftClock clock;
  private final Duration stallTimeout;
  private final long tickNanos;
  private final long lateTickNanos;
  private final List<WatchedPart> parts = new CopyOnWriteArrayList<>();
  private final WatchedPart disk;
  private volatile OptionalLong tickedNanos = OptionalLong.empty();
  private volatile OptionalLong pausedNanos = OptionalLong.empty();
  /** A coarse clock that leaves out pauses. Otherwise each disk would seem stalled when a paused VM resumes. */
  private volatile long runningNanos;

  public Watchdog(String node, RaftGroupSettings settings, RaftClock clock) {
    long electionNanos = settings.raft().electionTimeoutMin().toNanos();
    this.node = node;
    this.clock = clock;
    this.stallTimeout = settings.stallTimeout();
    this.tickNanos = Math.min(electionNanos / TICKS_PER_ELECTION_TIMEOUT, stallTimeout.toNanos() / MIN_TICKS_PER_STALL);
    this.lateTickNanos = tickNanos + electionNanos / 3;
    this.disk = watch(WatchedPart.Kind.DISK, "the disk");
  }

  /** The disk of the replicas' logs, snapshots and records. */
  public WatchedPart disk() {
    return disk;
  }

  /** Watches another part until it is closed. The name is the subject of a sentence, such as "the disk". */
  public WatchedPart watch(WatchedPart.Kind kind, String name) {
    return add(kind, name, Optional.empty());
  }

  WatchedPart watchMachineOf(String groupId) {
    return add(WatchedPart.Kind.STATE_MACHINE, "the state machine of " + groupId, Optional.of(groupId));
  }

  private WatchedPart add(WatchedPart.Kind kind, String name, Optional<String> groupId) {
    WatchedPart part = new WatchedPart(kind, name, groupId, stallTimeout, () -> runningNanos, parts::remove);
    parts.add(part);
    return part;
  }

  /** The parts that were stalled at the latest tick. */
  public List<WatchedPart> stalledParts() {
    return parts.stream().filter(part -> part.health() == Health.STALLED).toList();
  }

  /**
   * A state machine that has been stalled for so long that only a restart may help. None counts during or just after a stall
   * of the disk: the machine may wait for it, and a restart would hang too.
   */
  public Optional<WatchedPart> hungMachine() {
    if (disk.sinceStall().filter(time -> time.compareTo(stallTimeout) < 0).isPresent()) {
      return Optional.empty();
    }
    Duration limit = stallTimeout.multipliedBy(STALLS_UNTIL_HUNG);
    return parts.stream().filter(part -> part.kind() == WatchedPart.Kind.STATE_MACHINE && part.isStalledFor(limit)).findFirst();
  }

  /** The time for which the oldest unfinished operation of a disk has waited at least. */
  public long diskWaitNanos() {
    long oldestNanos = 0;
    for (WatchedPart part : parts) {
      if (part.kind() != WatchedPart.Kind.STATE_MACHINE) {
        oldestNanos = Math.max(oldestNanos, part.oldestAge(runningNanos));
      }
    }
    return Math.max(0, oldestNanos - tickNanos); // The operation may have begun just before a tick.
  }

  Duration tickInterval() {
    return Duration.ofNanos(tickNanos);
  }

  /** When the process last resumed after a pause. A replica's own timer may run before the late tick does. */
  OptionalLong pausedNanos(long nowNanos) {
    return nowNanos - tickedNanos.orElse(nowNanos) >= lateTickNanos ? OptionalLong.of(nowNanos) : pausedNanos;
  }

  synchronized void onTick() {
    long nowNanos = clock.nanos();
    runningNanos += Math.min(nowNanos - tickedNanos.orElse(nowNanos), TICKS_PER_ELECTION_TIMEOUT * tickNanos);
    pausedNanos = pausedNanos(nowNanos);
    tickedNanos = OptionalLong.of(nowNanos);
    for (WatchedPart part : parts) {
      part.judge(node, runningNanos);
    }
  }
}
