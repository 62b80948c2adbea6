package io.flotilla.simulation.raft;

import io.flotilla.raft.Effect;
import io.flotilla.raft.EntryLog;
import io.flotilla.raft.Input;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftAlgorithm;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.Step;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.raft.machine.Spilling;
import io.flotilla.simulation.law.Law;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.world.DurableReplica;
import io.flotilla.simulation.world.OfferUse;
import io.flotilla.simulation.world.ReadableText;
import io.flotilla.simulation.world.World;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Observes each step of every replica in a group: checks the laws, keeps every replica's state, and numbers the commands separately from the
 * entries that Raft itself adds.
 */
public final class GroupWatch {
  /** A command is in a leader's log. {@code position} counts only commands, from 1. The command may still be lost. */
  public record Accepted(long position, long index, long term) {}

  private record Place(long index, long term) {}

  private record RequestOfRun(long runId, long requestId) {}

  private final World world;
  private final String group;
  private final SameHashes hashes;
  private final Map<PeerId, RaftState> states = new TreeMap<>();
  private final Map<Place, Long> positions = new HashMap<>();
  private final Map<Long, byte[]> commands = new HashMap<>();
  private final Map<PeerId, Long> appliedPositions = new TreeMap<>();
  private final Map<PeerId, Integer> starts = new HashMap<>();
  private final IdentityHashMap<byte[], CompletableFuture<Optional<Accepted>>> offered = new IdentityHashMap<>();
  private final Map<RequestOfRun, byte[]> commandsOfRuns = new HashMap<>();
  private List<Law> laws;
  private boolean defersBrokenLaws;
  private boolean allowsOtherCommands;
  private Optional<LawBroken> deferred = Optional.empty();
  private long committedIndex;
  /** Far from the ids that clients choose. */
  private long lastArrivedReadId = Long.MIN_VALUE;

  public GroupWatch(World world, String group, List<Law> laws) {
    this.group = group;
    this.world = world;
    this.laws = laws;
    hashes = new SameHashes(world, group);
    positions.put(new Place(0, 0), 0L);
  }

  /** Wraps the algorithm of one incarnation of a replica, so that this watch sees its steps. */
  public RaftAlgorithm around(RaftAlgorithm algorithm, PeerId peer, DurableReplica disk) {
    return (state, input, nowNanos) -> {
      if (input instanceof Input.Started) {
        onStarted(peer, state);
      }
      Step step = held(peer, () -> algorithm.step(state, input, nowNanos));
      if (world.trace().isRead()) {
        world.line("%s takes %s%n%20s%s t%d %s commit=%d%s", peer, input, "", step.next().role().label(), step.next().currentTerm(),
            step.next().log(), step.next().commitIndex(), effects(step));
      }
      onStepped(new Law.Stepped(peer, input, nowNanos, state, step, disk.state()));
      return step;
    };
  }

  /** Fails the run if a replica detects that its own state is invalid. The replica itself only stops, as it should. */
  private Step held(PeerId peer, Supplier<Step> step) {
    try {
      return step.get();
    } catch (RuntimeException broken) {
      world.fail(new LawBroken("Invariants", "%s: %s".formatted(peer, broken)));
      throw broken;
    }
  }

  private static String effects(Step step) {
    StringBuilder lines = new StringBuilder();
    step.effects().forEach(effect -> lines.append("%n%20s-> %s".formatted("", ReadableText.of(effect))));
    return lines.toString();
  }

  private void onStarted(PeerId peer, RaftState restored) {
    world.event("%s recovered: t%d, log ends at %d/%d", peer, restored.currentTerm(), restored.log().lastTerm(),
        restored.log().lastIndex());
    starts.merge(peer, 1, Integer::sum);
    numberNewEntries(EntryLog.empty(restored.log().baseIndex(), restored.log().baseTerm(), restored.log().baseMembership(),
        restored.log().baseTimeMillis()),
        restored.log());
    hold(law -> law.started(peer, restored));
  }

