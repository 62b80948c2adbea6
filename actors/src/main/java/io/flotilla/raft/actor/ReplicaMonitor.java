package io.flotilla.raft.actor;

import io.flotilla.raft.Health;
import io.flotilla.raft.Input;
import io.flotilla.raft.Observations;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Resting;
import io.flotilla.raft.Stalls;
import io.flotilla.raft.machine.StateMachine;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Collects the {@link Observations} for one replica's core, and shows the core's state to {@link Pulses}. The replica
 * fetches the observations when it takes a step anyway, so a pulse wakes no actor. Only the methods for pulses are
 * thread-safe.
 */
final class ReplicaMonitor {
  /** Asks a resting leader to send heartbeats again. */
  enum Wake implements RaftPeer.Command { INSTANCE }

  private record Stepped(RaftState state, long nanos) {}

  /** Even after a pause, a replica's timers fire within this many of the longest election timeouts. */
  private static final int TIMEOUTS_BETWEEN_STEPS = 3;

  private final ReplicaSpec replica;
  private final ActorRef<RaftPeer.Command> peer;
  private final WatchedPart machine;
  private final WriteQueue writeQueue;
  private final NodeBudget.Share budget;
  private final Map<String, Long> pulsedNanos = new ConcurrentSkipListMap<>();
  private volatile Optional<Stepped> latest = Optional.empty();
  /** Replaced at each change, because the core keeps it. */
  private Set<PeerId> fullDisks = Set.of();
  private OptionalLong alarmMillis = OptionalLong.empty();

  ReplicaMonitor(ReplicaSpec replica, ActorRef<RaftPeer.Command> peer, WatchedPart machine, WriteQueue writeQueue,
      NodeBudget.Share budget) {
    this.replica = replica;
    this.peer = peer;
    this.machine = machine;
    this.writeQueue = writeQueue;
    this.budget = budget;
  }

  // For the peer

  /** Each message from a member says whether its disk has room. */
  void onHeard(PeerId member, boolean hasRoom) {
    if (hasRoom == wasFull(member)) {
      Set<PeerId> full = new TreeSet<>(fullDisks);
      boolean _ = hasRoom ? full.remove(member) : full.add(member);
      fullDisks = full;
    }
  }

  boolean wasFull(PeerId member) {
    return fullDisks.contains(member);
  }

  void useAlarm(Optional<StateMachine.Alarm> alarm) {
    alarmMillis = alarm.isPresent() ? OptionalLong.of(alarm.get().timeMillis()) : OptionalLong.empty();
  }

  /** Whether the core handles this input by the latest pulses and pauses. */
  static boolean dependsOnContacts(Input input) {
    return input instanceof Input.TimerFired || (input instanceof Input.Received(var message)
        && (message instanceof RaftMessage.PreVote || message instanceof RaftMessage.RequestVote));
  }

  /** Whether the replica's health or a disk's room has changed since the core last learned of them. Fast. */
  boolean hasUrgentNews(RaftState state) {
    onHeard(replica.self(), replica.hasRoom().getAsBoolean());
    return healthOf(state) != state.observed().health() || !fullDisks.equals(state.observed().fullDisks());
  }

  Observations observe(RaftState state) {
    return new Observations(healthOf(state), fullDisks, replica.pulses().isPresent(), new TreeMap<>(pulsedNanos),
        replica.watchdog().pausedNanos(replica.clock().nanos()), alarmMillis, slowWriteNanos());
  }

  private long slowWriteNanos() {
    long nanos = writeQueue.latencyNanos();
    return nanos < replica.settings().raft().heartbeatInterval().toNanos() ? 0 : nanos;
  }

  private Health healthOf(RaftState state) {
    budget.useUnwritten(state.commitIndex() > state.writes().durableIndex() ? writeQueue.waitingBytes() : 0);
    boolean leavesEarly = Stalls.leavesEarly(state, budget.hasTooMuchUnwritten(), writeQueue.isHalfwayToStall());
    return leavesEarly ? Health.STALLED : replica.watchdog().disk().health().orWorse(machine.health());
  }

  void onStep(RaftState next, long nowNanos) {
    latest = Optional.of(new Stepped(next, nowNanos));
  }

  // For pulses

  /** The state of this replica, if it is a resting leader. */
  Optional<RaftState> restingLeader(long nowNanos) {
    Optional<RaftState> state = stateIfRunning(nowNanos);
    return state.isPresent() && state.get().liveness().isResting() ? state : Optional.empty();
  }

  /** If the disk is full, the leader must learn that from the answer to a heartbeat. */
  boolean agrees(String leaderNode, Pulses.Beat beat, long nowNanos) {
    Optional<RaftState> state = stateIfRunning(nowNanos);
    return state.isPresent() && replica.hasRoom().getAsBoolean()
        && Resting.agrees(state.get(), leaderNode, beat.term(), beat.commitIndex());
  }

  /** Pulses may run on another thread. They must not keep a replica alive whose own thread is blocked. */
  private Optional<RaftState> stateIfRunning(long nowNanos) {
    Optional<Stepped> last = latest;
    long limitNanos = TIMEOUTS_BETWEEN_STEPS * replica.settings().raft().electionTimeoutMax().toNanos();
    return last.isPresent() && nowNanos - last.get().nanos < limitNanos ? Optional.of(last.get().state) : Optional.empty();
  }

  void onAgreed(String node, long nowNanos) {
    pulsedNanos.put(node, nowNanos);
  }

  void wake() {
    peer.tell(Wake.INSTANCE);
  }
}
