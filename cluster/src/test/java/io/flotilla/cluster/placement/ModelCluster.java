package io.flotilla.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryReply;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.ShardLoad;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.raft.PeerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A cluster in which each planned change is complete at once. */
final class ModelCluster {
  static final long MAX_SHARD_BYTES = 1_000_000;

  final SortedMap<String, Duration> silences = new TreeMap<>();
  final Map<String, Duration> sinceStalls = new HashMap<>();
  final Map<String, Long> freeBytes = new HashMap<>();
  final Map<String, ShardLoad> loads = new HashMap<>();
  final SortedSet<String> calmShards = new TreeSet<>();
  Registry registry = Registry.EMPTY;
  int replicationFactor = 3;
  private final Map<String, SortedSet<PeerId>> voters = new HashMap<>();
  private final Map<String, String> leaders = new HashMap<>();

  /** A cluster with a node in each of these zones. All groups begin on the first three nodes, and all shards in g1. It has no {@code meta}. */
  ModelCluster(List<String> zones, int groups, int shards) {
    zones.forEach(this::addNode);
    IntStream.rangeClosed(1, groups).forEach(number -> addGroup("g" + number, List.copyOf(registry.nodes().keySet())));
    IntStream.range(1, shards).forEach(number -> apply(new RegistryCommand.SplitShard("s1", "%03d".formatted(shards - number))));
  }

  /** A cluster whose groups {@code meta} and g1 begin on all nodes, as in a real one. {@code zones} is like "a b c*". */
  static ModelCluster founded(int replicationFactor, String zones) {
    ModelCluster cluster = new ModelCluster(List.of(zones.split(" ")), 0, 1);
    cluster.replicationFactor = replicationFactor;
    List.of(Registry.META, "g1").forEach(id -> cluster.addGroupOn(id, cluster.registry.nodes().keySet()));
    return cluster;
  }

  /** A star after the zone makes the node a witness. */
  String addNode(String zone) {
    String id = "n" + (registry.nodes().size() + 1) + (zone.endsWith("*") ? PeerId.WITNESS_SUFFIX : "");
    apply(new RegistryCommand.RegisterNode(id, "host", 1, Optional.empty(), zone.replace("*", ""), "folder"));
    return id;
  }

  /** Adds a group on the first three of these nodes. */
  void addGroup(String id, List<String> nodes) {
    addGroupOn(id, nodes.subList(0, Math.min(3, nodes.size())));
  }

  /** The sorted zones of the group's voters, with a star for a witness. */
  String zonesOf(String groupId) {
    return registry.groups().get(groupId).inForce().voters().stream()
        .map(node -> registry.nodes().get(node).zone() + (PeerId.isWitness(node) ? "*" : "")).sorted().collect(Collectors.joining(" "));
  }

  void lose(String node) {
    silences.put(node, Duration.ofHours(1));
    apply(new RegistryCommand.SetNodeState(node, NodeState.LOST));
  }

  void addGroupOn(String id, Collection<String> nodes) {
    apply(new RegistryCommand.AddGroup(id, new TreeSet<>(nodes), "request", false));
    apply(new RegistryCommand.MembersInForce(id, registry.number()));
  }

  /** Replaces the map by one with a shard in each of these groups. */
  void putShardsInto(List<String> groups) {
    ShardMap map = new ShardMap(IntStream.range(0, groups.size())
        .mapToObj(i -> new Shard("s" + i, "a".repeat(i), groups.get(i), false, Optional.empty())).toList());
    registry = new Registry(registry.number(), registry.nodes(), registry.groups(), registry.removedGroups(), map, registry.history(), Optional.empty());
  }

  void apply(RegistryCommand command) {
    var outcome = registry.apply(command);
    assertThat(outcome.reply()).isInstanceOf(RegistryReply.Accepted.class);
    registry = outcome.next();
    if (command instanceof RegistryCommand.MembersInForce report) {
      GroupEntry group = registry.groups().get(report.id());
      voters.put(group.id(), new TreeSet<>(group.inForce().voters().stream().map(group::peer).toList()));
    }
  }

  Survey survey() {
    SortedMap<String, NodeReport> reports = new TreeMap<>();
    registry.nodes().keySet().stream().filter(node -> !silences.containsKey(node)).forEach(node -> {
      SortedMap<String, NodeReport.Replica> replicas = new TreeMap<>();
      registry.groupsOn(node).forEach(id ->
          replicas.put(id, new NodeReport.Replica(node.equals(leader(id)), 1, true, 100, voters.get(id))));
      Duration uptime = Probation.reportedUptime(Duration.ofHours(1), Optional.ofNullable(sinceStalls.get(node)));
      reports.put(node, new NodeReport(freeBytes.getOrDefault(node, 1L << 40), uptime, replicas));
    });
    SortedMap<String, ShardLoad> all = new TreeMap<>(loads);
    registry.shards().shards().forEach(shard -> all.putIfAbsent(shard.id(), load(1, 10, 0)));
    return new Survey(new PlacementSettings(replicationFactor, Duration.ofMinutes(15), true, 0, MAX_SHARD_BYTES, 1), registry, reports,
        silences, new TreeSet<>(), all, calmShards);
  }

  /** A load for s1, whose size has its middle at "0", and whose operations have theirs at "00". */
  static ShardLoad load(long keys, long bytes, long operationsPerSecond) {
    return new ShardLoad(new KeyRange("", ""), keys, bytes, Optional.of("0"), operationsPerSecond, Optional.of("00"));
  }

  private String leader(String groupId) {
    List<String> alive = registry.groups().get(groupId).inForce().voters().stream()
        .filter(node -> !silences.containsKey(node) && !PeerId.isWitness(node)).toList();
    return alive.contains(leaders.getOrDefault(groupId, "")) ? leaders.get(groupId) : alive.stream().findFirst().orElse("");
  }

  List<PlanStep> plan(PlanStep.Subject subject) {
    return Plan.of(survey()).steps().stream().filter(step -> step.subject() == subject).toList();
  }

  /** Carries out one plan after the other, until no step with this subject starts any more. Returns the changes in their order. */
  List<String> settle(PlanStep.Subject subject) {
    List<String> done = new ArrayList<>();
    while (true) {
      List<PlanStep> starting = plan(subject).stream().filter(step -> step.waitingFor().isEmpty()).toList();
      if (starting.isEmpty()) {
        return done;
      }
      for (PlanStep step : starting) {
        done.add(step.change());
        if (step.action() instanceof PlanStep.Action.TransferLeadership transfer) {
          leaders.put(transfer.groupId(), transfer.to());
        }
      }
      assertThat(done).as("plans must come to an end").hasSizeLessThan(1_000);
      new Plan(starting).commands().forEach(this::apply);
      completeChanges();
    }
  }

  void completeChanges() {
    registry.groups().values().stream().filter(group -> !group.settled())
        .forEach(group -> apply(new RegistryCommand.MembersInForce(group.id(), group.desiredNumber())));
    registry.groups().values().forEach(group -> group.departing().forEach(node -> apply(new RegistryCommand.ReplicaRemoved(group.id(), node))));
    registry.shards().shards().stream().flatMap(shard -> shard.move().stream()).forEach(move -> {
      apply(new RegistryCommand.ShardHandedOver(move.number()));
      apply(new RegistryCommand.MoveEnded(move.number(), 0, Duration.ZERO));
    });
  }
}
