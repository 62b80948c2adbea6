package io.flotilla.simulation.world;

import io.flotilla.simulation.law.LawBroken;
import java.time.Duration;
import java.util.List;

/** The law that a replica needs only one database and one folder of a snapshot, and that a removed replica leaves neither. */
public final class NoLeftovers {
  /** A leader keeps files for a silent follower for one minute, and notices its end a little later. */
  private static final Duration QUIET = Duration.ofSeconds(70);
  private static final Duration POLL = Duration.ofMillis(250);

  private NoLeftovers() {}

  /** Lets time pass until the running nodes have nothing else. Call this when faults and requests have ended. */
  public static void expect(World world) {
    long untilNanos = world.nowNanos() + QUIET.toNanos();
    for (List<String> found = find(world); !found.isEmpty(); found = find(world)) {
      LawBroken.require(world.nowNanos() < untilNanos, "NoLeftovers", "after %s: %s", QUIET, found);
      world.advance(POLL);
    }
  }

  private static List<String> find(World world) {
    return world.nodes().stream().filter(Node::isUp).flatMap(node -> node.disk().records().leftovers().stream()).toList();
  }
}
