package io.flotilla.simulation.scenario.restore;

import static io.flotilla.simulation.law.LawBroken.require;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.backup.BackupService;
import io.flotilla.cluster.machines.MachineClient;
import io.flotilla.cluster.machines.MachineService;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.register.RegisterClient;
import io.flotilla.cluster.register.RegisterEvents;
import io.flotilla.cluster.register.RegisterService;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.store.EtcdMachine;
import io.flotilla.etcd.store.PageLimits;
import io.flotilla.etcd.wire.EtcdException;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.simulation.Faults;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.scenario.cluster.ShardSwarm;
import io.flotilla.simulation.scenario.files.FileHosts;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.SimulatedStorage;
import io.flotilla.simulation.world.World;
import io.flotilla.work.CommandFailedException;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.tree.TreeStateMachine;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Three nodes with all services. */
final class FullCluster {
  static final String PROGRESS = "Progress";
  static final String MACHINE = "shelf";
  static final Duration LIMIT = Duration.ofMinutes(3);
  static final Duration PAUSE = Duration.ofMillis(200);

  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(50);
  private static final String CONFIG = FileHosts.CONFIG + "flotilla { cluster.balance = off, raft.snapshot-after-entries = 30 }";
  /** So even a few small keys need several pages. */
  private static final PageLimits ETCD_PAGES = new PageLimits(300, 2);

  /** A node since its latest start. */
  record Started(NodeContext context, RegisterClient registers, MachineClient machine) {
    String id() {
      return context.self().id();
    }
  }

  /** A group without its gateway. */
  private record BareGroup(String id, Service.MachineFactory machine) implements Service {
    @Override
    public Map<String, MachineFactory> kinds() {
      return Map.of(GroupKinds.of(id), machine);
    }

    @Override
    public SortedSet<String> wantedGroups() {
      return new TreeSet<>(Set.of(id));
    }
  }

  final World world;
  final ClusterSimulation cluster;
  final FileHosts files;
  final List<Node> nodes;

  private final RandomGenerator random;
  private final Map<String, RegisterClient> registers = new HashMap<>();
  private final Map<String, Started> started = new HashMap<>();
  private long calmNanos;

  /** Starts the nodes, and waits until they are ready. */
  FullCluster(World world, ClusterSimulation cluster, List<String> ids, boolean awaitsRestore) {
    this.world = world;
    this.cluster = cluster;
    random = world.newRandom();
    nodes = ids.stream().map(world::node).toList();
    files = new FileHosts(world, this::now);
    cluster.config(CONFIG).with(node -> new BackupService(node, awaitsRestore)).with(files::start)
        .with(_ -> new BareGroup(TreeClient.GROUP, (_, _) -> new TreeStateMachine(TreeStateMachine.Limits.USUAL)))
        .with(_ -> new BareGroup(EtcdGroup.ID, (_, _) -> new EtcdMachine(ETCD_PAGES)))
        .with(this::startRegisters).with(this::startMachine);
    nodes.forEach(Node::start);
    require(world.kernel().until(() -> ids.stream().allMatch(id -> cluster.whyNotReady(id).isEmpty()), LIMIT), PROGRESS,
        "the nodes do not become ready");
    cluster.expectDone(LIMIT, cluster.upgrades(ids.getFirst())::finish);
  }

  private Service startRegisters(NodeContext node) {
    String id = node.self().id();
    SimulatedStorage.get(world.kernel().system()).keep(RegisterService.persistenceIdOf(id), world.node(id));
    RegisterService service = new RegisterService(node, Shelves.LIMIT, RegisterEvents.NONE);
    registers.put(id, service.client());
    return service;
  }

  private Service startMachine(NodeContext node) {
    MachineService service = new MachineService(node, Map.of(MACHINE, ShelfMachine::new));
    started.put(node.self().id(), new Started(node, registers.get(node.self().id()), service.client(MACHINE)));
    return service;
  }

  Instant now() {
    return START.plusNanos(world.nowNanos());
  }

  boolean hasOpenNode() {
    return nodes.stream().anyMatch(node -> node.isUp() && started.get(node.id()).context.admission().isOpen());
  }

  /** Lets nodes and links fail at random for this time. */
  void disturb(Duration time) {
    long untilNanos = world.nowNanos() + time.toNanos();
    calmNanos = untilNanos + ShardSwarm.LONGEST_FAULT.toNanos();
    int longestPauseMillis = 500 << random.nextInt(4);
    world.network().setConditions(Faults.swarm(random.nextLong()).links());
    world.kernel().go("faults", () -> {
      while (world.nowNanos() < untilNanos) {
        ShardSwarm.fail(anyOf(nodes), random);
        world.advance(Duration.ofMillis(1 + random.nextInt(longestPauseMillis)));
      }
      world.network().setConditions(LinkConditions.RELIABLE);
    });
  }

  void awaitCalm() {
    world.advance(Duration.ofNanos(Math.max(0, calmNanos - world.nowNanos())));
    require(world.kernel().until(() -> nodes.stream().allMatch(Node::isUp), LIMIT), PROGRESS, "a node stays down");
  }

  /** Sends a request to a random node. */
  <T> CompletableFuture<T> send(Function<Started, CompletionStage<T>> request) {
    return send(anyOf(nodes), request);
  }

  /** The result fails with a temporary refusal if the node is down, crashes or stays silent. */
  <T> CompletableFuture<T> send(Node node, Function<Started, CompletionStage<T>> request) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Runnable breakOff = () -> result.completeExceptionally(PartRefusal.temporary(node + " does not answer"));
    if (node.isUp()) {
      node.onCrash(breakOff);
      world.after(ANSWER_LIMIT, breakOff);
      var _ = completedFuture(started.get(node.id())).thenCompose(request).whenComplete((answer, failure) -> {
        boolean _ = failure == null ? result.complete(answer) : result.completeExceptionally(failure);
      });
    } else {
      breakOff.run();
    }
    return result;
  }

  /** Waits for a result. Empty if it has failed in a way that calls for a repetition. Other failures are thrown. */
  <T> Optional<T> await(CompletionStage<T> result) {
    try {
      return Optional.of(world.kernel().await(result));
    } catch (PartRefusal refusal) {
      if (!refusal.isTemporary()) {
        throw new CommandFailedException(refusal.getMessage(), refusal);
      }
      return Optional.empty();
    } catch (EtcdException | StoreException _) {
      return Optional.empty();
    }
  }

  <T> T untilDone(Function<Started, CompletionStage<T>> request) {
    long untilNanos = world.nowNanos() + LIMIT.toNanos();
    Optional<T> answer = await(send(request));
    while (answer.isEmpty()) {
      require(world.nowNanos() < untilNanos, PROGRESS, "a client's request never succeeds");
      world.advance(PAUSE);
      answer = await(send(request));
    }
    return answer.get();
  }

  <T> T anyOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
