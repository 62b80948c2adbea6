package io.flotilla.raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * How a leader handles proposals and its followers' answers (§5.3, §5.4.2): append, send, count, commit.
 *
 * <p>A heartbeat refers to the last entry that is known to match, so a follower rejects one only if it has lost its log.
 * The leader resends an append that is not acknowledged within the minimum election timeout. For a large append, it adds
 * twice the transfer time. A leader with slow syncs allows its followers the same latency.
 *
 * <p>A lagging follower gets a snapshot if the journal does not reach back far enough, or if it has not acknowledged any
 * entry yet. Each chunk is sent after the previous one is stored. An interrupted transfer resumes if the leader and the
 * snapshot are unchanged. The leader keeps a snapshot's files until the follower has them, or has been unreachable for a
 * minute.
 */
final class Replication {
  /** The most unanswered messages with entries from the journal for one follower. These messages are large. */
  private static final int MAX_STORED_IN_FLIGHT = 4;

  private Replication() {}

  // Proposals

  static Step onPropose(RaftState state, Input.Propose propose, long nowNanos) {
    if (!(state.role() instanceof Role.Leader leader)) {
      return Step.to(state, new Effect.Refused(propose.proposals(), state.leaderId()));
    }
    if (leader.transfer().isPresent()) {   // thesis §3.10: the successor must be able to catch up
      return Step.to(state, new Effect.Refused(propose.proposals(), Optional.empty()));
    }
    GroupTime time = state.time().advancedTo(nowNanos);
    long firstIndex = state.log().lastIndex() + 1;
    List<LogEntry> entries = new ArrayList<>(propose.proposals().size());
    for (Input.Proposal proposal : propose.proposals()) {
      entries.add(new LogEntry.Command(firstIndex + entries.size(), state.currentTerm(), time.millis(), proposal.payload()));
    }
    return Step.to(state.withTime(time), new Effect.Accepted(propose.proposals(), firstIndex, state.currentTerm()))
        .then(next -> append(FollowerCommit.withAccepted(next, propose.proposals(), firstIndex), entries, nowNanos));
  }

  /** Appends to the leader's log. The leader writes to its disk and sends to its followers at the same time (thesis §10.2.1). */
  static Step append(RaftState state, List<LogEntry> entries, long nowNanos) {
    EntryLog log = state.log().append(entries);
    RaftState next = state.withLog(log).withWrites(state.writes().asked(log.lastIndex()));
    // `state` is from before this write, so the write does not delay its own entries (decision 0064).
    return Step.to(next, RaftCore.persist(next, entries))
        .then(appended -> sendToEach(appended, progress -> isDue(progress, state.writes()), nowNanos));
  }

  /** A write of this server is durable. If it leads, it commits, and sends the entries that arrived during the write. */
  static Step onPersisted(RaftState state, long nowNanos) {
    return maybeCommit(state, nowNanos).then(next ->
        next.role() instanceof Role.Leader ? sendToEach(next, _ -> true, nowNanos) : Step.to(next));
  }

  // Sending

  /**
   * Whether a follower gets the next append at once. While the leader writes to its disk, a follower with unanswered appends gets nothing new.
   * When the write is done, it gets everything that has arrived meanwhile in one message (thesis §10.2.2).
   */
  private static boolean isDue(Progress progress, Writes writes) {
    return writes.pending().isEmpty() || !progress.hasAppendsUnderWay();
  }

  private static Step sendToEach(RaftState state, Predicate<Progress> due, long nowNanos) {
    Step step = Step.to(state);
    for (Map.Entry<PeerId, Progress> follower : leader(state).followers().entrySet()) {
      if (due.test(follower.getValue())) {
        step = step.then(next -> sendTo(next, follower.getKey(), nowNanos));
      }
    }
    return step;
  }

