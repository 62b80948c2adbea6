package io.flotilla.kv.backup;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.sharding.Shard;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Where the keys of a backup will be. A pure function of the registry. Without it, all keys would go to the first group,
 * and would have to fit into its nodes.
 *
 * @param commands give each group a shard with an equal share
 * @param after the registry once they have begun
 */
record RestorePlan(List<RegistryCommand> commands, Registry after) {
  /** Leaves shards that are already split or pinned where they are. Otherwise it would compete with the planner. */
  static RestorePlan of(Registry registry, List<Outline.Part> parts) {
    RestorePlan plan = new RestorePlan(List.of(), registry);
    Shard only = registry.shards().shards().getFirst();
    if (registry.shards().shards().size() > 1 || only.pinned() || only.move().isPresent()) {
      return plan;
    }
    List<String> others = registry.groups().values().stream().filter(GroupEntry::takesShards).map(GroupEntry::id)
        .filter(id -> !id.equals(only.group())).toList();
    List<String> starts = startsOf(parts, others.size() + 1);
    for (int i = starts.size() - 1; i >= 0; i--) {
      plan = plan.with(new RegistryCommand.SplitShard(only.id(), starts.get(i)));
      plan = plan.with(new RegistryCommand.MoveShard(plan.shardOf(starts.get(i)).id(), others.get(i), false));
    }
    return plan;
  }

  /** The starts of all shares but the first. There are fewer if the keys cannot be divided further. */
  private static List<String> startsOf(List<Outline.Part> parts, int shares) {
    double shareBytes = (double) Outline.bytesOf(parts) / shares;
    List<String> starts = new ArrayList<>();
    long before = 0;
    for (Outline.Part part : parts) {
      boolean beginsShare = before > 0 && before + part.bytes() / 2.0 > shareBytes * (starts.size() + 1);
      if (beginsShare && starts.size() < shares - 1) {
        starts.add(part.start());
      }
      before += part.bytes();
    }
    return starts;
  }

  private RestorePlan with(RegistryCommand command) {
    return new RestorePlan(Stream.concat(commands.stream(), Stream.of(command)).toList(), after.apply(command).next());
  }

  private Shard shardOf(String start) {
    return after.shards().shardOf(start.getBytes(StandardCharsets.UTF_8));
  }

  /** By node, the memory that its replicas will take. */
  SortedMap<String, Long> bytesByNode(List<Outline.Part> parts) {
    SortedMap<String, Long> bytes = new TreeMap<>();
    for (Outline.Part part : parts) {
      GroupEntry group = after.groups().get(shardOf(part.start()).destination());
      group.replicas().keySet().forEach(node -> bytes.merge(node, part.bytes(), Long::sum));
    }
    return bytes;
  }
}
