package io.flotilla.simulation.scenario.zookeeper;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.throttle.Throttle;
import io.flotilla.net.Allowance;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import io.flotilla.traffic.ClientPort;
import io.flotilla.zookeeper.ZooKeeperService;
import io.flotilla.zookeeper.gateway.CloseReason;
import io.flotilla.zookeeper.gateway.Gateway;
import io.flotilla.zookeeper.gateway.GatewayEvents;
import io.flotilla.zookeeper.gateway.GatewaySettings;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.gateway.TreeOutcome;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeStateMachine;
import io.flotilla.zookeeper.wire.Opcode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** A cluster whose nodes all have a gateway, with its clients and its laws. The nodes n1 to n3 found it. Others are not started. */
final class ZooKeeperStory {
  static final String PROGRESS = "Progress";
  static final Duration LIMIT = Duration.ofSeconds(30);
  private static final int VOTERS = 3;
  private static final int MAX_FRAME_BYTES = 1_048_575;

  /** {@code config} has lines of {@code application.conf}. */
  record Setup(int nodes, TreeStateMachine.Limits limits, int maxFrameBytes, String config, boolean hasLocalReads) {
    static final Setup USUAL = new Setup(VOTERS, TreeStateMachine.Limits.USUAL, MAX_FRAME_BYTES, "", false);

    Setup withNodes(int count) {
      return new Setup(count, limits, maxFrameBytes, config, hasLocalReads);
    }

    Setup withHistoryBytes(long bytes) {
      return new Setup(nodes, limits.withHistoryBytes(bytes), maxFrameBytes, config, hasLocalReads);
    }

    Setup withSessionAnswerBytes(long bytes) {
      return new Setup(nodes, new TreeStateMachine.Limits(limits.historyBytes(), bytes), maxFrameBytes, config, hasLocalReads);
    }

    Setup withMaxFrameBytes(int bytes) {
      return new Setup(nodes, limits, bytes, config, hasLocalReads);
    }

    Setup withConfig(String lines) {
      return new Setup(nodes, limits, maxFrameBytes, lines, hasLocalReads);
    }

    Setup withLocalReads(boolean isOn) {
      return new Setup(nodes, limits, maxFrameBytes, config, isOn);
    }

    GatewaySettings gateway() {
      return new GatewaySettings(SessionLaws.TIMEOUT, SessionLaws.TIMEOUT, ModelTree.CONTAINER_DELAY, maxFrameBytes,
          4 * maxFrameBytes, 1_000, new Allowance.Fixed(10_000), List.of(), false, false, hasLocalReads, false);
    }
  }

  final World world;
  final ClusterSimulation cluster;
  /** Those of the present tree. */
  TreeLaws laws;
  private final boolean hasLocalReads;
  private ObservedTree.Replicas replicas = new ObservedTree.Replicas();
  private final Map<String, Gateway> gateways = new HashMap<>();
  private final Map<String, Throttle> throttles = new HashMap<>();
  private final List<SimulatedClient> clients = new ArrayList<>();
  private int lastValue;
  private boolean wantsTree = true;
  /** Far below the real limit, so that short pipelines pause the reading too. */
  private int maxUnansweredFrames = 16;

  ZooKeeperStory(World world) {
    this(world, Setup.USUAL);
  }

  ZooKeeperStory(World world, Setup setup) {
    this.world = world;
    hasLocalReads = setup.hasLocalReads();
    laws = new TreeLaws(world, hasLocalReads);
    cluster = ClusterSimulation.of(world, VOTERS, setup.nodes() - VOTERS).config(setup.config())
        .with(node -> startService(node, setup));
    world.nodes().stream().limit(VOTERS).forEach(Node::start);
    expect(() -> cluster.leader(TreeClient.GROUP).isPresent() && group().settled() && group().replicas().size() == VOTERS,
        "the tree gets no group");
  }

  /** A restart of the gateway must not hide a bug. */
  private record BugWatch(World world) implements GatewayEvents {
    @Override
    public void answered(Opcode opcode, long latencyNanos) {}

    @Override
    public void failed(RuntimeException bug) {
      world.fail(bug);
    }
  }

  private Service startService(NodeContext context, Setup setup) {
    Node node = world.node(context.self().id());
    ZooKeeperService service = ZooKeeperService.start(context, setup.gateway(), () -> Instant.ofEpochMilli(node.clock().millis()),
        new BugWatch(world), setup.limits());
    gateways.put(node.id(), service.gateway().orElseThrow());
    throttles.put(node.id(), context.throttles().of(ClientPort.ZOOKEEPER));
    return new Service() {
      @Override
      public Map<String, MachineFactory> kinds() {
        Map<String, MachineFactory> kinds = new TreeMap<>(service.kinds());
        kinds.replaceAll((_, real) -> (group, generation) ->
            new ObservedTree(real.create(group, generation), world, laws, replicas));
        return kinds;
      }

      @Override
      public SortedSet<String> wantedGroups() {
        return wantsTree ? service.wantedGroups() : new TreeSet<>();
      }
    };
  }

  // Nodes

  GroupEntry group() {
    return cluster.registry().groups().get(TreeClient.GROUP);
  }

  Node leader() {
    expect(() -> cluster.leader(TreeClient.GROUP).isPresent(), "the tree has no leader");
    return world.node(cluster.leader(TreeClient.GROUP).orElseThrow());
  }

  /** The first or the second follower. */
  Node follower(int index) {
    Node leader = leader();
    return group().replicas().keySet().stream().map(world::node).filter(node -> node != leader).toList().get(index);
  }

