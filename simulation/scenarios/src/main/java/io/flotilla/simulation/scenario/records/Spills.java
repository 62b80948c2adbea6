package io.flotilla.simulation.scenario.records;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.NoLeftovers;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.SimulatedRecords;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;

/** Support for scenarios in which n1 and n2 spill their records. The other nodes keep them in memory until a leader sends files. */
public final class Spills {
  static final List<String> ON_DISK = List.of("n1", "n2");
  static final int LIMIT_BYTES = 1024;
  static final Duration LIMIT = Duration.ofSeconds(60);

  private Spills() {}

  /** The scenario with these limits. At its end, the disks must have no leftovers. */
  public static Scenario during(Scenario scenario) {
    return new Scenario(scenario.id(), scenario.title(), world -> {
      ON_DISK.forEach(node -> world.recordLimits().set(node, LIMIT_BYTES));
      scenario.play().accept(world);
      NoLeftovers.expect(world);
    });
  }

  /** Writes a large value through the node {@code door}, until n1 and n2 have spilled all earlier writes of the key's group. */
  public static void force(World world, ClusterSimulation cluster, String door, String key) {
    long untilNanos = world.nowNanos() + LIMIT.toNanos();
    for (String id : ON_DISK) {
      SimulatedRecords records = world.node(id).disk().records();
      int wanted = records.count(SimulatedRecords.Step.KEEP) + 2; // The first one may have begun before this call.
      while (records.count(SimulatedRecords.Step.KEEP) < wanted) {
        require(world.nowNanos() < untilNanos, "Progress", "%s does not spill within %s", id, LIMIT);
        cluster.put(door, key, "x".repeat(LIMIT_BYTES));
        world.advance(Duration.ofMillis(30));
      }
    }
  }

  /** Returns at the very moment at which the node's disk has completed this step again. */
  static void await(Node node, SimulatedRecords.Step step) {
    SimulatedRecords records = node.disk().records();
    int before = records.count(step);
    require(node.world().kernel().until(() -> records.count(step) > before, LIMIT), "Progress",
        "%s does not reach the step %s within %s", node, step, LIMIT);
  }

  static void restart(Node node) {
    node.crash();
    node.world().advance(Duration.ofMillis(10));
    node.start();
  }
}
