package io.flotilla.raft;

import static io.flotilla.raft.Checks.check;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The Raft algorithm as a function: a state and an input give the next state and the effects. It follows the extended paper by Ongaro and
 * Ousterhout, and Ongaro's thesis for PreVote, CheckQuorum, leadership transfer and leases. It reads no clock: {@code nowNanos} is the time of
 * any monotonic clock.
 *
 * <p>This class passes each input to its handler, compares terms first, and checks the invariants of a step. The handlers are in
 * {@link Elections}, {@link Following}, {@link Replication}, {@link Reads}, {@link FollowerReads}, {@link CommitNotices},
 * {@link FollowerCommit}, {@link MembershipChanges}, {@link Transfers}, {@link Resting} and {@link Stalls}.
 */
public final class RaftCore {
  private RaftCore() {}

  /** Handles one input. Pure: equal arguments give an equal step. */
  public static Step step(RaftState state, Input input, long nowNanos) {
    Step handled = switch (input) {
      case Input.Started _ -> onStarted(state, nowNanos);
      case Input.Propose propose -> Replication.onPropose(state, propose, nowNanos);
      case Input.Read read -> Reads.onRead(state, read, nowNanos);
      case Input.CommitsAwaited _ -> CommitNotices.onCommitsAwaited(state, nowNanos);
      case Input.Received(var message) -> onMessage(state, message, nowNanos);
      case Input.TimerFired(var timer) -> onTimer(state, timer, nowNanos);
      case Input.Observed(var observations) -> Stalls.onObserved(state, observations);
      case Input.Woken _ -> Step.to(state);
      case Input.PersistedUpTo(var writeNumber) -> onPersisted(state, writeNumber, nowNanos);
      case Input.AppliedUpTo applied -> LogCache.onApplied(state, applied, nowNanos);
      case Input.SnapshotSaved saved -> onSnapshotSaved(state, saved);
      case Input.StoredEntriesSent sent -> Replication.onStoredEntriesSent(state, sent, nowNanos);
      case Input.BytesSent sent -> Replication.onBytesSent(state, sent, nowNanos);
      case Input.SnapshotGone gone -> Replication.onSnapshotGone(state, gone, nowNanos);
      case Input.SnapshotChunkStored stored -> Following.onSnapshotChunkStored(state, stored);
      case Input.SnapshotInstalled installed -> Following.onSnapshotInstalled(state, installed);
      case Input.ChangeMembership change -> MembershipChanges.onChangeMembership(state, change, nowNanos);
      case Input.TransferLeadership transfer -> Transfers.onTransferLeadership(state, transfer, nowNanos);
      case Input.DeclareLost(var nodes) -> Replication.maybeCommit(state.withLostNodes(nodes), nowNanos);
    };
    Step reviewed = Resting.review(state, input, Witnesses.review(maybeForgetLost(handled), input, nowNanos));
    Step step = FollowerReads.review(state, reviewed, nowNanos);
    checkLaws(state, step.next());
    return withRoleChange(state, input, step);
  }

  /** Starts the election timer, or campaigns if this server is certainly the only voter. */
  private static Step onStarted(RaftState restored, long nowNanos) {
    Role.Follower follower =
        new Role.Follower(Optional.empty(), Optional.of(nowNanos), Optional.empty(), Optional.empty());
    return RoleChanges.isCertainlyAlone(restored)
        ? RoleChanges.becomeCandidate(restored.withRole(follower), false)
        : Step.to(restored.withRole(follower), RoleChanges.electionTimer(restored));
  }

  /** Ends a declaration once the lost nodes have left the group. Otherwise it would still hold when they return as new voters. */
  private static Step maybeForgetLost(Step step) {
    RaftState state = step.next();
    if (state.lostNodes().isEmpty()) {
      return step;
    }
    boolean isNeeded = state.log().membershipsFrom(state.commitIndex()).stream()
        .flatMap(membership -> membership.members().stream().filter(membership::isVoter))
        .anyMatch(voter -> state.lostNodes().contains(voter.node()));
    return isNeeded ? step : new Step(state.withLostNodes(Set.of()), step.effects());
  }

