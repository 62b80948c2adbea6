package io.flotilla.raft;

import static io.flotilla.raft.Checks.check;

import java.util.List;
import java.util.Optional;

/** How a follower handles the leader's appends and snapshots (Figures 2 and 13, "receiver implementation"). */
final class Following {
  private Following() {}

  // AppendEntries

  static Step onAppendEntries(RaftState state, RaftMessage.AppendEntries append, long nowNanos) {
    Optional<Effect.LogContradicted> contradiction = Contradictions.in(state, append);
    if (contradiction.isPresent()) {
      return Step.to(state, contradiction.get());
    }
    return hearLeader(state, append.leaderId(), append.timeMillis(), append.leaderCommit(), nowNanos).then(next -> {
      if (next.isStalled()) {
        return onAppendWhileStalled(next, append);
      }
      if (isInstalling(next)) {
        return answer(next, append, 0);   // confirms the leader, but no entry: the log is about to be replaced
      }
      EntryLog log = next.log();
      boolean matches = append.prevLogIndex() < log.baseIndex()   // committed, so the leader has the same (§5.4)
          || log.matches(append.prevLogIndex(), append.prevLogTerm());
      return matches ? accept(next, append) : refuse(next, append);
    });
  }

  /**
   * Takes no entries, because they would only fill the heap. It confirms the leader, so that a group whose disks all hang keeps
   * its leader. Linearizable reads go on too, unless the leader has offered an entry that no follower has synced. Once the group
   * commits without this follower, it is silent. Otherwise the leader would keep its whole log.
   */
  private static Step onAppendWhileStalled(RaftState state, RaftMessage.AppendEntries append) {
    return append.leaderCommit() > state.log().lastIndex() ? Step.to(state) : answer(state, append, 0);
  }

  /** Follows the leader of this term and adopts its time. */
  private static Step hearLeader(RaftState state, PeerId leaderId, long timeMillis, long leaderCommit, long nowNanos) {
    check(!(state.role() instanceof Role.Leader), "one leader in term %d: %s, %s (Election Safety)",
        state.currentTerm(), state.self(), leaderId);
    Step followed = state.role() instanceof Role.Follower
        ? Step.to(state)
        : RoleChanges.becomeFollower(state, state.currentTerm(), Optional.of(leaderId));
    return followed.then(next -> {
      Role.Follower follower = (Role.Follower) next.role();
      RaftState heard = next.withRole(follower.heard(leaderId, nowNanos)).withTime(timeOf(state, leaderId, timeMillis, nowNanos));
      return Step.to(heard.withCatchUpMark(leaderCommit, nowNanos))
          .then(s -> follower.handingOver().map(transfer -> Transfers.succeeded(s, transfer, leaderId)).orElse(Step.to(s)));
    });
  }

  /**
   * A new leader's time replaces the known time, even if an earlier leader sent a later one. Otherwise a lease could end early: 1. n1 sends time
   * 100 only to n3, and fails. 2. n2 continues from 50 and grants a lease until 60. 3. n3 leads, continues from 100 and ends the lease.
   *
   * <p>If the same leader seems to go back in time, its message is only late.
   */
  private static GroupTime timeOf(RaftState state, PeerId leaderId, long timeMillis, long nowNanos) {
    boolean sameLeader = state.leaderId().equals(Optional.of(leaderId));
    return new GroupTime(sameLeader ? Math.max(state.time().millis(), timeMillis) : timeMillis, nowNanos);
  }

  /**
   * Appends the entries that are not in the log yet. Existing entries stay unless they conflict (§5.3). Otherwise a late, shorter message would
   * remove entries that a later message brought.
   */
  private static Step accept(RaftState state, RaftMessage.AppendEntries append) {
    long provenIndex = append.prevLogIndex() + append.entries().size();
    List<LogEntry> news = withoutKnown(state.log(), append.entries());
    Step appended = news.isEmpty() ? Step.to(state) : append(state, news);
    long leaderCommit = Math.max(append.leaderCommit(), state.localReads().noticedIndex());
    return appended.then(next -> commit(next, Math.min(leaderCommit, provenIndex)))
        .then(next -> FollowerCommit.onLeaderCommit(next, append.leaderCommit()))
        .then(next -> acknowledge(next, append, provenIndex));
  }

  private static List<LogEntry> withoutKnown(EntryLog log, List<LogEntry> entries) {
    int known = 0;
    while (known < entries.size() && isKnown(log, entries.get(known))) {
      known++;
    }
    return known == 0 ? entries : List.copyOf(entries.subList(known, entries.size()));
  }

