package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.machines.MachineClient;
import io.flotilla.cluster.machines.MachineClient.Result;
import io.flotilla.cluster.machines.MachineService;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.codec.Level;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.world.World;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Three founders and n4 have the {@link PurseMachine}, each in its own version. Clients use n5, which lacks it. */
final class PurseCluster {
  static final String NAME = "purse";
  static final String GROUP = "purse_1";
  static final String CLIENT = "n5";
  static final String LAW = "Machine versions";
  static final Duration LIMIT = Duration.ofSeconds(60);

  /** Enough for an election, and for two rounds of questions that a node does not answer. */
  private static final Duration TIME_TO_RAISE = Duration.ofSeconds(10);

  private final World world;
  private final ClusterSimulation cluster;
  private final List<String> founders;
  private final Map<String, Integer> versions = new HashMap<>();
  private final Map<String, NodeContext> contexts = new HashMap<>();
  private final Map<String, MachineService> services = new HashMap<>();
  private final Map<String, PurseMachine> machines = new HashMap<>();
  private Set<String> retired = Set.of();

  /** Starts all nodes but n4, with version 1, and puts 50 into the purse. */
  PurseCluster(World world) {
    this.world = world;
    founders = List.of("n1", "n2", world.idOf(3));
    cluster = ClusterSimulation.of(world, 3, 2).with(this::newService)
        .config("flotilla { cluster.balance = off, raft { snapshot-after-entries = 8, retain-log-size = 0, log-cache-size = 0 } }");
    founders.forEach(node -> world.node(node).start());
    await("the group", () -> cluster.registry().groups().containsKey(GROUP) && cluster.levels().of(GROUP) == Level.HIGHEST);
    world.node(CLIENT).start();
    await("the client's view", () -> cluster.view(CLIENT).members().containsKey(GROUP));
    place(founders, List.of());
    expect(50, client(1).propose(PurseMachine.ADD_FIFTY, LIMIT));
  }

  private MachineService newService(NodeContext node) {
    String id = node.self().id();
    Supplier<PurseMachine> factory = () -> machines.compute(id, (_, _) -> new PurseMachine());
    contexts.put(id, node);
    services.put(id, id.equals(CLIENT) || node.isWitness() ? new MachineService(node, Map.of())
        : new MachineService(node, Map.of(NAME, factory), Map.of(NAME, versions.getOrDefault(id, 1)), retired, Long.MAX_VALUE));
    return services.get(id);
  }

  ClusterSimulation cluster() {
    return cluster;
  }

  NodeContext context(String node) {
    return contexts.get(node);
  }

  PurseMachine machine(String node) {
    return machines.get(node);
  }

  MachineClient client(int minVersion) {
    return services.get(CLIENT).client(NAME, minVersion);
  }

  /** Starts or restarts the nodes with this version of the code. */
  void run(int version, String... nodes) {
    for (String node : nodes) {
      versions.put(node, version);
      if (world.node(node).isUp()) {
        world.node(node).crash();
      }
      world.node(node).start();
    }
  }

  void place(List<String> voters, List<String> learners) {
    cluster.expectDone(LIMIT, () -> cluster.admin(CLIENT).changeMembers(GROUP, new TreeSet<>(voters), new TreeSet<>(learners)));
  }

  void lead(String node) {
    cluster.expectDone(LIMIT, () -> cluster.admin(CLIENT).transferLeadership(GROUP, node));
  }

  /** Deletes the group, and lets founders with this version of the code create an empty one. */
  void createAgain(int version) {
    retired = Set.of(NAME);
    founders.forEach(node -> run(versions.getOrDefault(node, 1), node));
    cluster.expectDone(LIMIT, () -> services.get(CLIENT).deleteGroup(NAME));
    await("the removal", () -> !cluster.view(CLIENT).members().containsKey(GROUP));
    retired = Set.of();
    founders.forEach(node -> run(version, node));
    await("the new group", () -> cluster.view(CLIENT).members().containsKey(GROUP) && cluster.levels().of(GROUP) == Level.HIGHEST);
  }

  /** Afterwards, the earlier entries are only in snapshots. */
  void fillLog() {
    for (int i = 0; i < 20; i++) {
      world.kernel().await(client(1).propose(PurseMachine.FILLER, LIMIT));
    }
    world.advance(Duration.ofSeconds(1));
  }

  void awaitVersion(int version) {
    expect(version, services.get(CLIENT).awaitVersion(NAME, version, LIMIT));
  }

  void expectToStayAt(int version) {
    Result wait = world.kernel().await(services.get(CLIENT).awaitVersion(NAME, version + 1, TIME_TO_RAISE));
    require(!(wait instanceof Result.Replied), LAW, "the group has left version %d too early", version);
    awaitVersion(version);
  }

  void expectOn(int amount, String... nodes) {
    for (String node : nodes) {
      lead(node);
      expect(amount, client(1).query(new byte[0], LIMIT));
    }
  }

  /** The reply must begin with this number. */
  void expect(int number, CompletionStage<Result> call) {
    int replied = ByteBuffer.wrap(expect(Result.Replied.class, call).reply()).getInt();
    require(replied == number, LAW, "expected %d, but the reply is %d", number, replied);
  }

  <R extends Result> R expect(Class<R> type, CompletionStage<Result> call) {
    Result result = world.kernel().await(call);
    require(type.isInstance(result), LAW, "expected %s: %s", type.getSimpleName(), result);
    return type.cast(result);
  }

  private void await(String what, BooleanSupplier condition) {
    require(world.kernel().until(condition, LIMIT), "Progress", "no progress with %s", what);
  }
}