  private void onStepped(Law.Stepped stepped) {
    RaftState after = stepped.after();
    states.put(stepped.peer(), after);
    world.observer().onReplica(group, stepped.step());
    world.trace().fact(after.currentTerm() * 31 + after.commitIndex());
    world.trace().fact(after.log().lastIndex() * 31 + stepped.step().effects().size());
    if (stepped.before().log() != after.log()) {
      numberNewEntries(stepped.before().log(), after.log());
    }
    countOfferUses(stepped);
    committedIndex = Math.max(committedIndex, after.commitIndex());
    holdStep(stepped);
    if (!offered.isEmpty()) {
      stepped.step().effects().forEach(effect -> {
        if (effect instanceof Effect.Accepted accepted) {
          onAccepted(accepted);
        }
      });
    }
  }

  private void countOfferUses(Law.Stepped stepped) {
    boolean commitsFirst = stepped.after().commitIndex() > Math.max(committedIndex, stepped.before().commitIndex());
    if (commitsFirst && stepped.before().role() instanceof Role.Follower) {
      world.count(OfferUse.FIRST_COMMIT);
    }
    for (int held = heldReads(stepped.before()); held < heldReads(stepped.after()); held++) {
      world.count(OfferUse.HELD_READ);
    }
  }

  private static int heldReads(RaftState state) {
    return state.role() instanceof Role.Leader leader ? leader.reads().held().size() : 0;
  }

  private void onAccepted(Effect.Accepted accepted) {
    for (int i = 0; i < accepted.proposals().size(); i++) {
      long index = accepted.firstIndex() + i;
      CompletableFuture<Optional<Accepted>> answer = offered.remove(accepted.proposals().get(i).payload());
      if (answer != null) {
        Accepted where = new Accepted(positions.get(new Place(index, accepted.term())), index, accepted.term());
        boolean _ = answer.complete(Optional.of(where));
      }
    }
  }

  /**
   * Numbers the commands among new entries. An index and a term identify an entry and all entries before it (Log Matching), so the number of
   * commands up to there never changes.
   */
  private void numberNewEntries(EntryLog before, EntryLog after) {
    long first = after.lastIndex();
    while (first > after.baseIndex() && !(before.covers(first) && before.termAt(first) == after.termAt(first))) {
      first--;
    }
    for (long index = first + 1; index <= after.lastIndex(); index++) {
      long at = index;
      positions.computeIfAbsent(new Place(index, after.termAt(index)), _ ->
          positions.getOrDefault(new Place(at - 1, after.termAt(at - 1)), 0L)
              + (after.entry(at) instanceof LogEntry.Command ? 1 : 0));
    }
  }

  static Throwable rootOf(Throwable cause) {
    Throwable root = cause;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root;
  }

  // State machines

  public SameHashes hashes() {
    return hashes;
  }

  void onMachine(PeerId peer, long index, long position, long digest) {
    appliedPositions.put(peer, position);
    hold(law -> law.applied(peer, index, digest));
  }

  void onApplied(PeerId peer, long index, long position, byte[] command, long digest) {
    byte[] first = commands.computeIfAbsent(position, _ -> command);
    if (!allowsOtherCommands && !Arrays.equals(first, command)) {
      world.fail(new LawBroken("State Machine Safety", "%s applied another command at position %d".formatted(peer, position)));
    }
    world.trace().fact(digest);
    onMachine(peer, index, position, digest);
  }

  void onRecords(PeerId peer, long index, Spilling.Usage records, RaftGroupSettings settings) {
    state(peer).ifPresent(state -> BoundedHeap.check(world, settings, state, index, records));
  }

  void onMachineFailed(PeerId peer, long index, RuntimeException bug) {
    world.check(world.expects(bug), "State machine", "the state machine of %s failed at index %d: %s", peer, index, bug);
  }

  // Clients

  public void onAcknowledged(long index, byte[] command) {
    hold(law -> law.acknowledged(index, command));
  }

  void onProposed(Request.ProposeFrom request) {
    commandsOfRuns.put(new RequestOfRun(request.runId(), request.requestId()), request.propose().command());
  }