  private static boolean isKnown(EntryLog log, LogEntry entry) {
    return entry.index() <= log.baseIndex() || log.matches(entry.index(), entry.term());
  }

  private static Step append(RaftState state, List<LogEntry> news) {
    long firstIndex = news.getFirst().index();
    check(firstIndex > state.commitIndex(), "index %d is not committed (%d) and may be replaced", firstIndex,
        state.commitIndex());
    EntryLog log = state.log().append(news);
    Writes writes = state.writes().truncatedFrom(firstIndex).asked(log.lastIndex());
    RaftState next = state.withWrites(writes).withLog(log);
    return Step.to(next, RaftCore.persist(next, news));
  }

  /**
   * Raises {@code commitIndex}, but not beyond the entries that this message proved equal. Later entries in this log may be another leader's
   * (Figure 2).
   */
  static Step commit(RaftState state, long index) {
    if (index <= state.commitIndex()) {
      return Step.to(state);
    }
    List<LogEntry> entries = state.log().entries(state.commitIndex() + 1, index);
    return Step.to(state.withCommitIndex(index), new Effect.ApplyCommitted(entries));
  }

  /**
   * The leader of this term has committed up to {@code leaderCommit}. This log equals the leader's up to any entry of this term
   * (§5.3). An entry of another term may still be replaced.
   */
  static Step onCommitted(RaftState state, long leaderCommit) {
    long heldIndex = Math.min(leaderCommit, state.log().lastIndex());
    boolean isProven = heldIndex > state.commitIndex() && state.log().termAt(heldIndex) == state.currentTerm();
    RaftState noticed = state.withLocalReads(state.localReads().withNoticed(leaderCommit));
    return isProven && mayApply(state) ? commit(noticed, heldIndex) : Step.to(noticed);
  }

  /** Whether this is a follower whose state machine takes entries. */
  static boolean mayApply(RaftState state) {
    return state.role() instanceof Role.Follower && !isInstalling(state) && !state.isStalled();
  }

  /**
   * Acknowledges entries once they are durable. A heartbeat is answered at once: the reply confirms the leadership for reads. It reports only
   * what is already durable, so it need not wait for the disk.
   */
  private static Step acknowledge(RaftState state, RaftMessage.AppendEntries append, long provenIndex) {
    if (append.entries().isEmpty() && state.observed().health() == Health.SLOW) {
      return answer(state, append, 0);   // so that a stalled leader does not count on this follower
    }
    long durableIndex = state.writes().durableIndex();
    if (append.entries().isEmpty() || provenIndex <= durableIndex) {
      return answer(state, append, Math.min(provenIndex, durableIndex));
    }
    return RaftCore.promise(state, append.leaderId(),
        new RaftMessage.AppendAccepted(state.currentTerm(), state.self(), provenIndex, append.round()));
  }

  private static Step answer(RaftState state, RaftMessage.AppendEntries append, long matchIndex) {
    return Step.to(state, new Effect.Send(append.leaderId(),
        new RaftMessage.AppendAccepted(state.currentTerm(), state.self(), matchIndex, append.round())));
  }

  /** Refuses the append. The reply lets the leader skip a whole term at a time (§5.3, end). */
  private static Step refuse(RaftState state, RaftMessage.AppendEntries append) {
    EntryLog log = state.log();
    long prevLogIndex = append.prevLogIndex();
    long conflictTerm = prevLogIndex > log.lastIndex() ? 0 : log.termAt(prevLogIndex);
    long conflictFirstIndex = Math.min(prevLogIndex, log.lastIndex() + 1);
    while (conflictTerm != 0 && conflictFirstIndex - 1 > log.baseIndex()
        && log.termAt(conflictFirstIndex - 1) == conflictTerm) {
      conflictFirstIndex--;
    }
    return Step.to(state, new Effect.Send(append.leaderId(), new RaftMessage.AppendRefused(state.currentTerm(),
        state.self(), prevLogIndex, conflictTerm, conflictFirstIndex, append.round())));
  }

  // InstallSnapshot

  static Step onInstallSnapshot(RaftState state, RaftMessage.InstallSnapshot chunk, long nowNanos) {
    Optional<Effect.LogContradicted> contradiction = Contradictions.in(state, chunk);
    if (contradiction.isPresent()) {
      return Step.to(state, contradiction.get());
    }
    return hearLeader(state, chunk.leaderId(), chunk.timeMillis(), chunk.lastIncludedIndex(), nowNanos).then(next -> {
      if (isInstalling(next) || next.isStalled()) {
        return Step.to(next);
      }
      if (chunk.lastIncludedIndex() <= next.commitIndex()) {
        return alreadyHeld(next, chunk);
      }
      return takeChunk(next, (Role.Follower) next.role(), chunk);
    });
  }

