package io.flotilla.simulation.scenario.scale;

import static io.flotilla.simulation.law.LawBroken.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.placement.Survey;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.kv.KvReply;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * Counts the traffic of a {@link LargeCluster} at rest and under load. Then it loses a node and a zone, while clients
 * write.
 */
final class ScaleRun {
  static final int WRITES_PER_SECOND = 5;

  /** Two of the planner's rounds. */
  private static final Duration WINDOW = Duration.ofSeconds(10);
  private static final Duration SECOND = Duration.ofSeconds(1);

  /** An ordinary node has no replica of {@code meta}. */
  record Costs(Traffic.Rate ofOrdinaryNode, Traffic.Rate ofLeader) {}

  /** {@code mostReceivers} is the number of nodes that were getting a replica at the same moment. */
  record Repair(long replicas, Duration time, long mostReceivers) {}

  /** {@code changeBytes} is what the leader of {@code meta} sends to all nodes together after a change of one shard. */
  record Figures(Survey survey, Costs atRest, Costs underLoad, long registryBytes, long changeBytes, Repair ofNode,
      Repair ofZone) {}

  private final World world;
  private final LargeCluster large;
  private final ClusterSimulation cluster;
  private final SortedMap<String, String> acknowledged = new TreeMap<>();
  private List<String> writers = List.of();
  private long writes;
  private long mostReceivers;

  private ScaleRun(World world, int nodes) {
    this.world = world;
    this.large = new LargeCluster(world, nodes);
    this.cluster = large.cluster;
  }

  /** Throws if a law is broken. */
  static Figures play(World world, int nodes) {
    return new ScaleRun(world, nodes).play();
  }

  private Figures play() {
    Survey survey = large.overview().survey();
    world.advance(SECOND.multipliedBy(3));
    Costs atRest = costsOf(new Traffic(world, WINDOW));
    long registryBytes = Registry.CODEC.encode(cluster.registry()).length;
    long changeBytes = changeOneShard();
    writers = world.nodes().stream().map(Node::id).toList();
    write();
    world.advance(SECOND.multipliedBy(2));
    Costs underLoad = costsOf(new Traffic(world, WINDOW.dividedBy(2)));
    writers = List.of(LargeCluster.CLIENT);
    Repair ofNode = loseNode();
    Repair ofZone = loseZone();
    writers = List.of();
    checkWrites();
    return new Figures(survey, atRest, underLoad, registryBytes, changeBytes, ofNode, ofZone);
  }

  private Costs costsOf(Traffic traffic) {
    return new Costs(traffic.of(ordinaryNodes()), traffic.of(List.of(leader())));
  }

  private List<String> ordinaryNodes() {
    return world.nodes().stream().map(Node::id).filter(node -> !cluster.registry().hasReplica(Registry.META, node))
        .toList();
  }

  private String leader() {
    return cluster.leader(Registry.META).orElseThrow();
  }

  /** Only the answers beyond those of a second at rest count. */
  private long changeOneShard() {
    long quietBytes = new Traffic(world, SECOND).replyBytesOf(leader());
    Shard shard = cluster.registry().shards().shards().getLast();
    var _ = new RegistryClient(cluster.groups(leader()))
        .execute(new RegistryCommand.MoveShard(shard.id(), shard.group(), true), SECOND);
    long bytes = new Traffic(world, SECOND).replyBytesOf(leader()) - quietBytes;
    require(world.nodes().stream().allMatch(node -> cluster.view(node.id()).shards().shards().getLast().pinned()),
        "Progress", "a node has not learnt of the change within a second");
    return bytes;
  }

  /** Each write is to a key of its own. */
  private void write() {
    for (String node : writers) {
      String value = Long.toString(++writes);
      String key = large.anyKey() + "/" + value;
      var _ = cluster.client(node).put(key, value.getBytes(UTF_8)).thenAccept(reply -> {
        if (reply instanceof KvReply.Written) {
          acknowledged.put(key, value);
        }
      });
    }
    world.after(SECOND.dividedBy(WRITES_PER_SECOND), this::write);
  }

  /** The time includes {@link LargeCluster#REPAIR_AFTER}. */
  private Repair loseNode() {
    String node = ordinaryNodes().getLast();
    world.node(node).crash();
    return awaitRepair(List.of(node), () -> { });
  }

  /** The planner leaves so many silent nodes alone, so the operator drains them. The time begins with the first drain. */
  private Repair loseZone() {
    List<String> nodes = large.nodesIn(LargeCluster.ZONES.getLast());
    nodes.stream().map(world::node).filter(Node::isUp).forEach(Node::crash);
    large.await("all groups have a leader again",
        registry -> registry.groups().keySet().stream().allMatch(id -> cluster.leader(id).isPresent()));
    return awaitRepair(nodes, () -> nodes.forEach(node -> large.await(node + " is draining", registry -> {
      var _ = world.kernel().await(cluster.placement(LargeCluster.CLIENT).drain(node, Duration.ZERO));
      noteReceivers(cluster.registry());
      return cluster.registry().nodes().get(node).state() == NodeState.DRAINING;
    })));
  }

  private Repair awaitRepair(List<String> dead, Runnable operator) {
    long replicas = dead.stream().mapToLong(node -> cluster.registry().groupsOn(node).size()).sum();
    long startNanos = world.nowNanos();
    mostReceivers = 0;
    operator.run();
    large.await("all groups are repaired", registry -> {
      noteReceivers(registry);
      return registry.groups().values().stream()
          .allMatch(group -> group.settled() && Collections.disjoint(group.replicas().keySet(), dead));
    });
    require(cluster.registry().groups().values().stream()
        .allMatch(group -> group.inForce().voters().size() >= LargeCluster.ZONES.size()),
        "Placement", "a group has too few replicas");
    return new Repair(replicas, Duration.ofNanos(world.nowNanos() - startNanos), mostReceivers);
  }

  private void noteReceivers(Registry registry) {
    mostReceivers = Math.max(mostReceivers, registry.groups().values().stream()
        .flatMap(group -> group.desired().voters().stream().filter(node -> !group.inForce().voters().contains(node)))
        .distinct().count());
  }

  private void checkWrites() {
    SortedMap<String, String> unread = new TreeMap<>(acknowledged);
    require(unread.size() > writes / 2, "Progress", "only %d of %d writes were acknowledged", unread.size(), writes);
    large.await("all acknowledged writes are read", _ -> {
      world.kernel().await(Asks.gather(List.copyOf(unread.keySet()).stream().limit(500).map(key -> read(key, unread))));
      return unread.isEmpty();
    });
  }

  private CompletionStage<Void> read(String key, Map<String, String> unread) {
    return cluster.client(LargeCluster.CLIENT).get(key).thenAccept(reply -> {
      if (!(reply instanceof KvReply.Unavailable || reply instanceof KvReply.OutcomeUnknown)) {
        String value = unread.remove(key);
        world.check(reply instanceof KvReply.Found found && new String(found.value(), UTF_8).equals(value),
            "Acknowledged writes", "%s = %s was acknowledged, and now it is %s", key, value, reply);
      }
    });
  }
}
