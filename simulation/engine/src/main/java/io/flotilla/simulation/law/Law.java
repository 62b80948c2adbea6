package io.flotilla.simulation.law;

import io.flotilla.raft.Effect;
import io.flotilla.raft.EntryLog;
import io.flotilla.raft.Input;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.Step;
import io.flotilla.raft.Timer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;

/** A rule that must hold at every moment of every run. A law observes all events and throws an error if the rule is broken. */
public interface Law {
  /**
   * A replica took a step.
   *
   * @param nowNanos the time on the replica's own clock
   */
  record Stepped(PeerId peer, Input input, long nowNanos, RaftState before, Step step, Durable durable) {
    public RaftState after() {
      return step.next();
    }

    /** The message that caused the step, if there was one. */
    Optional<RaftMessage> received() {
      return input instanceof Input.Received(var message) ? Optional.of(message) : Optional.empty();
    }

    /** The follower's answer to an append or a snapshot chunk that caused the step, if there was one. */
    Optional<RaftMessage> answered() {
      return received().filter(message -> message instanceof RaftMessage.AppendAccepted || message instanceof RaftMessage.AppendRefused
          || message instanceof RaftMessage.SnapshotChunkAccepted);
    }

    /** Whether that timer caused the step. */
    boolean fired(Timer timer) {
      return input instanceof Input.TimerFired(var fired) && fired == timer;
    }

    /** Uses no stream, because laws call this at every step. */
    boolean hasEffect(Predicate<Effect> wanted) {
      for (Effect effect : step.effects()) {
        if (wanted.test(effect)) {
          return true;
        }
      }
      return false;
    }

    /** Whether a quorum satisfies {@code counts}, given the nodes that were declared lost to this replica. */
    boolean isQuorum(Membership membership, Predicate<PeerId> counts) {
      return Law.isQuorum(membership, after().lostNodes(), counts);
    }

    /** The time since the replica's last message or pulse from this peer. */
    long silenceOf(PeerId other, long heardNanos) {
      return nowNanos - Math.max(heardNanos, before.observed().pulsedNanos().getOrDefault(other.node(), heardNanos));
    }

    /** How long the replica waits for others: this timeout, or twice the longest one for 10 s after its own pause. */
    Duration patience(Duration timeout) {
      boolean hasPaused = before.observed().pausedNanos().stream().anyMatch(end -> Duration.ofNanos(nowNanos - end).toSeconds() < 10);
      return hasPaused ? before.settings().electionTimeoutMax().multipliedBy(2) : timeout;
    }

    boolean becomesLeader() {
      return after().role() instanceof Role.Leader && !(before.role() instanceof Role.Leader);
    }
  }

  /** What is on the replica's disk at that moment, and would remain after a crash. */
  record Durable(long currentTerm, Optional<PeerId> votedFor, EntryLog log) {
    /** Whether the disk has this committed entry, perhaps in a snapshot. */
    boolean holds(long index, long term) {
      return index <= log.baseIndex() || log.matches(index, term);
    }
  }

  default void stepped(Stepped stepped) {}

  /** The replica started for the first time, or restarted and lost everything that was not durable. */
  default void started(PeerId peer, RaftState restored) {}

  /** A replica's state machine has applied everything up to {@code index}. The {@code digest} covers all of it. */
  default void applied(PeerId peer, long index, long digest) {}

  /** A client was told that its command is applied at that index. */
  default void acknowledged(long index, byte[] command) {}

  default void readAsked(long readId) {}

  /** A client saw the state as of {@code appliedIndex}. */
  default void readAnswered(long readId, long readIndex, long appliedIndex) {}

  /** All laws, in their initial state. */
  static List<Law> all() {
    return List.of(new ElectionSafety(), new OneVotePerTerm(), new LeaderAppendOnly(), new LogMatching(),
        new LeaderCompleteness(), new StateMachineSafety(), new DurablePromises(), new RisingState(),
        new AcknowledgedWritesSurvive(), new LinearizableReads(), new ElectedByMajority(), new UpToDateVotes(),
        new CommitmentOfCurrentTerm(), new DurableCommitment(), new AcknowledgedEntriesStay(), new JointConsensus(),
        new SettledTerms(), new AnnouncedRoles(), new PreVotes(), new LeaderStickiness(), new NoFalseAlarms(), new ElectionTimers(),
        new Heartbeats(), new OnlyConflictsTruncate(), new TruthfulAnswers(), new PromptAnswers(), new Retransmission(),
        new FastBackup(), new CommitmentByLeaders(), new VotersLead(), new SnapshotMembership(), new SnapshotsInOrder(),
        new CaughtUpSuccessors(), new CaughtUpNewcomers(), new CheckQuorum(), new ConfirmedReads(), new FollowersAreMembers(),
        new BoundedAppends(), new PacedAppends(), new BoundedLog(), new TruthfulOutcomes(),
        new LatestMembership(), new RisingTime(), new EmptyWitness(), new WitnessRules(), new ReadyFailover(),
        new HarmlessPulses(), new IdleRest(), new PatientFollowers(), new StalledReplicas(), new ReadsAtFollowers(),
        new SoundOffers());
  }

  /**
   * Whether a majority satisfies {@code counts}, or all of a half whose other half is lost. A joint membership needs that twice. Does
   * not use the product's own code, which may be wrong.
   */
  static boolean isQuorum(Membership membership, Set<String> lost, Predicate<PeerId> counts) {
    return isQuorum(membership.voters(), lost, counts) && (!membership.isJoint() || isQuorum(membership.outgoing(), lost, counts));
  }

  private static boolean isQuorum(SortedSet<PeerId> voters, Set<String> lost, Predicate<PeerId> counts) {
    long twice = 2 * voters.stream().filter(counts).count();
    if (twice != voters.size() || voters.isEmpty()) {
      return twice > voters.size();
    }
    return voters.stream().allMatch(voter -> counts.test(voter) != lost.contains(voter.node()));
  }

  /** The last entry that a leader may send to this follower. {@link WitnessRules} checks the limit for a witness. */
  static long lastIndexFor(RaftState state, PeerId follower) {
    return follower.isWitness() && state.role() instanceof Role.Leader leader
        ? leader.witnessFeed().releasedIndex() : state.log().lastIndex();
  }

  /** The term of a log's last entry, which may be in a snapshot. Does not use the product's own code, which may be wrong. */
  static long lastTermOf(EntryLog log) {
    return log.termAt(log.lastIndex());
  }

  static void require(boolean holds, String format, Object... values) {
    if (!holds) {
      throw new AssertionError(format.formatted(values));
    }
  }
}
