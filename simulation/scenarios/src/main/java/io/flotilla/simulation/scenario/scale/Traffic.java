package io.flotilla.simulation.scenario.scale;

import io.flotilla.raft.actor.RaftClientProtocol;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts what each node sends and receives, in a stretch of virtual time. */
final class Traffic {
  /** For each second, sent and received together. */
  record Rate(double messages, double bytes) {}

  private static final class Count {
    long messages;
    long bytes;
  }

  private final Map<String, Count> byNode = new HashMap<>();
  private final Map<String, Long> replyBytes = new HashMap<>();
  private final double seconds;

  /** Lets this much time pass. */
  Traffic(World world, Duration time) {
    seconds = time.toMillis() / 1000.0;
    world.network().countWith(this::count);
    world.advance(time);
    world.network().countWith((_, _, _, _) -> { });
  }

  private void count(Node from, Node to, Object message, int bytes) {
    for (Node node : List.of(from, to)) {
      Count count = byNode.computeIfAbsent(node.id(), _ -> new Count());
      count.messages++;
      count.bytes += bytes;
    }
    if (message instanceof RaftClientProtocol.Replies) {
      replyBytes.merge(from.id(), (long) bytes, Long::sum);
    }
  }

  /** The mean of these nodes. */
  Rate of(List<String> nodes) {
    List<Count> counts = nodes.stream().map(node -> byNode.getOrDefault(node, new Count())).toList();
    return new Rate(counts.stream().mapToLong(count -> count.messages).average().orElseThrow() / seconds,
        counts.stream().mapToLong(count -> count.bytes).average().orElseThrow() / seconds);
  }

  /** What the node's replicas have answered in all. */
  long replyBytesOf(String node) {
    return replyBytes.getOrDefault(node, 0L);
  }
}