  /** The command went to another replica, so only this watch can find it. */
  void onAnsweredEarly(PeerId peer, long runId, long requestId, long index) {
    world.count(OfferUse.EARLY_ANSWER);
    world.observer().onEarlyAnswer(peer.node(), index);
    byte[] command = commandsOfRuns.get(new RequestOfRun(runId, requestId));
    if (command == null) {
      world.fail(new LawBroken("AcknowledgedWritesSurvive", "%s acknowledges request %d, which no leader has got".formatted(peer, requestId)));
    } else {
      onAcknowledged(index, command);
    }
  }

  /** A linearizable read has reached a replica. The result takes the index that the reply names, which may be that of a no-op. */
  LongConsumer onReadArrived() {
    long readId = ++lastArrivedReadId;
    onReadAsked(readId);
    return index -> hold(law -> law.readAnswered(readId, index, 0));
  }

  public void onReadAsked(long readId) {
    hold(law -> law.readAsked(readId));
  }

  public void onReadAnswered(long readId, long appliedIndex) {
    hold(law -> law.readAnswered(readId, appliedIndex, appliedIndex));
  }

  /** Checks a step like {@link #hold}, but calls the laws directly. This is faster, and it runs more often than all other checks. */
  private void holdStep(Law.Stepped stepped) {
    Law current = null;
    try {
      for (Law law : laws) {
        current = law;
        law.stepped(stepped);
      }
    } catch (AssertionError broken) {
      onBroken(current, broken);
    }
  }

  private void hold(Consumer<Law> toLaw) {
    for (Law law : laws) {
      try {
        toLaw.accept(law);
      } catch (AssertionError broken) {
        onBroken(law, broken);
      }
    }
  }

  private void onBroken(Law law, AssertionError how) {
    LawBroken broken = new LawBroken(law.getClass().getSimpleName(), how);
    if (!defersBrokenLaws) {
      world.fail(broken);
    } else if (deferred.isEmpty()) {
      deferred = Optional.of(broken);
      laws = List.of();   // each law assumes that all laws have held so far
    }
  }

  /** Ends all checks that assume that disks keep their data. */
  public void suspendLaws() {
    laws = List.of();
    allowsOtherCommands = true;
  }

  /** Lets the run continue after a {@link Law} is broken, to show the consequences. Call {@link #throwIfLawBroken} at its end. */
  public void deferBrokenLaws() {
    defersBrokenLaws = true;
  }

  /** Fails the run with the first broken law that was deferred, if there is one. */
  public void throwIfLawBroken() {
    if (deferred.isPresent()) {
      world.fail(deferred.get());
      throw deferred.get();
    }
  }

  // Queries

  /** The replica's state after its latest step. Empty until the replica has recovered for the first time. */
  public Optional<RaftState> state(PeerId peer) {
    return Optional.ofNullable(states.get(peer));
  }

  public boolean leads(PeerId peer) {
    RaftState state = states.get(peer);
    return state != null && state.role() instanceof Role.Leader;
  }

  /** How often the replica has recovered. */
  int starts(PeerId peer) {
    return starts.getOrDefault(peer, 0);
  }

  /** Number of commands that the replica's state machine has applied since the group began, including those covered by snapshots. */
  public long appliedPosition(PeerId peer) {
    return appliedPositions.getOrDefault(peer, 0L);
  }

  /** The command that replicas applied at this position. Empty if no replica has applied it yet. */
  public Optional<byte[]> command(long position) {
    return Optional.ofNullable(commands.get(position));
  }

  /** The highest index that any replica knew to be committed. */
  public long committedIndex() {
    return committedIndex;
  }

  /** Completes when a leader appends this array (compared by identity) as a command. */
  public CompletableFuture<Optional<Accepted>> offered(byte[] command) {
    return offered.computeIfAbsent(command, _ -> new CompletableFuture<>());
  }

  public void withdrawn(byte[] command) {
    CompletableFuture<Optional<Accepted>> answer = offered.remove(command);
    if (answer != null) {
      boolean _ = answer.complete(Optional.empty());
    }
  }
}