  /** Sends everything that the follower may get now. */
  static Step sendTo(RaftState state, PeerId peer, long nowNanos) {
    Progress progress = leader(state).followers().get(peer);
    boolean compacted = progress.nextIndex() <= state.log().baseIndex();
    return switch (progress.mode()) {
      case Progress.Mode.Snapshotting _ -> Step.to(state);
      case Progress.Mode.Probing(var awaitingAnswer) when awaitingAnswer -> Step.to(state);
      case Progress.Mode.Probing _ when compacted -> sendFromDisk(state, peer, progress, nowNanos);
      case Progress.Mode.Probing _ -> sendAppend(state, peer, progress, nowNanos);
      case Progress.Mode.Replicating _, Progress.Mode.ReadingJournal _ when !progress.pace().hasRoom(state.settings()) -> Step.to(state);
      case Progress.Mode.Replicating _ when compacted -> sendFromDisk(state, peer, progress, nowNanos);
      case Progress.Mode.ReadingJournal(var inFlight, var reading) -> readOn(state, peer, progress, inFlight, reading, nowNanos);
      case Progress.Mode.Replicating(var inFlight) ->
        inFlight.size() < state.settings().maxInFlightAppends() && progress.nextIndex() <= Witnesses.lastIndexFor(state, peer)
            ? sendAppend(state, peer, progress, nowNanos).then(next -> sendTo(next, peer, nowNanos))
            : Step.to(state);
    };
  }

  private static Step sendAppend(RaftState state, PeerId peer, Progress progress, long nowNanos) {
    long unsent = Witnesses.lastIndexFor(state, peer) - progress.nextIndex() + 1;
    List<LogEntry> entries = state.log().batch(progress.nextIndex(), Math.clamp(unsent, 0, state.settings().maxAppendEntries()),
        Math.min(state.settings().maxAppendBytes(), progress.pace().appendBytes(state.settings())));
    long prevLogIndex = progress.nextIndex() - 1;
    Progress sent = progress.sent(prevLogIndex + entries.size(), nowNanos);
    Progress paced = entries.isEmpty() ? sent
        : sent.withPace(sent.pace().sent(entries.getLast().index(), LogEntry.sizeOf(entries), nowNanos));
    return Step.to(withFollower(state, peer, paced), appendEntries(state, peer, prevLogIndex, entries));
  }

  private static Effect.Send appendEntries(RaftState state, PeerId peer, long prevLogIndex, List<LogEntry> entries) {
    return new Effect.Send(peer,
        new RaftMessage.AppendEntries(state.currentTerm(), state.self(), prevLogIndex, state.log().termAt(prevLogIndex),
            entries, state.commitIndex(), leader(state).reads().round(), state.time().millis()));
  }

  /**
   * Sends entries from the journal, because the log in memory does not reach back to the follower. If the journal does not either, sends the
   * snapshot.
   */
  private static Step sendFromDisk(RaftState state, PeerId peer, Progress progress, long nowNanos) {
    long prevLogIndex = progress.nextIndex() - 1;
    if (prevLogIndex < state.storedIndex()) {
      return sendChunk(state, peer, progress, state.snapshotIndex(), 0, nowNanos);
    }
    boolean probing = progress.mode() instanceof Progress.Mode.Probing;
    return Step.to(withFollower(state, peer, probing ? progress.sent(prevLogIndex, nowNanos) : progress.reading(nowNanos)),
        new Effect.SendStoredEntries(peer, state.currentTerm(), prevLogIndex, state.commitIndex(), leader(state).reads().round(),
            state.time().millis(), progress.pace().appendBytes(state.settings())));
  }

  /**
   * Continues to send from the journal until the log in memory reaches back to the follower. Ordinary appends resume once everything from the
   * journal is answered. Otherwise they could overtake it.
   */
  private static Step readOn(RaftState state, PeerId peer, Progress progress, List<Long> inFlight, boolean reading, long nowNanos) {
    if (reading) {
      return Step.to(state);
    }
    if (progress.nextIndex() <= state.log().baseIndex()) {
      return inFlight.size() < MAX_STORED_IN_FLIGHT ? sendFromDisk(state, peer, progress, nowNanos) : Step.to(state);
    }
    return inFlight.isEmpty() ? sendTo(withFollower(state, peer, progress.replicating()), peer, nowNanos) : Step.to(state);
  }

  static Step onStoredEntriesSent(RaftState state, Input.StoredEntriesSent sent, long nowNanos) {
    return progress(state, sent.to())
        .filter(progress -> sent.term() == state.currentTerm() && progress.nextIndex() == sent.prevLogIndex() + 1
            && progress.mode() instanceof Progress.Mode.ReadingJournal(_, var reading) && reading)
        .map(progress -> sendTo(withFollower(state, sent.to(), progress.sent(sent.lastIndex(), nowNanos)), sent.to(), nowNanos))
        .orElse(Step.to(state));
  }