  private static void checkLaws(RaftState before, RaftState after) {
    check(after.currentTerm() >= before.currentTerm(), "currentTerm never falls: %d, %d", before.currentTerm(),
        after.currentTerm());
    check(after.commitIndex() >= before.commitIndex(), "commitIndex never falls: %d, %d", before.commitIndex(),
        after.commitIndex());
    check(after.lastApplied() >= before.lastApplied(), "lastApplied never falls: %d, %d", before.lastApplied(),
        after.lastApplied());
    check(
        after.currentTerm() > before.currentTerm() || before.votedFor().isEmpty()
            || before.votedFor().equals(after.votedFor()),
        "one vote in term %d: %s, %s", before.currentTerm(), before.votedFor(), after.votedFor());
    check(
        !(before.role() instanceof Role.Leader && after.role() instanceof Role.Leader)
            || after.log().lastIndex() >= before.log().lastIndex(),
        "a leader only appends (§5.3): %d, %d", before.log().lastIndex(), after.log().lastIndex());
  }

  private static Step withRoleChange(RaftState before, Input input, Step step) {
    RaftState after = step.next();
    boolean changed = before.role().getClass() != after.role().getClass()
        || before.currentTerm() != after.currentTerm() || !before.leaderId().equals(after.leaderId());
    if (!changed) {
      return step;
    }
    RoleReason reason = RoleReason.of(before, input, after);
    return step.then(next -> Step.to(next.withLiveness(next.liveness().inNewRole(reason)),
        new Effect.RoleChanged(after.role(), after.currentTerm(), after.leaderId(), reason)));
  }

  /**
   * Compares the terms first. If the message has a higher term, this server becomes a follower. If it has a lower one, the answer carries the
   * current term (§5.1).
   */
  private static Step onMessage(RaftState state, RaftMessage message, long nowNanos) {
    return switch (message) {
      case RaftMessage.PreVote preVote -> Elections.onPreVote(state, preVote, nowNanos);
      case RaftMessage.PreVoteGranted granted -> Elections.onPreVoteGranted(state, granted);
      case RaftMessage.RequestVote request when Elections.isWithheld(state, request, nowNanos) -> Step.to(state);
      case RaftMessage stale when stale.term() < state.currentTerm() -> onStale(state, stale);
      case RaftMessage newer when newer.term() > state.currentTerm() ->
        RoleChanges.becomeFollower(state, newer.term(), Optional.empty())
            .then(settled -> onCurrentTerm(settled, newer, nowNanos)).withOneWrite();
      case RaftMessage current -> onCurrentTerm(state, current, nowNanos);
    };
  }

  /**
   * Informs a leader or candidate of an earlier term about the current term. Other stale messages are ignored. The answer confirms no round:
   * when it arrives, its receiver may lead the current term, in which it counts rounds from 1 again.
   */
  private static Step onStale(RaftState state, RaftMessage stale) {
    return switch (stale) {
      case RaftMessage.AppendEntries append -> Step.to(state, new Effect.Send(append.leaderId(),
          new RaftMessage.AppendRefused(state.currentTerm(), state.self(), append.prevLogIndex(), 0, 1, RaftMessage.NO_ROUND)));
      case RaftMessage.InstallSnapshot chunk -> Step.to(state, new Effect.Send(chunk.leaderId(),
          new RaftMessage.SnapshotChunkAccepted(state.currentTerm(), state.self(), chunk.lastIncludedIndex(), chunk.offset())));
      case RaftMessage.RequestVote request -> Step.to(state, new Effect.Send(request.candidateId(),
          new RaftMessage.VoteRefused(state.currentTerm(), state.self())));
      case RaftMessage.AppendAccepted _, RaftMessage.AppendRefused _, RaftMessage.SnapshotChunkAccepted _, RaftMessage.TimeoutNow _,
          RaftMessage.VoteGranted _, RaftMessage.VoteRefused _, RaftMessage.PreVote _, RaftMessage.PreVoteGranted _,
          RaftMessage.PreVoteRefused _, RaftMessage.ForReads _, RaftMessage.Offer _ -> Step.to(state);
    };
  }

