package io.flotilla.raft;

import static io.flotilla.raft.Checks.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The changes of role (§5.1), with what each of them starts, ends and answers. {@link Elections} decides when a server campaigns and wins. */
final class RoleChanges {
  private RoleChanges() {}

  private static boolean isOnlyVoter(RaftState state) {
    Membership membership = state.membership();
    return !membership.isJoint() && membership.voters().equals(Collections.singleton(state.self()));
  }

  /**
   * Whether no other server can lead. The membership that says so must be committed. Otherwise the leader that proposed it may still lead,
   * perhaps without being a member, and its lease relies on this server's promise not to campaign.
   */
  static boolean isCertainlyAlone(RaftState state) {
    return isOnlyVoter(state) && state.log().membershipIndex() <= state.commitIndex();
  }

  /**
   * Follows {@code leaderId} in {@code term}, or no leader yet. A leader that steps down answers its pending reads and membership change. The caller
   * answers the pending proposals: see {@link Effect.RoleChanged}.
   */
  static Step becomeFollower(RaftState state, long term, Optional<PeerId> leaderId) {
    check(term >= state.currentTerm(), "term %d is not below %d", term, state.currentTerm());
    Step settled = term > state.currentTerm() ? adoptTerm(state, term) : Step.to(state);
    return switch (state.role()) {
      case Role.Follower follower -> settled.then(next -> Step.to(next.withRole(follower.withLeader(leaderId))));
      case Role.PreCandidate _, Role.Candidate _ ->
        settled.then(next -> Step.to(next.withRole(Role.Follower.of(leaderId)), electionTimer(next)));
      case Role.Leader leader -> settled.then(next -> stepDown(next, leader, leaderId));
    };
  }

  private static Step stepDown(RaftState state, Role.Leader leader, Optional<PeerId> leaderId) {
    List<Effect> effects = new ArrayList<>(List.of(new Effect.CancelTimer(Timer.HEARTBEAT),
        new Effect.CancelTimer(Timer.CHECK_QUORUM), new Effect.CancelTimer(Timer.TRANSFER), electionTimer(state)));
    List<Long> reads = leader.reads().readers().stream()
        .filter(reader -> reader.replica().equals(state.self())).map(ReadRounds.Reader::readId).toList();
    if (!reads.isEmpty()) {
      effects.add(new Effect.ReadRefused(reads, leaderId));
    }
    leader.change().ifPresent(change -> effects.add(
        new Effect.MembershipChangeEnded(change.requestId(), new Effect.ChangeOutcome.OutcomeUnknown())));
    Role.Follower follower = new Role.Follower(leaderId, Optional.empty(), Optional.empty(), leader.transfer());
    return new Step(state.withRole(follower), effects);
  }

  /** Enters a later term, in which this server has not voted yet. */
  private static Step adoptTerm(RaftState state, long term) {
    RaftState next = state.withTerm(term, Optional.empty())
        .withWrites(state.writes().withoutPromises().asked(state.log().lastIndex()));
    return Step.to(next, RaftCore.persist(next, List.of()));
  }

  static Step becomePreCandidate(RaftState state) {
    if (state.hasQuorum(state.self()::equals)) {
      return becomeCandidate(state, false);
    }
    RaftMessage.PreVote preVote = new RaftMessage.PreVote(state.currentTerm() + 1, state.self(),
        state.log().lastIndex(), state.log().lastTerm());
    boolean insists = state.role() instanceof Role.Follower;
    Role role = new Role.PreCandidate(new TreeSet<>(Set.of(state.self())), insists, Elections.candidacyOf(state.role()));
    return Transfers.abandoned(state).then(next -> Step.to(next.withRole(role), electionTimer(next)))
        .then(next -> toVoters(next, preVote));
  }

  /** A pre-candidate lets another server go first. Its election timer keeps running. */
  static RaftState givingWay(RaftState state) {
    return state.withRole(Role.Follower.of(Optional.empty()));
  }

