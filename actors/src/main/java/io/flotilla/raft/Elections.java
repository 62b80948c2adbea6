package io.flotilla.raft;

import java.util.List;
import java.util.Optional;

/** Elections (§5.2, §5.4.1), with PreVote (thesis §9.6), leader stickiness (§4.2.3) and CheckQuorum (§6.2). */
final class Elections {
  private Elections() {}

  // Timers

  /**
   * A follower or candidate campaigns, unless it has recently heard from a leader. Messages from the leader do not restart the timer. Instead,
   * the follower waits here for the rest of the timeout.
   *
   * <p>The timeout does not cover syncs. So a server with pending writes waits again. Otherwise, on a slow disk, it would
   * begin the next term before its vote or its request for votes is sent, and no election would ever end.
   */
  static Step onElectionTimeout(RaftState before, long nowNanos) {
    boolean isElecting = before.leaderId().isEmpty() && !before.isStalled();
    RaftState state = before.withWrites(isElecting ? before.writes().afterTimeout() : before.writes().withoutOwedTimeouts());
    return switch (state.role()) {
      case Role.Leader _ -> Step.to(state);
      case Role.Follower follower when !mayCampaign(state) || follower.installing() ->
        Transfers.abandoned(state).and(RoleChanges.electionTimer(state));
      case Role.Follower follower when state.isStalled() || isReceivingWhatItLacks(state, follower) ->
        Transfers.abandoned(state).and(RoleChanges.electionTimer(state));
      case Role.Follower follower when Contacts.isLeaderAlive(state, nowNanos) ->
        Step.to(state, Contacts.remainingTime(state, follower, nowNanos));
      case Role.Follower _, Role.PreCandidate _, Role.Candidate _ ->
        state.writes().delayElection() ? Step.to(state, RoleChanges.electionTimer(state)) : RoleChanges.becomePreCandidate(state);
    };
  }

  /**
   * A server that lacks committed entries cannot win (§5.4.1). If it campaigned anyway, it would forget the snapshot that it
   * is receiving. So each short pause would start a transfer of gigabytes again.
   */
  private static boolean isReceivingWhatItLacks(RaftState state, Role.Follower follower) {
    return follower.incoming().filter(incoming -> incoming.nextOffset() > 0 && !incoming.installing()
        && incoming.lastIncludedIndex() > state.log().lastIndex()).isPresent();
  }

  /**
   * Whether this server is a voter in any membership that may be in force. A server campaigns even if an uncommitted C_new excludes it (thesis
   * §4.2.2). Otherwise the group could remain without a leader forever: 1. C_new reaches only servers that it makes learners, and the leader
   * crashes. 2. These servers have the longest logs, so no server without C_new can win a majority of C_old. 3. If they did not campaign either,
   * no server could be elected.
   *
   * <p>After a restart, a server does not know what is committed. It may have been a voter only in a membership in the middle of its log, so all
   * of them count.
   */
  private static boolean mayCampaign(RaftState state) {
    if (state.self().isWitness()) {
      return false;   // it has no commands to send
    }
    return state.log().membershipsFrom(state.commitIndex()).stream().anyMatch(membership -> membership.isVoter(state.self()));
  }

  /** A leader steps down if a majority no longer answers it (thesis §6.2). Otherwise its clients would wait in vain. */
  static Step onCheckQuorum(RaftState state, long nowNanos) {
    if (!(state.role() instanceof Role.Leader)) {
      return Step.to(state);
    }
    boolean heard = Contacts.isQuorumAlive(state, _ -> true, nowNanos);
    return heard
        ? Step.to(state, RoleChanges.checkQuorumTimer(state))
        : RoleChanges.becomeFollower(state, state.currentTerm(), Optional.empty());
  }

  // Pre-vote

  /**
   * If two servers ask for pre-votes at the same time, one of them goes first. Otherwise each would get the other's pre-vote, both would
   * campaign, and the vote could be split.
   *
   * <p>The paper warns that ranking candidates can delay elections (§5.2). Here it does no harm: no term has begun, the server that gives way
   * keeps its election timer running, and a server refuses lower-ranked ones only until it is refused itself or asks again.
   *
   * <p>A server with pending writes refuses. A pre-vote needs no disk, so it would overtake a vote that is being synced, and
   * the next term would drop that vote. It also refuses for a while after a slow vote. Otherwise the first voters and a rival
   * candidate would begin the next term before the last vote arrives. A hung disk blocks no election by this,
   * because it could not sync a vote either.
   */
  static Step onPreVote(RaftState state, RaftMessage.PreVote preVote, long nowNanos) {
    boolean outranked = outranks(preVote, state);
    boolean insists = !outranked && state.role() instanceof Role.PreCandidate asking && asking.insists();
    boolean granted = preVote.term() > state.currentTerm() && !Contacts.isLeaderAlive(state, nowNanos) && !insists
        && isUpToDate(state, preVote.lastLogTerm(), preVote.lastLogIndex()) && !state.isStalled()
        && !state.writes().delayElection();
    boolean givesWay = granted && outranked && state.role() instanceof Role.PreCandidate;
    RaftMessage answer = granted
        ? new RaftMessage.PreVoteGranted(preVote.term(), state.self())
        : new RaftMessage.PreVoteRefused(state.currentTerm(), state.self());
    return Step.to(givesWay ? RoleChanges.givingWay(state) : state, new Effect.Send(preVote.candidateId(), answer));
  }

