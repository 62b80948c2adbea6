package io.flotilla.raft.actor;

import io.flotilla.raft.Input;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.StateMachineActor.WaitingQuery;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Reads that wait until they are linearizable. All reads of one message share one id. Also counts the reads that are not yet answered. Not
 * thread-safe.
 */
final class WaitingReads {
  private final Map<Long, List<WaitingQuery>> waiting = new HashMap<>();
  private final RandomGenerator random;
  private boolean hasRandomIds;
  private long nextReadId;
  private long unanswered;

  WaitingReads(RandomGenerator random) {
    this.random = random;
  }

  /** Number of reads that are not yet answered, here and in the state machine's mailbox. */
  long unanswered() {
    return unanswered;
  }

  /**
   * Stores the queries under one id, which the core uses for them. Ids that may leave the replica begin at a random number.
   * Otherwise the leader's answer to an earlier run of this replica could serve a read of this run.
   */
  Input.Read submit(List<WaitingQuery> queries, Input.ReadMode mode) {
    if (mode == Input.ReadMode.READ_INDEX_ANYWHERE && !hasRandomIds) {
      hasRandomIds = true;
      nextReadId += random.nextLong(Long.MAX_VALUE / 2);
    }
    unanswered += queries.size();
    waiting.put(nextReadId, queries);
    return new Input.Read(nextReadId++, mode);
  }

  /** Queries for the state machine that the core need not confirm. */
  StateMachineActor.Query unconfirmed(List<WaitingQuery> queries) {
    unanswered += queries.size();
    return new StateMachineActor.Query(queries);
  }

  /** The queries with these ids, for the state machine. */
  StateMachineActor.Query onReady(List<Long> readIds) {
    List<WaitingQuery> ready = new ArrayList<>();
    for (Long readId : readIds) {
      ready.addAll(waiting.remove(readId));
    }
    return new StateMachineActor.Query(ready);
  }

  void onRefused(List<Long> readIds) {
    ReplyBatches replies = new ReplyBatches();
    for (Long readId : readIds) {
      List<WaitingQuery> queries = waiting.remove(readId);
      unanswered -= queries.size();
      queries.forEach(query -> replies.add(query.replyTo(), new Reply.NotLeader(query.read().requestId())));
    }
    replies.send();
  }

  void onAnswered(long count) {
    unanswered -= count;
  }
}