  private static Step onCurrentTerm(RaftState state, RaftMessage message, long nowNanos) {
    return switch (message) {
      case RaftMessage.RequestVote request -> Elections.onRequestVote(state, request);
      case RaftMessage.VoteGranted granted -> Elections.onVoteGranted(state, granted, nowNanos);
      case RaftMessage.AppendEntries append -> Following.onAppendEntries(state, append, nowNanos);
      case RaftMessage.AppendAccepted accepted -> Replication.onAppendAccepted(state, accepted, nowNanos);
      case RaftMessage.AppendRefused refused -> Replication.onAppendRefused(state, refused, nowNanos);
      case RaftMessage.InstallSnapshot chunk -> Following.onInstallSnapshot(state, chunk, nowNanos);
      case RaftMessage.SnapshotChunkAccepted accepted ->
        Replication.onSnapshotChunkAccepted(state, accepted, nowNanos);
      case RaftMessage.TimeoutNow _ -> Elections.onTimeoutNow(state);
      case RaftMessage.AskReadIndex ask -> Reads.onAskReadIndex(state, ask, nowNanos);
      case RaftMessage.ReadIndex answer -> FollowerReads.onReadIndex(state, answer);
      case RaftMessage.AskCommitNotices ask -> CommitNotices.onAsk(state, ask, nowNanos);
      case RaftMessage.CommitNotice notice -> Following.onCommitted(state, notice.commitIndex());
      case RaftMessage.Offer offer -> FollowerCommit.onOffer(state, offer.durableIndex());
      case RaftMessage.VoteRefused _ -> Step.to(state);
      case RaftMessage.PreVoteRefused _ -> Elections.onPreVoteRefused(state);
      case RaftMessage.PreVote _, RaftMessage.PreVoteGranted _ ->
        throw new IllegalStateException("a pre-vote does not carry the sender's term: " + message);
    };
  }

  private static Step onTimer(RaftState state, Timer timer, long nowNanos) {
    return switch (timer) {
      case ELECTION -> Elections.onElectionTimeout(state, nowNanos);
      case HEARTBEAT -> Resting.onHeartbeatTimeout(state, nowNanos).then(next -> Stalls.maybeLeave(next, nowNanos));
      case CHECK_QUORUM -> Elections.onCheckQuorum(state, nowNanos);
      case TRANSFER -> Transfers.onTimeout(state, nowNanos);
    };
  }

  /** Sends the votes and acknowledgements that are durable now. Those that this server addressed to itself are handled at once. */
  private static Step onPersisted(RaftState state, long writeNumber, long nowNanos) {
    Writes before = state.writes();
    Step step = Step.to(state.withWrites(before.persistedUpTo(writeNumber)));
    for (Effect.Send promise : before.promisesUpTo(writeNumber)) {
      step = promise.to().equals(state.self())
          ? step.then(next -> onMessage(next, promise.message(), nowNanos))
          : step.and(promise);
    }
    return step.then(next -> Replication.onPersisted(next, nowNanos))
        .then(next -> FollowerCommit.onPersisted(next, nowNanos));
  }

  private static Step onSnapshotSaved(RaftState state, Input.SnapshotSaved saved) {
    return Step.to(saved.lastIncludedIndex() <= state.snapshotIndex() ? state
        : state.withSnapshot(saved.lastIncludedIndex(), saved.storedIndex(), state.log()));
  }

  /** Requests that the term, the vote and {@code entries} are made durable. */
  static Effect.Persist persist(RaftState state, List<LogEntry> entries) {
    return new Effect.Persist(state.writes().lastWriteNumber(), state.currentTerm(), state.votedFor(), state.lastApplied(), entries);
  }

  /** Sends the message once everything written so far is durable, or at once if it already is. */
  static Step promise(RaftState state, PeerId to, RaftMessage message) {
    Effect.Send send = new Effect.Send(to, message);
    return state.writes().pending().isEmpty()
        ? Step.to(state, send)
        : Step.to(state.withWrites(state.writes().promising(send)));
  }
}