  /** Whether the sender goes first: the more up-to-date log does, or the greater id if the logs are equal. */
  private static boolean outranks(RaftMessage.PreVote preVote, RaftState state) {
    boolean equalLogs = preVote.lastLogTerm() == state.log().lastTerm() && preVote.lastLogIndex() == state.log().lastIndex();
    return equalLogs
        ? preVote.candidateId().compareTo(state.self()) > 0
        : isUpToDate(state, preVote.lastLogTerm(), preVote.lastLogIndex());
  }

  static Step onPreVoteGranted(RaftState state, RaftMessage.PreVoteGranted granted) {
    if (!(state.role() instanceof Role.PreCandidate candidate) || granted.term() != state.currentTerm() + 1) {
      return Step.to(state);
    }
    Role.PreCandidate asking = candidate.withVoteOf(granted.voterId());
    return state.hasQuorum(voter -> asking.votesGranted().contains(voter))
        ? RoleChanges.becomeCandidate(state, false)
        : Step.to(state.withRole(asking));
  }

  /** This server may be unable to win, so it no longer refuses pre-votes to lower-ranked servers. */
  static Step onPreVoteRefused(RaftState state) {
    return state.role() instanceof Role.PreCandidate candidate
        ? Step.to(state.withRole(candidate.withoutInsisting()))
        : Step.to(state);
  }

  // Vote

  /**
   * Whether to ignore a RequestVote, including its term, because this server has recently heard from a leader (§6, thesis §4.2.3). Otherwise a
   * partitioned or removed server could depose a healthy leader. A request that the leader itself caused is never ignored.
   *
   * <p>This also holds for requests of the current term. Any message can raise this server's term above that of its leader, whose lease still
   * relies on this server.
   */
  static boolean isWithheld(RaftState state, RaftMessage.RequestVote request, long nowNanos) {
    return request.term() >= state.currentTerm() && !request.leadershipTransfer() && Contacts.isLeaderAlive(state, nowNanos);
  }

  static Step onRequestVote(RaftState state, RaftMessage.RequestVote request) {
    boolean free = state.votedFor().isEmpty() || state.votedFor().get().equals(request.candidateId());
    boolean granted = free && isUpToDate(state, request.lastLogTerm(), request.lastLogIndex());   // a candidate has already voted for itself
    return granted && !state.isStalled()
        ? RoleChanges.becomeFollower(state, state.currentTerm(), state.leaderId()).then(next -> grantVote(next, request.candidateId()))
        : Step.to(state,
            new Effect.Send(request.candidateId(), new RaftMessage.VoteRefused(state.currentTerm(), state.self())));
  }

  private static Step grantVote(RaftState state, PeerId candidateId) {
    Step voted = state.votedFor().isPresent() ? Step.to(state) : vote(state, candidateId);
    return voted
        .then(next -> RaftCore.promise(next, candidateId, new RaftMessage.VoteGranted(next.currentTerm(), next.self())))
        .and(RoleChanges.electionTimer(state));
  }

  private static Step vote(RaftState state, PeerId candidateId) {
    RaftState next = state.withTerm(state.currentTerm(), Optional.of(candidateId))
        .withWrites(state.writes().asked(state.log().lastIndex()));
    return Step.to(next, RaftCore.persist(next, List.of()));
  }

  /** Whether a log that ends there is at least as up-to-date as this one: the later last term wins, then the longer log (§5.4.1). */
  private static boolean isUpToDate(RaftState state, long lastLogTerm, long lastLogIndex) {
    EntryLog log = state.log();
    return lastLogTerm > log.lastTerm() || (lastLogTerm == log.lastTerm() && lastLogIndex >= log.lastIndex());
  }

  /**
   * Votes count until the term ends, even after the candidate's election timeout. Otherwise no candidate could win if answers take longer than
   * an election timeout.
   */
  static Step onVoteGranted(RaftState state, RaftMessage.VoteGranted granted, long nowNanos) {
    Optional<Role.Candidate> candidacy = candidacyOf(state.role()).map(earlier -> earlier.withVoteOf(granted.voterId()));
    if (candidacy.isEmpty()) {
      return Step.to(state);
    }
    Role.Candidate candidate = candidacy.get();
    return state.hasQuorum(voter -> candidate.votesGranted().contains(voter))
        ? RoleChanges.becomeLeader(state, nowNanos)
        : Step.to(state.withRole(withCandidacy(state.role(), candidate)));
  }

  /** The candidacy in this term that may still be won. */
  static Optional<Role.Candidate> candidacyOf(Role role) {
    return switch (role) {
      case Role.Candidate candidate -> Optional.of(candidate);
      case Role.PreCandidate asking -> asking.candidacy();
      case Role.Follower _, Role.Leader _ -> Optional.empty();
    };
  }

  private static Role withCandidacy(Role role, Role.Candidate candidacy) {
    return role instanceof Role.PreCandidate asking ? asking.withCandidacy(candidacy) : candidacy;
  }

  /** The leader asked this replica to take over. It campaigns at once, without a pre-vote (thesis §3.10). */
  static Step onTimeoutNow(RaftState state) {
    return state.role() instanceof Role.Follower follower && !follower.installing() && !state.isStalled()
        && state.membership().isVoter(state.self()) ? RoleChanges.becomeCandidate(state, true) : Step.to(state);
  }
}