  private static Step sendChunk(RaftState state, PeerId peer, Progress progress, long lastIncludedIndex, long offset,
      long nowNanos) {
    return Step.to(withFollower(state, peer, progress.sentChunk(lastIncludedIndex, offset, nowNanos)),
        new Effect.SendSnapshotChunk(peer, state.currentTerm(), state.time().millis(), lastIncludedIndex, offset,
            progress.pace().chunkBytes(state.settings())));
  }

  /** The size of a message from the disk is known only once it has been read. */
  static Step onBytesSent(RaftState state, Input.BytesSent sent, long nowNanos) {
    return Step.to(progress(state, sent.to())
        .filter(progress -> sent.term() == state.currentTerm() && sent.lastIndex() > progress.matchIndex())
        .map(progress -> withFollower(state, sent.to(), progress.withPace(progress.pace().sent(sent.lastIndex(), sent.bytes(), nowNanos))))
        .orElse(state));
  }

  // Heartbeats

  static Effect.SetTimer heartbeatTimer(RaftState state) {
    Duration interval = state.settings().heartbeatInterval();
    return new Effect.SetTimer(Timer.HEARTBEAT, interval, interval);
  }

  static Step onHeartbeatTimeout(RaftState state, long nowNanos) {
    if (!(state.role() instanceof Role.Leader)) {
      return Step.to(state);
    }
    RaftState now = state.withTime(state.time().advancedTo(nowNanos)).withCatchUpMark(state.commitIndex(), nowNanos);
    return resendWhatWasLost(now, nowNanos).then(next -> Reads.renewRound(next, nowNanos))
        .then(Replication::sendHeartbeats).and(heartbeatTimer(state));
  }

  static Step sendHeartbeats(RaftState state) {
    return sendHeartbeats(state, leader(state).followers().keySet());
  }

  /**
   * Sends an empty append to each of these followers. It starts where the logs are known to match, so it is refused only by a follower that has
   * lost its log, even if messages are reordered.
   */
  static Step sendHeartbeats(RaftState state, Collection<PeerId> receivers) {
    List<Effect> sends = new ArrayList<>();
    for (PeerId peer : receivers) {
      Progress progress = leader(state).followers().get(peer);
      boolean known = state.log().covers(progress.matchIndex());
      long round = leader(state).reads().round();
      sends.add(new Effect.Send(peer,
          new RaftMessage.AppendEntries(state.currentTerm(), state.self(), known ? progress.matchIndex() : 0,
              known ? state.log().termAt(progress.matchIndex()) : 0, List.of(), state.commitIndex(), round,
              state.time().millis())));
    }
    return new Step(state, sends);
  }

  private static Step resendWhatWasLost(RaftState state, long nowNanos) {
    Step step = Step.to(state);
    for (Map.Entry<PeerId, Progress> follower : leader(state).followers().entrySet()) {
      step = step.then(next -> resend(next, follower.getKey(), follower.getValue(), nowNanos));
    }
    return step;
  }

  private static Step resend(RaftState state, PeerId peer, Progress before, long nowNanos) {
    long overdueNanos = nowNanos - before.lastAdvancedNanos() - before.pace().extraNanos() - state.observed().diskDelayNanos();
    Pace pace = Stalls.explainsSilence(state, peer, before) ? before.pace().withoutFlights() : before.pace().timedOut();
    Progress progress = before.withPace(pace); // used only if something is sent again
    boolean silent = overdueNanos >= state.settings().electionTimeoutMin().toNanos();
    boolean heardSince = progress.lastHeardNanos() > progress.lastAdvancedNanos();   // a follower that does not answer gets only heartbeats
    boolean longSilent = overdueNanos >= state.settings().electionTimeoutMax().toNanos();
    return switch (progress.mode()) {
      case Progress.Mode.Probing(var awaitingAnswer) when !awaitingAnswer || (silent && heardSince) ->
        sendTo(withFollower(state, peer, progress.probing(progress.nextIndex())), peer, nowNanos);
      case Progress.Mode.Replicating(var inFlight) when silent && !(inFlight.isEmpty() && before.pace().flights().isEmpty()) ->
        sendTo(withFollower(state, peer, progress.probing(progress.matchIndex() + 1)), peer, nowNanos);
      case Progress.Mode.ReadingJournal _ when longSilent && heardSince ->   // large messages take longer
        sendTo(withFollower(state, peer, progress.probing(progress.matchIndex() + 1)), peer, nowNanos);
      case Progress.Mode.Snapshotting snapshot when silent && heardSince -> isWorthFinishing(state, snapshot)
          ? sendChunk(state, peer, progress, snapshot.lastIncludedIndex(), snapshot.nextOffset(), nowNanos)
          : sendChunk(state, peer, progress, state.snapshotIndex(), 0, nowNanos);
      case Progress.Mode.Probing _, Progress.Mode.Replicating _, Progress.Mode.ReadingJournal _, Progress.Mode.Snapshotting _ ->
        Step.to(state);
    };
  }

