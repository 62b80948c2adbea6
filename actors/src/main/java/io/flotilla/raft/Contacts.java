package io.flotilla.raft;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Decides whether the leader is alive, and whether a quorum is. A <em>contact</em> is a message of Raft or a pulse
 * (decision 0067). After a pause of its own process, a replica waits longer for one. The others are probably overloaded
 * too, and an election would only add to the load (decision 0117).
 */
public final class Contacts {
  private static final Duration PAUSE_REMEMBERED = Duration.ofSeconds(10);

  private Contacts() {}

  /** While this is true, a replica neither campaigns nor supports a candidate. */
  static boolean isLeaderAlive(RaftState state, long nowNanos) {
    return switch (state.role()) {
      case Role.Leader _ -> true;
      case Role.Follower follower -> nanosLeftForLeader(state, follower, nowNanos) > 0;
      case Role.PreCandidate _, Role.Candidate _ -> false;
    };
  }

  /** Whether this leader has had recent contact with a quorum of voters that satisfy {@code counts}. */
  public static boolean isQuorumAlive(RaftState state, Predicate<PeerId> counts, long nowNanos) {
    Duration timeout = hasPaused(state, nowNanos) ? timeoutAfterPause(state) : state.settings().electionTimeoutMax();
    return state.hasQuorum(voter -> counts.test(voter) && silenceOf(state, voter, nowNanos) <= timeout.toNanos());
  }

  private static long silenceOf(RaftState state, PeerId voter, long nowNanos) {
    if (voter.equals(state.self())) {
      return 0;
    }
    return nowNanos - contactNanos(state, voter, Replication.leader(state).followers().get(voter).lastHeardNanos());
  }

  /**
   * The election timer of a follower whose leader is alive. After a pulse or a pause, it uses only the first third of
   * the usual range. Otherwise the slowest of a dead node's many groups would always need the longest timeout.
   */
  static Effect.SetTimer remainingTime(RaftState state, Role.Follower follower, long nowNanos) {
    Duration shortest = state.settings().electionTimeoutMin();
    Duration range = state.settings().electionTimeoutMax().minus(shortest);
    Duration left = Duration.ofNanos(nanosLeftForLeader(state, follower, nowNanos));
    boolean isExtended = left.plusNanos(nowNanos - follower.heardLeaderNanos().orElseThrow()).compareTo(shortest) > 0;
    return new Effect.SetTimer(Timer.ELECTION, left, left.plusNanos(range.toNanos() / (isExtended ? 3 : 1)));
  }

  private static long nanosLeftForLeader(RaftState state, Role.Follower follower, long nowNanos) {
    Optional<Long> heardNanos = follower.heardLeaderNanos();
    if (heardNanos.isEmpty()) {
      return 0;
    }
    Duration shortest = state.settings().electionTimeoutMin();
    if (follower.leaderId().isEmpty()) { // An earlier leader's lease may still rely on this replica.
      return shortest.toNanos() - (nowNanos - heardNanos.get());
    }
    Duration timeout = hasPaused(state, nowNanos) ? timeoutAfterPause(state) : shortest;
    return timeout.toNanos() - (nowNanos - contactNanos(state, follower.leaderId().get(), heardNanos.get()));
  }

  private static long contactNanos(RaftState state, PeerId peer, long heardNanos) {
    return Math.max(heardNanos, state.observed().pulsedNanos().getOrDefault(peer.node(), heardNanos));
  }

  private static boolean hasPaused(RaftState state, long nowNanos) {
    OptionalLong pausedNanos = state.observed().pausedNanos();
    return pausedNanos.isPresent() && nowNanos - pausedNanos.getAsLong() < PAUSE_REMEMBERED.toNanos();
  }

  private static Duration timeoutAfterPause(RaftState state) {
    return Duration.ofNanos(2 * state.settings().electionTimeoutMax().toNanos());
  }
}
