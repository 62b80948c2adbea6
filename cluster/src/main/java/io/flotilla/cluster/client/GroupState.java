package io.flotilla.cluster.client;

import java.util.LinkedHashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** The state of a {@link GroupRouter} for one group: its replicas, the belief about its leader, and the requests that wait for a leader. */
final class GroupState {
  private final ReadWindow leaderReads;
  private final ReadWindow staleReads;
  private final Floor floor = new Floor();
  private final Set<PendingRequest> waiting = new LinkedHashSet<>();
  private NavigableMap<String, Outbox> outboxes = new TreeMap<>();
  private LeaderBelief belief = LeaderBelief.NONE;
  private int requestsToLeader;
  private long followerAskedTick = -1;

  /**
   * Creates the state of a group without any known replica.
   *
   * @param leaderReads limits the queries that need a leader
   * @param staleReads limits the queries that any replica can answer, even without a leader
   */
  GroupState(ReadWindow leaderReads, ReadWindow staleReads) {
    this.leaderReads = leaderReads;
    this.staleReads = staleReads;
  }

  ReadWindow windowOf(PendingRequest query) {
    return query.request.isStale() ? staleReads : leaderReads;
  }

  void onTaken(PendingRequest pending) {
    requestsToLeader += pending.request.isStale() ? 0 : 1;
  }

  void onSettled(PendingRequest pending) {
    waiting.remove(pending);
    requestsToLeader -= pending.request.isStale() ? 0 : 1;
  }

  boolean needsLeader() {
    return requestsToLeader > 0;
  }

  void onPause() {
    leaderReads.onPause();
    staleReads.onPause();
  }

  NavigableMap<String, Outbox> outboxes() {
    return outboxes;
  }

  void useOutboxes(NavigableMap<String, Outbox> now) {
    outboxes = now;
    if (belief.leader().filter(leader -> !now.containsKey(leader)).isPresent()) {
      belief = LeaderBelief.NONE;
    }
  }

  Floor floor() {
    return floor;
  }

  boolean hasFollowerOn(String node) {
    return outboxes.containsKey(node) && !belief.isLeader(node);
  }

  /** False if the local follower has already been asked for early answers in this tick. */
  boolean maybeMarkFollowerAsked(long tick) {
    boolean isFirst = followerAskedTick != tick;
    followerAskedTick = tick;
    return isFirst;
  }

  LeaderBelief belief() {
    return belief;
  }

  void believe(LeaderBelief next) {
    belief = next;
  }

  /** Requests that wait for a leader. */
  Set<PendingRequest> waiting() {
    return waiting;
  }
}
