package io.flotilla.cluster.registry;

import io.flotilla.cluster.MapChanges;
import io.flotilla.cluster.sharding.ShardChange;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/** The difference between two registries, which a node gets in place of the whole. A node never leaves the registry. */
@Since(3)
record RegistryChange(long number, SortedMap<String, NodeEntry> nodes, SortedMap<String, GroupEntry> groups,
    List<String> goneGroups,
    SortedMap<String, SortedSet<String>> removedGroups, ShardChange shards, HistoryChange history,
    Optional<Boolean> balancing) {
  static final RecordCodec<RegistryChange> CODEC = RecordCodec.of(RegistryChange.class);

  /** The first byte of an answer with a change. No registry begins with it, because that would be the number -1. */
  static final byte TAG = 1;

  /** {@code added} has the new entries, and the oldest number afterwards. */
  @Since(3)
  record HistoryChange(ShardHistory added, List<Long> goneMoves, List<Long> goneChanges) {
    static HistoryChange between(ShardHistory before, ShardHistory after) {
      return new HistoryChange(new ShardHistory(MapChanges.changed(before.endedMoves(), after.endedMoves()),
          MapChanges.changed(before.changes(), after.changes()), after.oldestNumber()),
          MapChanges.gone(before.endedMoves(), after.endedMoves()), MapChanges.gone(before.changes(), after.changes()));
    }

    ShardHistory applyTo(ShardHistory before) {
      return new ShardHistory(MapChanges.apply(before.endedMoves(), added.endedMoves(), goneMoves),
          MapChanges.apply(before.changes(), added.changes(), goneChanges), added.oldestNumber());
    }
  }

  static RegistryChange between(Registry before, Registry after) {
    return new RegistryChange(after.number(), MapChanges.changed(before.nodes(), after.nodes()),
        MapChanges.changed(before.groups(), after.groups()), MapChanges.gone(before.groups(), after.groups()),
        after.removedGroups(),
        ShardChange.between(before.shards(), after.shards()), HistoryChange.between(before.history(), after.history()),
        after.balancing());
  }

  Registry applyTo(Registry before) {
    return new Registry(number, MapChanges.apply(before.nodes(), nodes, List.of()),
        MapChanges.apply(before.groups(), groups, goneGroups),
        removedGroups, shards.applyTo(before.shards()), history.applyTo(before.history()), balancing);
  }
}
