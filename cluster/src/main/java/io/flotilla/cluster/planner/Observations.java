package io.flotilla.cluster.planner;

import io.flotilla.cluster.placement.NodeReport;
import io.flotilla.cluster.placement.PlacementSettings;
import io.flotilla.cluster.placement.Survey;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.ShardLoad;
import io.flotilla.cluster.sharding.ShardMap;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one planner has seen since it became active. All times are measured with its own monotonic clock, and a new planner starts counting again.
 * So a repair, a merge or the end of a pause may come late, but never early. Not thread-safe.
 */
final class Observations {
  /** Operations are averaged over about this time. Otherwise noise would cause moves. */
  private static final Duration AVERAGE = Duration.ofMinutes(1);
  private static final long CALM_OPERATIONS_PER_SECOND = 2_500;
  private static final Duration CALM_TIME = Duration.ofHours(1);

  private record Measured(ShardLoad load, long nanos, long calmSinceNanos) {}

  private final SortedMap<String, NodeReport> reports = new TreeMap<>();
  private final Map<String, Long> silentSinceNanos = new HashMap<>();
  /** By {@link NodeEntry#stateNumber}, so that a new pause starts from the beginning. */
  private final Map<Long, Long> pausedSinceNanos = new HashMap<>();
  private final Map<KeyRange, Measured> shards = new HashMap<>();
  /** By node, the reads that it has answered as a follower. They count with the leader's next report. */
  private final SortedMap<String, Map<KeyRange, ShardLoad>> followerReads = new TreeMap<>();

  void onReport(Reporter.Report report, ShardMap map, long nowNanos) {
    reports.put(report.node(), report.report());
    silentSinceNanos.remove(report.node());
    Map<KeyRange, ShardLoad> reads = new HashMap<>();
    followerReads.put(report.node(), reads);
    for (ShardLoad load : report.shards()) {
      String group = map.shardsOf(load.range()).getFirst().group();
      if (report.report().replicas().getOrDefault(group, NodeReport.Replica.NONE).leads()) {
        shards.merge(load.range(), new Measured(withFollowers(load), nowNanos, nowNanos), Observations::average);
      } else {
        reads.put(load.range(), load);
      }
    }
  }

  /** The busiest replica knows best where to split. */
  private ShardLoad withFollowers(ShardLoad ofLeader) {
    List<ShardLoad> all = Stream.concat(Stream.of(ofLeader),
        followerReads.values().stream().map(reads -> reads.get(ofLeader.range())).filter(Objects::nonNull)).toList();
    ShardLoad busiest = Collections.max(all, Comparator.comparingLong(ShardLoad::operationsPerSecond));
    return new ShardLoad(ofLeader.range(), ofLeader.keys(), ofLeader.sizeBytes(), ofLeader.middle(),
        all.stream().mapToLong(ShardLoad::operationsPerSecond).sum(), busiest.busyMiddle());
  }

  private static Measured average(Measured before, Measured now) {
    double weight = Math.min(1, (now.nanos() - before.nanos()) / (double) AVERAGE.toNanos());
    long operations = Math.round(weight * now.load().operationsPerSecond() + (1 - weight) * before.load().operationsPerSecond());
    return new Measured(now.load().withOperationsPerSecond(operations), now.nanos(),
        operations < CALM_OPERATIONS_PER_SECOND ? before.calmSinceNanos() : now.nanos());
  }

  void onNoReport(String node, long nowNanos) {
    reports.remove(node);
    followerReads.remove(node);
    silentSinceNanos.putIfAbsent(node, nowNanos);
  }

  boolean isSilent(String node) {
    return silentSinceNanos.containsKey(node);
  }

  /** Also forgets the nodes and shards that the registry no longer has. */
  Survey survey(PlacementSettings settings, Registry registry, long nowNanos) {
    Set<String> nodes = registry.currentNodes().stream().map(NodeEntry::id).collect(Collectors.toSet());
    reports.keySet().retainAll(nodes);
    followerReads.keySet().retainAll(nodes);
    silentSinceNanos.keySet().removeIf(node -> registry.nodes().containsKey(node) && !nodes.contains(node));
    SortedMap<String, Duration> silences = new TreeMap<>();
    silentSinceNanos.forEach((node, since) -> silences.put(node, Duration.ofNanos(nowNanos - since)));

    Map<KeyRange, String> shardIds = registry.shards().shards().stream().collect(Collectors.toMap(registry.shards()::rangeOf, Shard::id));
    shards.keySet().retainAll(shardIds.keySet());
    SortedMap<String, ShardLoad> loads = new TreeMap<>();
    SortedSet<String> calm = new TreeSet<>();
    shards.forEach((range, measured) -> {
      loads.put(shardIds.get(range), measured.load());
      if (measured.nanos() - measured.calmSinceNanos() >= CALM_TIME.toNanos()) {
        calm.add(shardIds.get(range));
      }
    });
    return new Survey(settings, registry, new TreeMap<>(reports), silences, endedPauses(registry, nowNanos), loads, calm);
  }

  private SortedSet<String> endedPauses(Registry registry, long nowNanos) {
    return registry.currentNodes().stream().filter(node -> node.state() == NodeState.PAUSED
        && nowNanos - pausedSinceNanos.computeIfAbsent(node.stateNumber(), _ -> nowNanos) >= node.pause().toNanos())
        .map(NodeEntry::id).collect(Collectors.toCollection(TreeSet::new));
  }
}
