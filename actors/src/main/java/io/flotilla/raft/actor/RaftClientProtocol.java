package io.flotilla.raft.actor;

import io.flotilla.codec.Since;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Messages between a {@link RaftPeer} and the clients of its group, which are routers in nodes and in other JVMs. They travel in batches,
 * because a message between JVMs costs more than an operation in it. A client needs its own timeout, because the replica may fail, and the
 * network may lose a message. A command of {@link Request.ProposeFrom} may be answered twice: by the leader, and early by a follower.
 */
public final class RaftClientProtocol {
  private RaftClientProtocol() {}

  /** The reply to a command that the state machine's check has kept out of the log. Released routers know no other. */
  static Reply refusedByCheck(long requestId, byte[] result) {
    return new Reply.Applied(requestId, 0, result);
  }

  public static boolean isRefusedByCheck(Reply reply) {
    return reply instanceof Reply.Applied applied && applied.index() == 0;
  }

  /** Requests to one replica. It handles the commands first, in order, and then the reads. The replies may arrive in any order. */
  public record Requests(List<Request> requests, ActorRef<Replies> replyTo) implements RaftPeer.Command {
    public Requests {
      requests = List.copyOf(requests);
    }
  }

  public sealed interface Request {
    /** Chosen by the client. Unique among its pending requests. */
    long requestId();

    /**
     * A command for the log.
     *
     * @param reclaims whether the command makes the state smaller, or helps to do so. Such a command is accepted even when the state machine or
     *     the disks are full
     */
    record Propose(long requestId, byte[] command, boolean reclaims) implements Request {}

    /**
     * A command of a node that has a follower of the group. The leader replies as to a {@link Propose}. If the node has sent
     * {@link AnswerEarly} to its follower, that one may also reply, and usually does so a round trip earlier.
     */
    @Since(5)
    record ProposeFrom(Propose propose, String node, long runId) implements Request {
      @Override
      public long requestId() {
        return propose.requestId();
      }
    }

    /**
     * Asks a replica on the sender's own node to answer the sender's {@link ProposeFrom} requests. The replica forgets this when
     * it restarts, so repeat it. The reply is that to {@link AskWhetherLeader}.
     *
     * @param runId random for each run of the sender. Otherwise a late offer could answer a request that reuses an id
     */
    @Since(5)
    record AnswerEarly(long requestId, long runId) implements Request {
      /** Turns a request's id into the id of its early reply, and back. A request's id must not be negative. */
      public static long flip(long id) {
        return ~id;
      }

      public static boolean isEarly(Reply reply) {
        return reply.requestId() < 0;
      }
    }

    /**
     * A query.
     *
     * @param waitMillis if the state machine says "not yet", it is asked again after each change. After this time, the reply is
     *     {@link Reply.NotYet}
     */
    record Read(long requestId, ReadMode mode, byte[] query, long waitMillis) implements Request {
      /** A linearizable query that does not wait. */
      public Read(long requestId, byte[] query) {
        this(requestId, ReadMode.LINEARIZABLE, query, 0);
      }
    }

    /**
     * A query of a node that must not go back in time. Its answer is {@link Reply.Applied}, with the index that it has seen.
     *
     * @param floor the highest index that the node has seen. A replica that has not committed it makes the query linearizable
     * @param isLocal whether the replica is on that node, and is asked instead of the leader. It refuses if it has not caught up
     */
    @Since(5)
    record IndexedRead(Read read, long floor, boolean isLocal) implements Request {
      @Override
      public long requestId() {
        return read.requestId();
      }
    }

    /** What a query must see. */
    enum ReadMode {
      /** Every write acknowledged before the query was sent (ReadIndex, Raft §8). */
      LINEARIZABLE,
      /** The same, but protected by the leader's lease. This needs no round trip, but it relies on the clocks (thesis §6.4.1). */
      LEASE,
      /** The current state of the replica, whether it is the leader or not. */
      STALE
    }

    /** Asks whether this replica is the leader. Answered immediately with {@link Reply.Leads} or {@link Reply.NotLeader}. */
    record AskWhetherLeader(long requestId) implements Request {}
  }

  /** Replies to requests, which may come from several batches. */
  public record Replies(List<Reply> replies) {
    public Replies {
      replies = List.copyOf(replies);
    }
  }

  public sealed interface Reply {
    long requestId();

    /**
     * The command was committed and applied at {@code index}. The state machine returned {@code result}. The index is 0 if the state machine's
     * check refused the command before it reached the log. This is also the answer to a {@link Request.IndexedRead}.
     */
    record Applied(long requestId, long index, byte[] result) implements Reply {}

    /** The state machine's answer to a query. */
    record Answered(long requestId, byte[] result) implements Reply {}

    /** The replica believes that it is the leader in this term, and it accepts commands. */
    record Leads(long requestId, long term) implements Reply {}

    /** Not executed: the replica is not the leader, is handing over its leadership, or is not running. */
    record NotLeader(long requestId) implements Reply {}

    /** Not executed: too many requests are in progress, or the state machine is full ({@code full}). */
    record Overloaded(long requestId, boolean full) implements Reply {}

    /** Not executed: no majority of the group's disks has room for more data. Commands that reclaim space are still accepted. */
    record DisksFull(long requestId) implements Reply {}

    /** Not executed: the command is larger than {@code maxBytes}, the group's {@code max-command-size}. */
    record TooLarge(long requestId, long maxBytes) implements Reply {}

    /** Not executed: the state machine threw an exception. A retry would fail in the same way. */
    record Failed(long requestId) implements Reply {}

    /** The leader lost its leadership after it had appended the command to its log. The command may or may not be applied. */
    record OutcomeUnknown(long requestId) implements Reply {}

    /** The state machine does not have yet what the query waits for. */
    record NotYet(long requestId) implements Reply {}
  }
}