  /**
   * The candidate's own vote counts only once it is durable, like any other vote. The candidate also sends its requests only then. Otherwise it
   * could become leader without entries that its voters saw in its request: 1. It asks for votes in term t while the end of its log is not
   * durable, gets them, and crashes. 2. It restarts in term t - 1 with a shorter log and campaigns in term t again. 3. The votes of step 1
   * arrive late and elect it, although they were given to the longer log (§5.4.1).
   */
  static Step becomeCandidate(RaftState state, boolean leadershipTransfer) {
    long term = state.currentTerm() + 1;
    RaftMessage.RequestVote request = new RaftMessage.RequestVote(term, state.self(), state.log().lastIndex(),
        state.log().lastTerm(), leadershipTransfer);
    RaftState voted = state.withTerm(term, Optional.of(state.self()))
        .withWrites(state.writes().withoutPromises().asked(state.log().lastIndex()))
        .withRole(new Role.Candidate(new TreeSet<>(), leadershipTransfer));
    return Transfers.abandoned(state).then(_ -> Step.to(voted, RaftCore.persist(voted, List.of()), electionTimer(voted)))
        .then(next -> RaftCore.promise(next, next.self(), new RaftMessage.VoteGranted(term, next.self())))
        .then(next -> promiseToVoters(next, request));
  }

  /** Begins the term with a no-op. The leader can commit earlier entries only together with an entry of its own term (§5.4.2, §8). */
  static Step becomeLeader(RaftState state, long nowNanos) {
    long nextIndex = state.log().lastIndex() + 1;
    SortedMap<PeerId, Progress> followers = new TreeMap<>();
    for (PeerId peer : state.membership().members()) {
      if (!peer.equals(state.self())) {
        followers.put(peer, Progress.unknown(nextIndex, nowNanos));
      }
    }
    boolean byTransfer = Elections.candidacyOf(state.role()).filter(Role.Candidate::leadershipTransfer).isPresent();
    Role.Leader leader = new Role.Leader(nextIndex, followers, ReadRounds.NONE, Optional.empty(), Optional.empty(),
        WitnessFeed.first(nextIndex, byTransfer, nowNanos), Offers.NONE);
    // The log may end with an earlier leader's command that is later than any time this server has heard.
    GroupTime time = new GroupTime(Math.max(state.time().millis(), state.log().lastTimeMillis()), nowNanos);
    RaftState elected = state.withWrites(state.writes().withoutOwedTimeouts());
    return Step.to(elected.withRole(leader).withTime(time), new Effect.CancelTimer(Timer.ELECTION),
        Replication.heartbeatTimer(state), checkQuorumTimer(state))
        .then(next -> Replication.append(next, List.of(new LogEntry.NoOp(nextIndex, next.currentTerm())), nowNanos));
  }

  // Helpers

  static Effect.SetTimer electionTimer(RaftState state) {
    return new Effect.SetTimer(Timer.ELECTION, state.settings().electionTimeoutMin(),
        state.settings().electionTimeoutMax());
  }

  static Effect.SetTimer checkQuorumTimer(RaftState state) {
    Duration period = state.settings().electionTimeoutMax();
    return new Effect.SetTimer(Timer.CHECK_QUORUM, period, period);
  }

  private static Step toVoters(RaftState state, RaftMessage message) {
    return new Step(state, otherVoters(state).stream().<Effect>map(peer -> new Effect.Send(peer, message)).toList());
  }

  private static Step promiseToVoters(RaftState state, RaftMessage message) {
    Step step = Step.to(state);
    for (PeerId peer : otherVoters(state)) {
      step = step.then(next -> RaftCore.promise(next, peer, message));
    }
    return step;
  }

  private static List<PeerId> otherVoters(RaftState state) {
    return state.membership().members().stream()
        .filter(peer -> state.membership().isVoter(peer) && !peer.equals(state.self())).toList();
  }
}