  /** Starts n4. Its gateway must ask the leader for everything. */
  Node startNodeWithoutReplica() {
    cluster.expectDone(LIMIT, () -> cluster.placement("n1").setBalancing(false));
    Node node = world.node("n4");
    node.start();
    return node;
  }

  /** Deletes the tree's group as an operator would, and lets the nodes create a new one. The clients so far are forgotten. */
  void recreateTree() {
    silenceAll();
    clients.clear();
    restartAll(false);
    cluster.expectDone(LIMIT, () -> cluster.admin("n1").deleteGroup(TreeClient.GROUP));
    SessionLaws former = laws.sessions;
    laws = new TreeLaws(world, hasLocalReads);
    laws.sessions.follow(former);
    replicas = new ObservedTree.Replicas();
    restartAll(true);
  }

  private void restartAll(boolean withTree) {
    wantsTree = withTree;
    world.nodes().forEach(Node::crash);
    world.nodes().forEach(Node::start);
    advance(5_000);
  }

  Throttle throttle(Node node) {
    return throttles.get(node.id());
  }

  /** How many snapshots the replicas have loaded. */
  int restores() {
    return replicas.restores;
  }

  /** Delays each message between nodes by a random time, so that messages overtake each other. */
  void reorderMessages() {
    world.network().setConditions(new LinkConditions(Delay.micros(50, 10_000), Delay.micros(50, 10_000), 0, 0, 0, 0));
  }

  TreeClient tree(Node node) {
    return new TreeClient(cluster.groups(node.id()), node.time());
  }

  /** Sends a late copy of a command that has been applied, as a router may. */
  CompletionStage<TreeOutcome> repeat(Node from, TreeCommand command) {
    return tree(from).send(command, true, LIMIT);
  }

  /** Repeats all commands of a type so far, and waits until they are applied. */
  void repeatAll(Class<? extends TreeCommand> type) {
    List<TreeCommand> old = laws.commands().stream().filter(type::isInstance).toList();
    require(!old.isEmpty(), PROGRESS, "there was no %s", type.getSimpleName());
    old.forEach(command -> world.kernel().await(repeat(leader(), command)));
  }

  // Clients

  /** A client that uses these nodes in turn. It is not connected yet. */
  SimulatedClient newClient(List<Node> nodes) {
    RandomGenerator random = world.newRandom();
    SimulatedClient client = new SimulatedClient(world, laws,
        (node, listener) ->
            new SimulatedSocket(world.node(node), gateways.get(node), laws.sessions, random, maxUnansweredFrames, listener),
        nodes.stream().map(Node::id).toList());
    clients.add(client);
    return client;
  }

  /** Gives later sockets the limit of real ones. */
  void allowLongPipelines() {
    maxUnansweredFrames = 1_000;
  }

  SimulatedClient connect(Node... nodes) {
    SimulatedClient client = newClient(List.of(nodes));
    awaitIdle(client);
    return client;
  }

  /** Writes a new value, whatever the version. */
  Op.SetData set(String path) {
    return new Op.SetData(path, "v" + ++lastValue, Wire.ANY_VERSION);
  }

  void create(SimulatedClient client, Op.Mode mode, String... paths) {
    call(client, Stream.of(paths).map(path -> new Op.Create(path, mode)).toArray(Op[]::new));
  }

  /** Sends the requests at once. All must succeed. */
  void call(SimulatedClient client, Op... ops) {
    Stream.of(ops).map(client::send).toList().forEach(call -> expectAnswer(call, Wire.OK));
  }

  void expectAnswer(Call call, int error) {
    require(world.kernel().until(call::isDone, LIMIT), PROGRESS, "%s does not end", call);
    require(call.hasAnswer(error), PROGRESS, "%s ends with %s instead of %d", call, call.error, error);
  }

  void awaitIdle(SimulatedClient client) {
    expect(() -> client.isIdle() || client.hasEnded(), "a client lacks a connection, an answer or an event");
    require(!client.hasEnded(), PROGRESS, "session %d has ended", client.sessionId());
  }

  void silenceAll() {
    clients.forEach(SimulatedClient::fallSilent);
  }

  void expectLosses(SimulatedClient client, CloseReason... reasons) {
    require(client.losses().equals(List.of(reasons)), PROGRESS, "the connections have ended with %s instead of %s",
        client.losses(),
        List.of(reasons));
  }

  // Time

  void advance(int millis) {
    world.advance(Duration.ofMillis(millis));
  }

  void expect(BooleanSupplier condition, String otherwise) {
    require(world.kernel().until(condition, LIMIT), PROGRESS, "%s", otherwise);
  }

  /** The group must have a leader during this time. */
  void expectExpiry(Set<Long> sessionIds) {
    boolean haveEnded = world.kernel().until(() -> Collections.disjoint(laws.sessions.alive(), sessionIds),
        SessionLaws.TIMEOUT.plusSeconds(1));
    require(haveEnded, SessionLaws.SILENT_ONES_END, "of %s, %s are alive", sessionIds, laws.sessions.alive());
  }

  /** Each client must get its remaining answers and events without a further request. Then a new client reads the whole tree. */
  void end() {
    expect(() -> clients.stream().allMatch(client -> client.hasEnded() || client.isIdle()),
        "a client lacks an answer or an event");
    SimulatedClient reader = connect(leader());
    laws.history.latest().paths().forEach(path -> reader.send(new Op.GetData(path, false)));
    awaitIdle(reader);
  }
}
