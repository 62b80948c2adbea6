package io.flotilla.simulation.law;

import io.flotilla.raft.Effect;
import io.flotilla.raft.Input;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.Progress;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.Timer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * "If followers crash or run slowly, or if network packets are lost, the leader retries AppendEntries RPCs indefinitely [...] until all
 * followers eventually store all log entries" (§5.3). If a follower answers but does not advance, the leader sends the entries again. The leader
 * does this after the shortest election timeout. This law allows the longest one plus two heartbeats, and the time that a large message or a slow disk may take.
 */
public final class Retransmission implements Law {
  /**
   * What one leader knows in one term. {@code movedNanos} is when it last saw a follower advance or sent it more than a heartbeat.
   * {@code heardNanos} is when it last heard from the follower.
   */
  private static final class Leadership {
    private final long term;
    private final Map<PeerId, Long> movedNanos = new HashMap<>();
    private final Map<PeerId, Long> heardNanos = new HashMap<>();

    Leadership(long term) {
      this.term = term;
    }
  }

  private final Map<PeerId, Leadership> leaderships = new HashMap<>();

  @Override
  public void stepped(Stepped stepped) {
    if (!(stepped.after().role() instanceof Role.Leader leader)) {
      return;
    }
    Leadership own = leaderships.computeIfAbsent(stepped.peer(), _ -> new Leadership(stepped.after().currentTerm()));
    if (own.term != stepped.after().currentTerm()) {
      own = new Leadership(stepped.after().currentTerm());
      leaderships.put(stepped.peer(), own);
    }
    for (Effect effect : stepped.step().effects()) {
      switch (effect) {
        case Effect.Send(var follower, RaftMessage.AppendEntries append) when !isHeartbeat(append, leader.followers().get(follower)) ->
            own.movedNanos.put(follower, stepped.nowNanos());
        case Effect.SendStoredEntries stored -> own.movedNanos.put(stored.to(), stepped.nowNanos());
        case Effect.SendSnapshotChunk chunk -> own.movedNanos.put(chunk.to(), stepped.nowNanos());
        default -> { }
      }
    }
    // Entries from the journal leave only once they are read. An answer during the read does not show that the follower has missed them.
    if (stepped.input() instanceof Input.StoredEntriesSent sent && sent.term() == own.term) {
      own.movedNanos.put(sent.to(), stepped.nowNanos());
    }
    noteAnswer(stepped, leader, own);
    if (stepped.fired(Timer.HEARTBEAT) && !stepped.after().liveness().isResting()) {
      checkRetried(stepped, leader, own);
    }
  }

  /** Whether this is a heartbeat: it has no entries and starts where the logs are known to match. */
  private static boolean isHeartbeat(RaftMessage.AppendEntries append, Progress progress) {
    return append.entries().isEmpty() && (progress == null || append.prevLogIndex() <= progress.matchIndex());
  }

  private static void noteAnswer(Stepped stepped, Role.Leader leader, Leadership own) {
    Optional<RaftMessage> answer = stepped.answered().filter(message -> message.term() == own.term);
    if (answer.isPresent()) {
      PeerId follower = answer.get().from();
      own.heardNanos.put(follower, stepped.nowNanos());
      if (stepped.before().role() instanceof Role.Leader before && matchIndex(leader, follower) > matchIndex(before, follower)) {
        own.movedNanos.put(follower, stepped.nowNanos());
      }
    }
  }

  private static long matchIndex(Role.Leader leader, PeerId follower) {
    Progress progress = leader.followers().get(follower);
    return progress == null ? 0 : progress.matchIndex();
  }

  private static void checkRetried(Stepped stepped, Role.Leader leader, Leadership own) {
    RaftState after = stepped.after();
    Duration patience = after.settings().electionTimeoutMax().plus(after.settings().heartbeatInterval().multipliedBy(2));
    leader.followers().forEach((follower, progress) -> {
      if (follower.isWitness() && progress.matchIndex() >= Law.lastIndexFor(after, follower)) {
        own.movedNanos.put(follower, stepped.nowNanos());   // it has all that it may have
      }
      long moved = own.movedNanos.computeIfAbsent(follower, _ -> stepped.nowNanos());
      boolean heardSince = own.heardNanos.getOrDefault(follower, moved) > moved;
      Law.require(progress.matchIndex() >= after.log().lastIndex() || !heardSince
          || stepped.nowNanos() - moved <= patience.toNanos() + progress.pace().extraNanos() + after.observed().diskDelayNanos(),
          "Retransmission: %s has everything up to %d and answers, but %s has sent it nothing more for %d ms", follower, progress.matchIndex(),
          stepped.peer(), (stepped.nowNanos() - moved) / 1_000_000);
    });
  }
}
