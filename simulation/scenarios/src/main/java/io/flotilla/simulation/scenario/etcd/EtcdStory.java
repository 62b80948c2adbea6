package io.flotilla.simulation.scenario.etcd;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.quota.MeteredStore;
import io.flotilla.cluster.throttle.Throttle;
import io.flotilla.etcd.EtcdService;
import io.flotilla.etcd.gateway.Access;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.gateway.Gateway;
import io.flotilla.etcd.gateway.GatewayEvents;
import io.flotilla.etcd.gateway.GatewaySettings;
import io.flotilla.etcd.gateway.Metadata;
import io.flotilla.etcd.store.EtcdCommand;
import io.flotilla.etcd.store.EtcdMachine;
import io.flotilla.etcd.store.EtcdReply.State;
import io.flotilla.etcd.store.PageLimits;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.Request;
import io.flotilla.net.Allowance;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.cluster.MeterLaw;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import io.flotilla.traffic.ClientPort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Three nodes that all have a gateway, with the model that the clients use as their law. */
final class EtcdStory {
  static final String PROGRESS = "Progress";
  static final Duration LIMIT = Duration.ofSeconds(30);
  static final Duration SWEEP_DELAY = Duration.ofMillis(500);
  /** So even a few small keys need several pages. */
  static final PageLimits SMALL_PAGES = new PageLimits(300, 5);
  /** For a scenario that would not work if its nodes spilled. In all others, they do with each odd seed. */
  static final String IN_MEMORY = "flotilla.kv.records-in-memory = all";
  /** The temporary file of a snapshot is a real one. It has no name, and no effect on the order of events. */
  static final Path SPOOL = Path.of(System.getProperty("java.io.tmpdir"));
  private static final int NODES = 3;
  private static final int MAX_ANSWER_BYTES = 16 * 1024;

  /** The response of a call, or its error. */
  record Answer<R>(Optional<R> response, Optional<EtcdError> error) {}

  final World world;
  final ClusterSimulation cluster;
  final ModelStore model;
  final KvClient kv;
  private final GatewaySettings settings;
  private final ObservedStore.Replicas replicas = new ObservedStore.Replicas();
  private final Map<String, Gateway> gateways = new HashMap<>();
  private final Map<String, Throttle> throttles = new HashMap<>();
  private final Map<String, Long> leaderlessNanos = new HashMap<>();

  EtcdStory(World world) {
    this(world, SMALL_PAGES, "");
  }

  /** {@code config} has lines of {@code application.conf}. */
  EtcdStory(World world, PageLimits limits, String config) {
    this(world, limits, config, MAX_ANSWER_BYTES);
  }

  EtcdStory(World world, PageLimits limits, String config, int maxAnswerBytes) {
    this(world, limits, config, maxAnswerBytes, SimulatedAccess.INSECURE);
  }

  EtcdStory(World world, Access access) {
    this(world, SMALL_PAGES, "", MAX_ANSWER_BYTES, access);
  }

  private EtcdStory(World world, PageLimits limits, String config, int maxAnswerBytes, Access access) {
    this.world = world;
    settings = new GatewaySettings(Duration.ofSeconds(3), 128, new Allowance.Fixed(1_000), maxAnswerBytes, SWEEP_DELAY, Optional.empty());
    if (world.seed() % 2 == 1 && !config.contains(IN_MEMORY)) {
      world.recordLimits().mix();
    }
    model = new ModelStore(world);
    kv = new KvClient(this);
    cluster = ClusterSimulation.of(world, NODES, 0).config(config).with(node -> startService(node, limits, access));
    world.nodes().forEach(Node::start);
    expect(() -> cluster.leader(EtcdGroup.ID).isPresent()
        && nodes().stream().allMatch(node -> cluster.whyNotReady(node.id()).isEmpty()), "etcd's keys get no group");
  }

  /** A bug must not hide behind the error that its client gets. */
  record GatewayWatch(World world, Runnable onLeaderLost) implements GatewayEvents {
    @Override
    public void leaderLost() {
      onLeaderLost.run();
    }

    @Override
    public void ended(Method method, Code code, long durationNanos) {}

    @Override
    public void failed(Throwable bug) {
      world.fail(bug.getCause() instanceof LawBroken broken ? broken : new LawBroken("No bugs", bug.toString()));
    }
  }

