package io.flotilla.simulation.scenario.scale;

import static io.flotilla.simulation.law.LawBroken.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cluster.client.LevelClient;
import io.flotilla.cluster.planner.Overview;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryReply;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.codec.Level;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * A cluster in three zones, with 20 replicas on each node and ten shards in each group. Its keys are numbers of six
 * digits.
 */
final class LargeCluster {
  static final List<String> ZONES = List.of("a", "b", "c");
  static final Duration REPAIR_AFTER = Duration.ofSeconds(5);
  static final String CLIENT = "n1";

  private static final int REPLICAS_PER_NODE = 20;
  private static final int SHARDS_PER_GROUP = 10;
  private static final int KEYS_PER_SHARD = 100;
  private static final int COMMANDS_PER_PLAN = 1_000;
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final Duration POLL = Duration.ofMillis(100);

  final World world;
  final ClusterSimulation cluster;
  private final int groups;

  LargeCluster(World world, int nodes) {
    this.world = world;
    groups = nodes * REPLICAS_PER_NODE / ZONES.size();
    cluster = ClusterSimulation.of(world, ZONES.size(), nodes - ZONES.size()).zones(ZONES.toArray(String[]::new))
        .config("flotilla { cluster { balance = off, repair-after = %d s }, kv.shards = %d }"
            .formatted(REPAIR_AFTER.toSeconds(), groups * SHARDS_PER_GROUP));
    world.nodes().forEach(Node::start);
    await("all nodes have joined", registry -> registry.nodes().size() == nodes && !registry.groups().isEmpty());
    await("the cluster has its level",
        _ -> world.kernel().await(new LevelClient(cluster.groups(CLIENT)).read("g1")).orElse(0) == Level.HIGHEST);
    addGroups();
    addShards();
    execute(List.of(new RegistryCommand.SetBalancing(true)));
    awaitBalance();
  }

  String anyKey() {
    return keyOf(world.random().nextInt(groups * SHARDS_PER_GROUP * KEYS_PER_SHARD));
  }

  private static String keyOf(int number) {
    return String.format(Locale.ROOT, "%06d", number);
  }

  /** Each gets one of the emptiest nodes of each zone, as from the planner. */
  private void addGroups() {
    Map<String, Integer> replicas = new TreeMap<>();
    world.nodes().forEach(node -> replicas.put(node.id(), cluster.registry().groupsOn(node.id()).size()));
    List<RegistryCommand> commands = new ArrayList<>();
    for (int number = 2; number <= groups; number++) {
      SortedSet<String> voters = new TreeSet<>(ZONES.stream().map(zone -> emptiestOf(nodesIn(zone), replicas)).toList());
      voters.forEach(node -> replicas.merge(node, 1, Integer::sum));
      commands.add(new RegistryCommand.AddGroup("g" + number, voters, "request-" + number, false));
    }
    execute(commands);
    await("all groups have started", registry -> registry.groups().values().stream().allMatch(GroupEntry::settled));
  }

  private String emptiestOf(List<String> nodes, Map<String, Integer> replicas) {
    List<String> shuffled = new ArrayList<>(nodes);
    Collections.shuffle(shuffled, world.random());
    return Collections.min(shuffled, Comparator.comparing(replicas::get));
  }

  List<String> nodesIn(String zone) {
    return cluster.registry().currentNodes().stream().filter(node -> node.zone().equals(zone)).map(NodeEntry::id).toList();
  }

  /** One shard moves to each group, and is split there. That needs only a tenth of the moves. */
  private void addShards() {
    split(SHARDS_PER_GROUP);
    List<Shard> shards = cluster.registry().shards().shards();
    execute(IntStream.range(1, groups).<RegistryCommand>mapToObj(at ->
        new RegistryCommand.MoveShard(shards.get(at).id(), "g" + (at + 1), false)).toList());
    await("all shards have moved",
        registry -> registry.shards().shards().stream().allMatch(shard -> shard.move().isEmpty()));
    split(1);
  }

  /** From the highest key down, so that each split is of a shard that exists already. */
  private void split(int step) {
    ShardMap map = cluster.registry().shards();
    IntStream.iterate(groups * SHARDS_PER_GROUP - step, at -> at > 0, at -> at - step)
        .mapToObj(at -> keyOf(at * KEYS_PER_SHARD))
        .filter(key -> !map.shardOf(key.getBytes(UTF_8)).start().equals(key))
        .<RegistryCommand>map(key -> new RegistryCommand.SplitShard(map.shardOf(key.getBytes(UTF_8)).id(), key))
        .gather(Gatherers.windowFixed(COMMANDS_PER_PLAN)).forEachOrdered(this::execute);
  }

  void execute(List<RegistryCommand> commands) {
    RegistryClient meta = new RegistryClient(cluster.groups(CLIENT));
    await("the registry has accepted the commands", registry -> world.kernel()
        .await(meta.execute(new RegistryCommand.Planned(registry.number(), commands), LIMIT))
        .filter(RegistryReply.Accepted.class::isInstance).isPresent());
  }

  Overview overview() {
    Optional<Overview> overview = Optional.empty();
    while (overview.isEmpty()) {
      overview = world.kernel().await(cluster.planner(CLIENT).overview());
    }
    return overview.get();
  }

  private void awaitBalance() {
    await("the cluster is balanced", _ -> {
      world.advance(Duration.ofSeconds(2));
      return overview().plan().steps().isEmpty();
    });
  }

  /** Returns how long that took. */
  Duration await(String what, Predicate<Registry> holds) {
    long startNanos = world.nowNanos();
    while (!holds.test(cluster.registry())) {
      require(world.nowNanos() - startNanos < LIMIT.toNanos(), "Progress", "not within %s: %s", LIMIT, what);
      world.advance(POLL);
    }
    world.event("%s", what);
    return Duration.ofNanos(world.nowNanos() - startNanos);
  }
}