  /**
   * This server has already committed everything in the snapshot. Installing it would undo later commits, so the reply only says that nothing is
   * missing.
   */
  private static Step alreadyHeld(RaftState state, RaftMessage.InstallSnapshot chunk) {
    long matchIndex = Math.min(chunk.lastIncludedIndex(), state.writes().durableIndex());
    return Step.to(state, new Effect.Send(chunk.leaderId(),
        new RaftMessage.AppendAccepted(state.currentTerm(), state.self(), matchIndex, 0)));
  }

  /**
   * Takes the next chunk of a snapshot. A chunk that is being stored is finished first. Otherwise, if new snapshots came faster than the disk
   * can store them, none would ever be complete.
   */
  private static Step takeChunk(RaftState state, Role.Follower follower, RaftMessage.InstallSnapshot chunk) {
    if (follower.incoming().flatMap(IncomingSnapshot::storing).isPresent()) {
      return Step.to(state);
    }
    IncomingSnapshot incoming = follower.incoming().filter(known -> known.sameAs(chunk))
        .orElseGet(() -> IncomingSnapshot.of(chunk));
    if (chunk.offset() != incoming.nextOffset()) {
      return Step.to(state.withRole(follower.withIncoming(incoming)), wants(state, incoming));   // resume from there
    }
    return Step.to(state.withRole(follower.withIncoming(incoming.withStoring(chunk))), new Effect.StoreSnapshotChunk(chunk));
  }

  private static Effect.Send wants(RaftState state, IncomingSnapshot incoming) {
    return new Effect.Send(incoming.leaderId(), new RaftMessage.SnapshotChunkAccepted(state.currentTerm(), state.self(),
        incoming.lastIncludedIndex(), incoming.nextOffset()));
  }

  static Step onSnapshotChunkStored(RaftState state, Input.SnapshotChunkStored stored) {
    if (!(state.role() instanceof Role.Follower follower)) {
      return Step.to(state);
    }
    Optional<IncomingSnapshot> waited = follower.incoming()
        .filter(incoming -> incoming.lastIncludedIndex() == stored.lastIncludedIndex() && incoming.storing()
            .map(storing -> storing.endOffset() == stored.nextOffset()).orElse(false));
    return waited.map(incoming -> incoming.storing().orElseThrow().last()
        ? install(state, follower, incoming)
        : awaitNextChunk(state, follower, incoming, stored.nextOffset())).orElse(Step.to(state));
  }

  private static Step awaitNextChunk(RaftState state, Role.Follower follower, IncomingSnapshot incoming,
      long nextOffset) {
    IncomingSnapshot next = incoming.withNextOffset(nextOffset);
    return Step.to(state.withRole(follower.withIncoming(next)), wants(state, next));
  }

  private static Step install(RaftState state, Role.Follower follower, IncomingSnapshot incoming) {
    if (incoming.lastIncludedIndex() <= state.commitIndex()) {   // appends have already delivered its entries
      return Step.to(state.withRole(follower.withoutIncoming()));
    }
    return Step.to(state.withRole(follower.withIncoming(incoming.withInstalling())), new Effect.InstallSnapshot(
        incoming.lastIncludedIndex(), incoming.lastIncludedTerm(), incoming.membership()));
  }

  static Step onSnapshotInstalled(RaftState state, Input.SnapshotInstalled installed) {
    check(state.role() instanceof Role.Follower follower && follower.installing(),
        "only a follower that is installing a snapshot can finish it: %s", state.role());
    Role.Follower follower = (Role.Follower) state.role();
    EntryLog log = state.log().afterSnapshot(installed.lastIncludedIndex(), installed.lastIncludedTerm(),
        installed.membership(), state.time().millis());
    RaftState next = state.withSnapshot(installed.lastIncludedIndex(), installed.lastIncludedIndex(), log).withRole(follower.withoutIncoming());
    return follower.leaderId()
        .map(leaderId -> Step.to(next, new Effect.Send(leaderId,
            new RaftMessage.AppendAccepted(next.currentTerm(), next.self(), installed.lastIncludedIndex(), 0))))
        .orElse(Step.to(next));
  }

  private static boolean isInstalling(RaftState state) {
    return state.role() instanceof Role.Follower follower && follower.installing();
  }
}