  /**
   * A transfer that has begun keeps its snapshot, as long as the journal has the entries after it. Otherwise each lost chunk would
   * start it again with a newer snapshot, and a long one would never end.
   */
  private static boolean isWorthFinishing(RaftState state, Progress.Mode.Snapshotting snapshot) {
    return snapshot.lastIncludedIndex() == state.snapshotIndex()
        || (snapshot.nextOffset() > 0 && snapshot.lastIncludedIndex() >= state.storedIndex());
  }

  /** Continues with the latest snapshot. If that is the missing one, the heartbeats repeat the request. */
  static Step onSnapshotGone(RaftState state, Input.SnapshotGone gone, long nowNanos) {
    return progress(state, gone.to())
        .filter(progress -> gone.lastIncludedIndex() != state.snapshotIndex()
            && progress.mode() instanceof Progress.Mode.Snapshotting(var index, _) && index == gone.lastIncludedIndex())
        .map(progress -> sendChunk(state, gone.to(), progress, state.snapshotIndex(), 0, nowNanos))
        .orElse(Step.to(state));
  }

  // Answers

  static Step onAppendAccepted(RaftState state, RaftMessage.AppendAccepted accepted, long nowNanos) {
    Optional<Progress> known = progress(state, accepted.followerId());
    if (known.isEmpty()) {
      return Step.to(state);
    }
    Pace pace = known.get().pace().answered(accepted.matchIndex(), nowNanos, state.observed().diskDelayNanos(), state.settings());
    Progress progress = outOfSnapshot(state.log(),
        known.get().withPace(pace).heard(accepted.round(), nowNanos).matched(accepted.matchIndex(), nowNanos));
    Progress trusted = LostLogs.afterAnswer(state, known.get(), progress);
    return Step.to(withFollower(Stalls.withAnswer(state, accepted, nowNanos), accepted.followerId(), trusted))
        .then(next -> Reads.maybeConfirm(next, nowNanos))
        .then(next -> maybeCommit(next, nowNanos))
        .then(next -> sendIfDue(next, accepted.followerId(), nowNanos))
        .then(next -> Transfers.maybeTell(next, accepted.followerId()));
  }

  /**
   * Ends the snapshot transfer if the log in memory reaches back to the follower, for example after it installed an older snapshot. Otherwise a
   * slow follower would never catch up if new snapshots came faster than it can install them.
   */
  private static Progress outOfSnapshot(EntryLog log, Progress progress) {
    return progress.mode() instanceof Progress.Mode.Snapshotting && progress.matchIndex() > 0
        && progress.nextIndex() > log.baseIndex() ? progress.probing(progress.nextIndex()) : progress;
  }

  static Step onAppendRefused(RaftState state, RaftMessage.AppendRefused refused, long nowNanos) {
    Optional<Progress> known = progress(state, refused.followerId());
    if (known.isEmpty()) {
      return Step.to(state);
    }
    Progress heard = known.get().heard(refused.round(), nowNanos);
    if (LostLogs.isProvenBy(refused, heard)) {
      return Reads.maybeConfirm(withFollower(state, refused.followerId(), heard), nowNanos)
          .then(next -> LostLogs.onProof(next, refused.followerId(), nowNanos));
    }
    boolean current = refused.prevLogIndex() > heard.matchIndex() && switch (heard.mode()) {
      case Progress.Mode.Probing _ -> refused.prevLogIndex() == heard.nextIndex() - 1;   // otherwise this answers an older probe
      case Progress.Mode.Replicating _, Progress.Mode.ReadingJournal _ -> true;
      case Progress.Mode.Snapshotting _ -> false;
    };
    Progress progress = current ? heard.probing(nextIndexAfter(state.log(), refused)) : heard;
    return Step.to(withFollower(state, refused.followerId(), progress))
        .then(next -> Reads.maybeConfirm(next, nowNanos))
        .then(next -> current ? sendIfDue(next, refused.followerId(), nowNanos) : Step.to(next));
  }