  private Service startService(NodeContext context, PageLimits limits, Access access) {
    GatewayWatch watch = new GatewayWatch(world, () -> leaderlessNanos.put(context.self().id(), world.nowNanos()));
    Gateway gateway = new Gateway(context, settings, access, watch, SPOOL);
    gateways.put(context.self().id(), gateway);
    throttles.put(context.self().id(), context.throttles().of(ClientPort.ETCD));
    EtcdService service = EtcdService.withGateway(context, gateway, "http://" + context.self().id(), limits);
    return new Service() {
      @Override
      public Map<String, MachineFactory> kinds() {
        Map<String, MachineFactory> kinds = new TreeMap<>(service.kinds());
        kinds.replaceAll((_, real) -> (group, generation) -> {
          EtcdMachine store = (EtcdMachine) real.create(group, generation);
          return new ObservedStore(MeterLaw.around(world, store, store::meters), world, model, replicas);
        });
        return kinds;
      }

      @Override
      public Optional<MeteredStore> meteredStore() {
        return service.meteredStore();
      }

      @Override
      public SortedSet<String> wantedGroups() {
        return service.wantedGroups();
      }

      @Override
      public List<String> whyNotReady() {
        return service.whyNotReady();
      }
    };
  }

  // Nodes

  List<Node> nodes() {
    return List.copyOf(world.nodes());
  }

  Node leader() {
    expect(() -> cluster.leader(EtcdGroup.ID).isPresent(), "the group has no leader");
    return world.node(cluster.leader(EtcdGroup.ID).orElseThrow());
  }

  Node follower() {
    Node leader = leader();
    return nodes().stream().filter(node -> node != leader && node.isUp()).findFirst().orElseThrow();
  }

  Throttle throttle(Node node) {
    return throttles.get(node.id());
  }

  Gateway gateway(Node node) {
    return gateways.get(node.id());
  }

  /** Whether the node's gateway has been without a leader at any moment since then. */
  boolean hasLackedLeader(Node node, long sinceNanos) {
    return leaderlessNanos.getOrDefault(node.id(), Long.MIN_VALUE) >= sinceNanos;
  }

  EtcdGroup group(Node node) {
    return new EtcdGroup(cluster.groups(node.id()), LIMIT);
  }

  State state() {
    return await(group(leader()).state(GroupRequest.Kind.QUERY));
  }

  /** All commands so far. A router may deliver any of them again. */
  List<EtcdCommand> commands() {
    return List.copyOf(replicas.commands);
  }

  // Calls

  <R> SimulatedCall<R> open(Node node, Method method, Metadata metadata, Class<R> type, Consumer<R> onResponse) {
    return new SimulatedCall<>(node, gateway(node), method, metadata, type, onResponse);
  }

  <R> CompletableFuture<Answer<R>> call(Node node, Method method, Request request, Class<R> type) {
    return call(node, method, Metadata.NONE, request, type);
  }

  <R> CompletableFuture<Answer<R>> call(Node node, Method method, Metadata metadata, Request request, Class<R> type) {
    List<R> responses = new ArrayList<>();
    SimulatedCall<R> call = open(node, method, metadata, type, responses::add);
    call.send(request);
    return call.ended().thenApply(error -> new Answer<>(responses.stream().findFirst(), error));
  }

  <T> T await(CompletionStage<T> result) {
    expect(result.toCompletableFuture()::isDone, "a call does not end");
    return result.toCompletableFuture().join();
  }

  <R> R expectSuccess(CompletionStage<Answer<R>> call) {
    Answer<R> answer = await(call);
    require(answer.response().isPresent(), PROGRESS, "a call fails with %s", answer.error());
    return answer.response().get();
  }

  void expectError(CompletionStage<? extends Answer<?>> call, EtcdError error) {
    Answer<?> answer = await(call);
    require(answer.error().equals(Optional.of(error)), PROGRESS, "a call ends with %s instead of %s", answer, error);
  }

  /** Puts a new value under each key, one after another. */
  void put(Node node, String... keys) {
    Stream.of(keys).forEach(key -> expectSuccess(kv.put(node, key, 0, 0)));
  }

  /** Compacts the whole history, and waits for the sweep. */
  void compactAll() {
    long revision = model.revision();
    if (revision > model.floor()) {
      expectSuccess(kv.compact(leader(), revision));
    }
    for (int waits = 0; state().sweptBelow() < revision; waits++) {
      require(waits < LIMIT.dividedBy(SWEEP_DELAY), PROGRESS, "the sweep does not reach revision %d", revision);
      world.advance(SWEEP_DELAY);
    }
  }

  // Time

  void advance(int millis) {
    world.advance(Duration.ofMillis(millis));
  }

  void expect(BooleanSupplier condition, String otherwise) {
    require(world.kernel().until(condition, LIMIT), PROGRESS, "%s", otherwise);
  }
}
