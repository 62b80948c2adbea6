package io.flotilla.simulation.scenario.transaction;

import static io.flotilla.simulation.law.LawBroken.require;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.codec.Level;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.VoteCommand;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.client.KvSettings;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.transaction.Transactions;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.cluster.Installation;
import io.flotilla.simulation.kernel.Kernel;
import io.flotilla.simulation.kv.ListHistory;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.scenario.Gate;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Support for directed scenarios of transactions. The key {@link #A} is in g1, on n1 to n3. The key {@link #B} is in g2, on the last three nodes.
 * One client sends its requests through a {@link Gate}. At the end, no lock may remain, and the recorded batches must be strictly serializable.
 */
final class TransactionStory {
  static final String A = "00{a}";
  static final String B = "02{b}";
  static final Predicate<GroupRequest> TO_G2 = request -> request.groupId().equals("g2");
  static final Predicate<GroupRequest> PREPARES = Gate.commands(VoteCommand.Prepare.class);
  static final Predicate<GroupRequest> COMMITS = Gate.commands(VoteCommand.Commit.class);
  static final String CONFIG = "flotilla { cluster.balance = off, raft { snapshot-after-entries = 20, log-cache-size = 4 KiB }, kv.history-size = 4 KiB }";

  /** The clients' node. */
  private static final String DOOR = "n1";
  private static final Duration SETTLE_LIMIT = Duration.ofSeconds(8);

  final World world;
  final ClusterSimulation cluster;
  final ShardStory shards;
  final ListHistory history = new ListHistory();
  final Gate gate;
  final KvClient gated;

  /** By node, if the story has such clients. */
  private final Map<String, KvClient> forwarding = new HashMap<>();

  private TransactionStory(World world, int nodes, int level, boolean forwards) {
    this.world = world;
    cluster = ClusterSimulation.of(world, 3, nodes - 3).config(CONFIG);
    if (forwards) {
      cluster.with(this::addForwardingClient);
    }
    if (level < Level.HIGHEST) {
      foundAt(level);
    }
    world.nodes().forEach(Node::start);
    shards = new ShardStory(world, cluster, DOOR, 2, 2);
    shards.expect(() -> cluster.registry().nodes().size() == nodes, "the nodes do not join");
    shards.executeAll(Stream.of(new RegistryCommand.AddGroup("g2", new TreeSet<>(List.of("n" + (nodes - 2), "n" + (nodes - 1), "n" + nodes)), "story", true)));
    cluster.expectDone(ShardStory.LIMIT, () -> move(B, "g2"));
    shards.expect(() -> !shards.isMoving(), "the first move does not end");
    shards.expect(() -> Stream.of("g1", "g2").allMatch(group -> cluster.levels().of(group) == level), "the groups are not raised");
    gate = new Gate(cluster.groups(DOOR));
    gated = cluster.newClient(DOOR, gate);
    expectApplied(record(gated, appendToBoth()));
    settle();
  }

  private Service addForwardingClient(NodeContext node) {
    forwarding.put(node.self().id(), KvClients.ofNode(node, KvSettings.from(ConfigFactory.defaultReference())));
    return new Service() {};
  }

  /** Older programs found the cluster. It keeps their level, because the upgrade is never finished. */
  private void foundAt(int level) {
    for (Node node : world.nodes()) {
      cluster.install(node.id(), Installation.of(node.id()).withHighestLevel(level));
      node.start();
    }
    cluster.put(DOOR, "old", "value");
    for (Node node : world.nodes()) {
      node.crash();
      cluster.install(node.id(), Installation.of(node.id()));
    }
  }

  /** With four nodes, the leader of g2 is never on the clients' node. With five, g2 alone can lose its majority. */
  static Scenario of(String id, String title, int nodes, Consumer<TransactionStory> play) {
    return of(id, title, nodes, Level.HIGHEST, play);
  }

  static Scenario of(String id, String title, int nodes, int level, Consumer<TransactionStory> play) {
    return scenario(id, title, world -> new TransactionStory(world, nodes, level, false), play);
  }

  /** Each node also has the client of a real node, which {@link #forwarding} returns. */
  static Scenario withForwarding(String id, String title, int nodes, Consumer<TransactionStory> play) {
    return scenario(id, title, world -> new TransactionStory(world, nodes, Level.HIGHEST, true), play);
  }

  private static Scenario scenario(String id, String title, Function<World, TransactionStory> begin, Consumer<TransactionStory> play) {
    return new Scenario(id, title, world -> {
      TransactionStory story = begin.apply(world);
      play.accept(story);
      end(story.shards, story.history, story.other(), List.of(A, B));
    });
  }

  static void end(ShardStory shards, ListHistory history, KvClient client, List<String> keys) {
    Kernel kernel = shards.world().kernel();
    settle(shards);
    for (String key : keys) {
      KvRequest.Batch batch = new KvRequest.Batch(List.of(history.append(key)));
      Consumer<KvReply> recorder = history.begin(batch);
      KvReply reply = kernel.await(client.execute(batch));
      require(reply instanceof KvReply.BatchApplied, "Locks end", "%s cannot be written at the end: %s", key, reply);
      recorder.accept(reply);
    }
    history.check(keys, key -> kernel.await(client.get(key))).ifPresent(violation -> {
      throw new LawBroken("No cycles", violation);
    });
  }

  private static void settle(ShardStory shards) {
    long untilNanos = shards.world().nowNanos() + SETTLE_LIMIT.toNanos();
    while (!shards.cluster().votes().isSettled()) {
      require(shards.world().nowNanos() < untilNanos, "Locks end", "a transaction is not finished within %s", SETTLE_LIMIT);
      shards.advance(20);
    }
  }

  void settle() {
    settle(shards);
  }

  /** A client without a gate. */
  CoordinationClient other() {
    return cluster.client(DOOR);
  }

  KvClient forwarding(String node) {
    return forwarding.get(node);
  }

  Transactions transactions(KvClient client) {
    return cluster.transactions(DOOR, client);
  }

  <T> T await(CompletionStage<T> result) {
    return world.kernel().await(result);
  }

  KvRequest.Batch appendToBoth() {
    return new KvRequest.Batch(List.of(history.append(A), history.append(B)));
  }

  static KvRequest.Get get(String key) {
    return new KvRequest.Get(Key.of(key), KvRequest.Consistency.LINEARIZABLE);
  }

  CompletableFuture<KvReply> record(KvClient client, KvRequest.Batch batch) {
    Consumer<KvReply> recorder = history.begin(batch);
    return client.execute(batch).whenComplete((reply, _) -> recorder.accept(reply)).toCompletableFuture();
  }

  CompletionStage<ClusterAdmin.AdminReply> move(String key, String group) {
    return shards.changes().execute(new RegistryCommand.MoveShard(shards.shards().shardOf(Key.of(key).utf8()).id(), group, false));
  }

  void split(String at) {
    cluster.expectDone(ShardStory.LIMIT, () -> shards.admin().split(shards.shards().shardOf(Key.of(at).utf8()).id(), Optional.of(at)));
  }

  /** Waits until the gate holds a request, and all others have had time to arrive. */
  void reachGate() {
    shards.expect(gate::isHolding, "the transaction does not reach the gate");
    shards.advance(50);
  }

  void expectApplied(CompletionStage<KvReply> request) {
    expectReply(request, KvReply.BatchApplied.class);
  }

  void expectReply(CompletionStage<KvReply> request, Class<? extends KvReply> type) {
    KvReply reply = await(request);
    require(type.isInstance(reply), "Contract", "the reply should be %s, not %s", type.getSimpleName(), reply);
  }

  /** Both keys have version 1 at the start. */
  void expectVersion(long version, String... keys) {
    for (String key : keys) {
      KvReply reply = await(other().get(key));
      require(reply instanceof KvReply.Found found && found.version() == version, "Contract", "%s should have version %d: %s", key, version, reply);
    }
  }

  /** Needs five nodes. */
  void withoutMajorityOfG2(Runnable meanwhile) {
    List<Node> majority = List.of(world.node("n4"), world.node("n5"));
    majority.forEach(Node::crash);
    meanwhile.run();
    majority.forEach(Node::start);
  }
}