  /**
   * Skips the conflicting term at once. The next entry to send follows the leader's own last entry of that term. If the leader has none, it is
   * the follower's first entry of that term (§5.3).
   */
  private static long nextIndexAfter(EntryLog log, RaftMessage.AppendRefused refused) {
    if (refused.conflictTerm() == 0) {
      return Math.min(refused.conflictFirstIndex(), refused.prevLogIndex());
    }
    long index = Math.min(refused.prevLogIndex() - 1, log.lastIndex());
    while (index > log.baseIndex() && index >= refused.conflictFirstIndex()
        && log.termAt(index) > refused.conflictTerm()) {
      index--;
    }
    boolean sameTerm = log.covers(index) && log.termAt(index) == refused.conflictTerm();
    return sameTerm ? index + 1 : refused.conflictFirstIndex();
  }

  static Step onSnapshotChunkAccepted(RaftState state, RaftMessage.SnapshotChunkAccepted accepted, long nowNanos) {
    Optional<Progress> known = progress(state, accepted.followerId());
    if (known.isEmpty()) {
      return Step.to(state);
    }
    Progress progress = known.get().heard(0, nowNanos);
    boolean next = progress.mode() instanceof Progress.Mode.Snapshotting snapshot
        && snapshot.lastIncludedIndex() == accepted.lastIncludedIndex()
        && snapshot.nextOffset() != accepted.nextOffset();   // otherwise the answer is repeated, and that chunk is already sent
    Progress paced = progress.withPace(progress.pace().answered(accepted.lastIncludedIndex(), nowNanos, 0, state.settings()));
    return next
        ? sendChunk(state, accepted.followerId(), paced, accepted.lastIncludedIndex(), accepted.nextOffset(), nowNanos)
        : Step.to(withFollower(state, accepted.followerId(), progress));
  }

  // Commitment

  /** Commits what a quorum has on disk if it is of this term. Older entries are committed with it (§5.4.2, Figure 8). */
  static Step maybeCommit(RaftState state, long nowNanos) {
    if (!(state.role() instanceof Role.Leader leader)) {
      return Step.to(state);
    }
    long index = Quorum.reached(state.membership(), state.lostNodes(), peer -> peer.equals(state.self())
        ? state.writes().durableIndex()
        : leader.followers().get(peer).heldIndex());
    if (index <= state.commitIndex() || state.log().termAt(index) != state.currentTerm()) {
      return MembershipChanges.advance(state, nowNanos);
    }
    List<LogEntry> entries = state.log().entries(state.commitIndex() + 1, index);
    return CommitNotices.send(state.withCommitIndex(index), nowNanos).and(new Effect.ApplyCommitted(entries))
        .then(Reads::onCommitted)
        .then(next -> Reads.maybeBeginRound(next, nowNanos))
        .then(next -> MembershipChanges.advance(next, nowNanos));
  }

  // Followers

  /** Makes the members of {@code membership} the followers. The leader must first find out how much of the log new ones have. */
  static RaftState withFollowersOf(RaftState state, Membership membership, long nowNanos) {
    SortedMap<PeerId, Progress> followers = new TreeMap<>();
    for (PeerId peer : membership.members()) {
      if (!peer.equals(state.self())) {
        followers.put(peer, leader(state).followers().getOrDefault(peer,
            Progress.unknown(state.log().lastIndex() + 1, nowNanos)));
      }
    }
    return state.withRole(leader(state).withFollowers(followers));
  }

  static Step sendIfDue(RaftState state, PeerId peer, long nowNanos) {
    return progress(state, peer).filter(progress -> isDue(progress, state.writes())).isPresent()
        ? sendTo(state, peer, nowNanos) : Step.to(state);
  }

  static RaftState withFollower(RaftState state, PeerId peer, Progress progress) {
    return state.withRole(leader(state).withFollower(peer, progress));
  }

  /** What the leader knows about a peer. Empty if this replica is not the leader, or if the peer is not a member. */
  static Optional<Progress> progress(RaftState state, PeerId peer) {
    return state.role() instanceof Role.Leader leader ? Optional.ofNullable(leader.followers().get(peer)) : Optional.empty();
  }

  static Role.Leader leader(RaftState state) {
    return (Role.Leader) state.role();
  }
}
