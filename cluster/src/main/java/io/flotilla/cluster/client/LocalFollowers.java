package io.flotilla.cluster.client;

import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.machine.LevelProtocol;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Which of its node's followers a router may ask. A follower that has failed gets only probes, until it answers one in time. So a
 * replica that is missing or stays behind delays the clients only once.
 *
 * <p>One attempt of each group is a sample, which is timed even after its request has ended. Otherwise requests with short limits
 * would wait for a silent follower forever.
 */
final class LocalFollowers {
  private static final long PROBE_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

  private record Sample(String groupId, long attempt, long dueNanos) {}

  private final LongSupplier clock;
  private final Map<String, Sample> byGroup = new HashMap<>();
  private final Map<Long, Sample> byAttempt = new HashMap<>();
  private final Map<String, Long> failedNanos = new HashMap<>();

  LocalFollowers(LongSupplier clock) {
    this.clock = clock;
  }

  boolean works(String groupId) {
    Sample sample = byGroup.get(groupId);
    if (sample != null && isOverdue(sample)) {
      onFailed(groupId);
    }
    return !failedNanos.containsKey(groupId);
  }

  boolean needsProbe(String groupId) {
    return !works(groupId) && !byGroup.containsKey(groupId) && clock.getAsLong() - failedNanos.get(groupId) >= PROBE_PAUSE_NANOS;
  }

  /** A linearizable query that each state machine answers. */
  static Request probe(long attempt) {
    return new Request.IndexedRead(new Request.Read(attempt, LevelProtocol.query()), 0, true);
  }

  /** A query or a probe was sent to the follower. */
  void onSent(String groupId, long attempt, long limitNanos) {
    if (!byGroup.containsKey(groupId)) {
      Sample sample = new Sample(groupId, attempt, clock.getAsLong() + limitNanos);
      byGroup.put(groupId, sample);
      byAttempt.put(attempt, sample);
    }
  }

  /** Takes any reply to the router. */
  void onReply(Reply reply) {
    Sample sample = byAttempt.get(reply.requestId());
    if (sample == null) {
      return;
    }
    if (reply instanceof Reply.NotLeader || isOverdue(sample)) {
      onFailed(sample.groupId);
    } else {
      forget(sample.groupId);
    }
  }

  void onFailed(String groupId) {
    forget(groupId);
    failedNanos.put(groupId, clock.getAsLong());
  }

  void forget(String groupId) {
    failedNanos.remove(groupId);
    Sample sample = byGroup.remove(groupId);
    if (sample != null) {
      byAttempt.remove(sample.attempt);
    }
  }

  private boolean isOverdue(Sample sample) {
    return clock.getAsLong() - sample.dueNanos >= 0;
  }
}
