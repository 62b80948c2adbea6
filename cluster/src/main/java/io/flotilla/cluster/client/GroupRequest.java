package io.flotilla.cluster.client;

import io.flotilla.raft.actor.RaftClientProtocol.Request;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * A command or a query for the state machine of a group.
 *
 * @param payload the bytes for the state machine
 * @param limit the time limit of the request
 * @param waitsForRoom whether to retry until the time limit if the group is overloaded. Otherwise the request fails at once
 * @param reportsException whether a result says that the command has thrown an exception. Only the leader's reply counts then,
 *     because the cause may be on this node. Otherwise the caller would retry a command that the other replicas have applied
 */
public record GroupRequest(String groupId, Kind kind, byte[] payload, Duration limit, boolean waitsForRoom,
    Predicate<byte[]> reportsException) {
  private static final long MAX_BACKGROUND_WAIT_MILLIS = 1000;

  /** For a state machine that does not turn exceptions into results. */
  public GroupRequest(String groupId, Kind kind, byte[] payload, Duration limit, boolean waitsForRoom) {
    this(groupId, kind, payload, limit, waitsForRoom, _ -> false);
  }

  /** The kind of a request. */
  public enum Kind {
    COMMAND,
    /** A command that frees space, or helps to do so. A full group still accepts it. */
    RECLAIMING_COMMAND,
    /** A query that sees all commands acknowledged before it was sent. */
    QUERY,
    /** The same, but it waits until the state machine has what it asks for, or until the time limit. */
    LONG_QUERY,
    /** An {@link #UNCONFIRMED_QUERY} that waits. If the first wait brings no answer, it becomes a {@link #LONG_QUERY}. */
    LONG_UNCONFIRMED_QUERY,
    /** Like {@link #QUERY} without a round of messages, but only if clocks drift less than configured. */
    LEASE_QUERY,
    /** A query that any replica may answer from its current state, which may be outdated. */
    STALE_QUERY,
    /** A long query that may take a second to notice a dead leader. So it is repeated less often. */
    BACKGROUND_QUERY,
    /**
     * A query that sees all that this node's earlier requests have seen or written, but perhaps not the latest writes of other nodes.
     * The local replica answers it without a message. In an external client, it is a {@link #QUERY}.
     */
    UNCONFIRMED_QUERY,
    /** A {@link #QUERY} that only the leader answers. It is for state that a follower loses when it installs a snapshot. */
    LEADER_QUERY
  }

  public GroupRequest withLimit(Duration other) {
    return new GroupRequest(groupId, kind, payload, other, waitsForRoom, reportsException);
  }

  boolean isCommand() {
    return kind == Kind.COMMAND || kind == Kind.RECLAIMING_COMMAND;
  }

  /** Whether any replica may answer. */
  public boolean isStale() {
    return kind == Kind.STALE_QUERY;
  }

  /** Whether this node's replica may answer instead of the leader. A lease needs one round trip even with five voters. */
  boolean mayBeLocal() {
    return !isCommand() && !isStale() && kind != Kind.LEASE_QUERY && kind != Kind.LEADER_QUERY;
  }

  /** Whether a read window bounds how many are in progress. Long queries would block it for others. */
  boolean needsWindow() {
    return !isCommand() && kind != Kind.LONG_QUERY && kind != Kind.LONG_UNCONFIRMED_QUERY && kind != Kind.BACKGROUND_QUERY;
  }

  /** How long one attempt may wait at a replica, if that of an ordinary long query may wait for {@code usualMillis}. */
  long waitMillis(long usualMillis) {
    if (kind != Kind.BACKGROUND_QUERY) {
      return usualMillis;
    }
    return Math.max(usualMillis, Math.min(limit.toMillis() / 4, MAX_BACKGROUND_WAIT_MILLIS));
  }

  /**
   * Makes the request for a replica.
   *
   * @param waitMillis how long a long query may wait there
   */
  Request toReplica(long requestId, long waitMillis, boolean isFirstAttempt) {
    return switch (kind) {
      case COMMAND -> new Request.Propose(requestId, payload, false);
      case RECLAIMING_COMMAND -> new Request.Propose(requestId, payload, true);
      case QUERY, UNCONFIRMED_QUERY, LEADER_QUERY -> new Request.Read(requestId, payload);
      case LONG_QUERY, BACKGROUND_QUERY -> new Request.Read(requestId, Request.ReadMode.LINEARIZABLE, payload, waitMillis);
      case LONG_UNCONFIRMED_QUERY ->
          new Request.Read(requestId, isFirstAttempt ? Request.ReadMode.STALE : Request.ReadMode.LINEARIZABLE, payload, waitMillis);
      case LEASE_QUERY -> new Request.Read(requestId, Request.ReadMode.LEASE, payload, 0);
      case STALE_QUERY -> new Request.Read(requestId, Request.ReadMode.STALE, payload, 0);
    };
  }

  /** Adds the router's floor to a query from {@link #toReplica}. */
  Request indexed(Request.Read read, boolean isFirstAttempt, long floor, boolean isLocal) {
    boolean needsOnlyFloor = kind == Kind.UNCONFIRMED_QUERY && isFirstAttempt;
    return new Request.IndexedRead(needsOnlyFloor ? new Request.Read(read.requestId(), Request.ReadMode.STALE, payload, 0) : read,
        floor, isLocal);
  }
}
