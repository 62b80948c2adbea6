package io.flotilla.simulation.world;

import io.flotilla.raft.actor.RaftGroupSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** The setting {@code records-in-memory} of each node. Unless a scenario changes it, all records stay in memory. */
public final class RecordLimits {
  /** The stores of most runs have only a few small records. 128 bytes hold one of them. */
  private static final List<OptionalLong> CHOICES = List.of(OptionalLong.of(128), OptionalLong.of(1024), OptionalLong.empty());

  private final RandomGenerator random;
  private final Map<String, OptionalLong> byNode = new HashMap<>();
  private final List<OptionalLong> undealt = new ArrayList<>();
  private boolean isMixed;

  /** Has a generator of its own, so that a run without a store does not depend on the limits. */
  RecordLimits(long seed) {
    random = new SplittableRandom(~seed);
  }

  /** Deals the choices out at random, so that three nodes in a row get all three. Call this before the first node starts. */
  public void mix() {
    isMixed = true;
  }

  /** From its next start, the node spills above this size. */
  public void set(String node, long bytes) {
    byNode.put(node, OptionalLong.of(bytes));
  }

  /** Whether any node may keep records on disk. */
  public boolean areInUse() {
    return isMixed || !byNode.isEmpty();
  }

  /** The settings with the node's own limit. */
  RaftGroupSettings applyTo(RaftGroupSettings settings, Node node) {
    OptionalLong limit = isMixed ? byNode.computeIfAbsent(node.id(), _ -> deal()) : byNode.get(node.id());
    return limit == null ? settings : settings.withRecordsInMemoryBytes(limit);
  }

  private OptionalLong deal() {
    if (undealt.isEmpty()) {
      undealt.addAll(CHOICES);
    }
    return undealt.remove(random.nextInt(undealt.size()));
  }
}
