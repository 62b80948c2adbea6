package io.flotilla.raft.actor;

import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Reads that wait until they are linearizable. All reads of one message share one id. Also counts the reads that are not yet answered. Not
 * thread-safe.
 */
final class WaitingReads {
  private record Batch(List<Request.Read> queries, ActorRef<Replies> replyTo) {}

  private final Map<Long, Batch> waiting = new HashMap<>();
  private long nextReadId;
  private long unanswered;

  /** Number of reads that are not yet answered, here and in the state machine's mailbox. */
  long unanswered() {
    return unanswered;
  }

  /** Stores the queries under one id, which the core uses for them. */
  long submit(List<Request.Read> queries, ActorRef<Replies> replyTo) {
    unanswered += queries.size();
    waiting.put(nextReadId, new Batch(queries, replyTo));
    return nextReadId++;
  }

  /** Queries for the state machine that the core need not confirm. */
  StateMachineActor.Query stale(List<Request.Read> queries, ActorRef<Replies> replyTo) {
    unanswered += queries.size();
    List<StateMachineActor.WaitingQuery> ready = new ArrayList<>(queries.size());
    addTo(ready, new Batch(queries, replyTo));
    return new StateMachineActor.Query(ready);
  }

  /** The queries with these ids, for the state machine. */
  StateMachineActor.Query onReady(List<Long> readIds) {
    List<StateMachineActor.WaitingQuery> ready = new ArrayList<>();
    for (Long readId : readIds) {
      addTo(ready, waiting.remove(readId));
    }
    return new StateMachineActor.Query(ready);
  }

  void onRefused(List<Long> readIds) {
    ReplyBatches replies = new ReplyBatches();
    for (Long readId : readIds) {
      Batch batch = waiting.remove(readId);
      unanswered -= batch.queries.size();
      batch.queries.forEach(query -> replies.add(batch.replyTo, new Reply.NotLeader(query.requestId())));
    }
    replies.send();
  }

  void onAnswered(long count) {
    unanswered -= count;
  }

  private static void addTo(List<StateMachineActor.WaitingQuery> ready, Batch batch) {
    for (Request.Read query : batch.queries) {
      ready.add(new StateMachineActor.WaitingQuery(query, batch.replyTo));
    }
  }
}
