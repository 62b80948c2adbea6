package io.flotilla.simulation.law;

import io.flotilla.raft.Effect;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.Progress;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftSettings;
import io.flotilla.raft.Role;
import io.flotilla.raft.Timer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The unanswered appends to one follower are bounded: in entries and bytes per message, and in number. Otherwise a slow or failed follower could
 * make its leader fill its memory or the network (thesis §10.2). A single larger entry is sent alone. An acknowledged append no longer counts.
 *
 * <p>While the leader searches for where the logs meet, it sends one append, and then waits for an answer or the next heartbeat.
 */
public final class BoundedAppends implements Law {
  /** By leader: the followers that have not answered an append that searches for where the logs meet. */
  private final Map<PeerId, Set<PeerId>> probed = new HashMap<>();

  @Override
  public void stepped(Stepped stepped) {
    checkProbes(stepped);
    if (stepped.after().role() instanceof Role.Leader leader && stepped.received().isPresent()
        && stepped.received().get() instanceof RaftMessage.AppendAccepted(var _, var follower, var _, var _)) {
      checkAnswered(stepped.peer(), follower, leader.followers().get(follower));
    }
    RaftSettings settings = stepped.after().settings();
    for (Effect effect : stepped.step().effects()) {
      if (effect instanceof Effect.Send(var follower, RaftMessage.AppendEntries append) && !append.entries().isEmpty()) {
        long bytes = append.entries().stream().mapToLong(LogEntry::sizeBytes).sum();
        Law.require(append.entries().size() <= settings.maxAppendEntries()
            && (bytes <= settings.maxAppendBytes() || append.entries().size() == 1),
            "Bounded appends: %s sends %s %d entries of %d bytes at once", stepped.peer(), follower, append.entries().size(), bytes);
        boolean fits = !(stepped.after().role() instanceof Role.Leader leader)
            || !(leader.followers().get(follower).mode() instanceof Progress.Mode.Replicating(var underWay))
            || underWay.size() <= settings.maxInFlightAppends();
        Law.require(fits, "Bounded appends: %s has more than %d unanswered appends to %s", stepped.peer(), settings.maxInFlightAppends(), follower);
      }
    }
  }

  private void checkProbes(Stepped stepped) {
    Set<PeerId> own = probed.computeIfAbsent(stepped.peer(), _ -> new HashSet<>());
    if (!(stepped.after().role() instanceof Role.Leader) || stepped.becomesLeader() || stepped.fired(Timer.HEARTBEAT)) {
      own.clear();
    }
    if (stepped.after().role() instanceof Role.Leader leader) {
      own.retainAll(leader.followers().keySet());   // for a follower that returns to the group, the search starts again
      stepped.received().ifPresent(message -> own.remove(message.from()));
      for (Effect effect : stepped.step().effects()) {
        if (effect instanceof Effect.Send(var follower, RaftMessage.AppendEntries append) && !append.entries().isEmpty()
            && leader.followers().get(follower).mode() instanceof Progress.Mode.Probing) {
          Law.require(own.add(follower), "Bounded appends: %s sends %s another append before the first one shows where the logs meet",
              stepped.peer(), follower);
        }
      }
    }
  }

  private static void checkAnswered(PeerId leader, PeerId follower, Progress progress) {
    boolean counts = progress == null || !(progress.mode() instanceof Progress.Mode.Replicating(var underWay))
        || underWay.stream().allMatch(lastIndex -> lastIndex > progress.matchIndex());
    Law.require(counts, "Bounded appends: %s counts appends as unanswered that %s has acknowledged: %s", leader, follower, progress);
  }
}
