package io.flotilla.raft.actor;

import io.flotilla.raft.Input;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.StateMachineActor.WaitingQuery;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;

/** Sorts the reads of one message by the confirmation that each needs, and refuses those that the replica cannot take. */
final class ArrivedReads {
  /** Further reads are refused as overloaded. */
  private static final long MAX_WAITING_READS = 50_000;

  private final RaftState state;
  private final ActorRef<Replies> replyTo;
  private final ReplyBatches refusals;
  private final Map<Input.ReadMode, List<WaitingQuery>> toConfirm = new EnumMap<>(Input.ReadMode.class);
  private final List<WaitingQuery> unconfirmed = new ArrayList<>();
  private long room;
  private boolean awaitCommits;

  ArrivedReads(RaftState state, long unanswered, ActorRef<Replies> replyTo, ReplyBatches refusals) {
    this.state = state;
    this.room = MAX_WAITING_READS - unanswered;
    this.replyTo = replyTo;
    this.refusals = refusals;
  }

  void add(Request.Read read) {
    add(new WaitingQuery(read, false, replyTo), read.mode(), Input.ReadMode.READ_INDEX);
  }

  /** A linearizable read sees all that any node has seen. So no query waits for its floor, which might never come. */
  void add(Request.IndexedRead indexed) {
    Request.Read read = indexed.read();
    boolean isAtFollower = indexed.isLocal() && !(state.role() instanceof Role.Leader);
    if (isAtFollower && !state.hasCaughtUp()) {
      refusals.add(replyTo, new Reply.NotLeader(read.requestId()));
      return;
    }
    awaitCommits |= isAtFollower && (read.waitMillis() > 0 || read.mode() == Request.ReadMode.STALE);
    Request.ReadMode mode = indexed.floor() > state.commitIndex() ? Request.ReadMode.LINEARIZABLE : read.mode();
    add(new WaitingQuery(read, true, replyTo), mode, isAtFollower ? Input.ReadMode.READ_INDEX_ANYWHERE : Input.ReadMode.READ_INDEX);
  }

  private void add(WaitingQuery query, Request.ReadMode mode, Input.ReadMode linearizable) {
    if (room-- <= 0) {
      refusals.add(replyTo, new Reply.Overloaded(query.read().requestId(), false));
      return;
    }
    switch (mode) {
      case LINEARIZABLE -> toConfirm.computeIfAbsent(linearizable, _ -> new ArrayList<>()).add(query);
      case LEASE -> toConfirm.computeIfAbsent(Input.ReadMode.LEASE, _ -> new ArrayList<>()).add(query);
      case STALE -> addStale(query);
    }
  }

  /** A new replica knows no members until it gets its first data. Its answer would say that the group is empty. */
  private void addStale(WaitingQuery query) {
    if (state.membership().voters().isEmpty()) {
      refusals.add(replyTo, new Reply.NotLeader(query.read().requestId()));
    } else {
      unconfirmed.add(query);
    }
  }

  Map<Input.ReadMode, List<WaitingQuery>> toConfirm() {
    return toConfirm;
  }

  List<WaitingQuery> unconfirmed() {
    return unconfirmed;
  }

  /** Whether this follower should learn of commits at once. */
  boolean awaitCommits() {
    return awaitCommits;
  }
}
