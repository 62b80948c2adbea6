package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.admin.RegistryChanges;
import io.flotilla.cluster.machines.MachineClient;
import io.flotilla.cluster.machines.MachineClient.Result;
import io.flotilla.cluster.machines.MachineService;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Members;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.codec.Level;
import io.flotilla.raft.PeerId;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An application's state machine in a cluster of five nodes, which n1 to n3 found. Clients use n4, which lacks the machine. */
public final class MachineScenarios {
  private static final String NAME = "tally";
  private static final String GROUP = "tally_1";
  private static final String CLIENT = "n4";
  private static final String WITNESS = "n3.witness";
  private static final String CODE = "Nodes with the code";
  private static final String SESSIONS = "Bounded sessions";
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final long MAX_SESSION_BYTES = 2_000;
  private static final byte[] ANY = new byte[0];

  private final World world;
  private final ClusterSimulation cluster;
  private final Set<String> withCode = new TreeSet<>();
  private final Map<String, MachineService> services = new HashMap<>();

  private MachineScenarios(World world, String... voters) {
    this.world = world;
    withCode.addAll(dataNodesOf(List.of(voters)));
    cluster = ClusterSimulation.of(world, 3, 2).config("flotilla.raft.snapshot-after-entries = 8").with(node -> {
      String id = node.self().id();
      services.put(id, new MachineService(node, withCode.contains(id) ? Map.of(NAME, () -> new TallyMachine(world)) : Map.of(),
          Set.of(), MAX_SESSION_BYTES));
      return services.get(id);
    });
    List.of("n1", "n2", world.idOf(3), CLIENT).forEach(node -> world.node(node).start());
    awaitVoters(voters);
  }

  public static List<Scenario> all() {
    return Stream.concat(Stream.of(
        new Scenario("UM1", "MachineCountsOnce", world -> new MachineScenarios(world, "n1", "n2", "n3").countOnce()),
        new Scenario("UM2", "StampKeepsItsOutcome", world -> new MachineScenarios(world, "n1", "n2", "n3").repeatStamps()),
        new Scenario("UM3", "MachineFollowsItsCode", world -> new MachineScenarios(world, "n2").followCode()),
        new Scenario("UM4", "WitnessNeedsNoCode", world -> new MachineScenarios(world, "n1", "n2", WITNESS).failOver()).withWitnesses(3),
        new Scenario("UM5", "SessionsAreLimited", world -> new MachineScenarios(world, "n1", "n2", "n3").fillSessions()),
        new Scenario("UM6", "RestoredMachine", MachineBackup::play),
        new Scenario("UM13", "OnlyAFollowerThrows", world -> new FaultyFollower(world).play())),
        VersionScenarios.all().stream()).toList();
  }

  /** Bursts of commands on a bad network, while leaders crash and a new node replaces an old one. */
  private void countOnce() {
    world.network().setConditions(LinkConditions.UNRELIABLE);
    List<CompletableFuture<Result>> results = new ArrayList<>();
    for (int round = 0; round < 10; round++) {
      for (int burst = 0; burst < 5; burst++) {
        results.add(client(CLIENT).propose(TallyMachine.command(results.size(), 0), LIMIT).toCompletableFuture());
      }
      world.advance(Duration.ofMillis(world.random().nextInt(30)));
      cluster.leader(GROUP).filter(_ -> world.random().nextBoolean()).ifPresent(this::restart);
      world.advance(Duration.ofMillis(world.random().nextInt(1_000)));
      if (round == 5) {
        withCode.add("n5");
        world.node("n5").start();
        cluster.expectDone(LIMIT, () -> cluster.placement(CLIENT).drain("n1", Duration.ofSeconds(5)));
      }
    }
    List<Integer> counts = results.stream().map(this::countOf).sorted().toList();
    require(counts.equals(IntStream.rangeClosed(1, results.size()).boxed().toList()), TallyMachine.LAW, "the replies are %s", counts);
    awaitVoters("n2", "n3", "n5");
    cluster.expectDone(LIMIT, () -> cluster.admin(CLIENT).transferLeadership(GROUP, "n5"));
    expectCount(results.size());
  }

  /** A caller repeats its stamps on another node, after all replicas have restarted from a snapshot. */
  private void repeatStamps() {
    UUID counting = new UUID(0, 1);
    UUID failing = new UUID(0, 2);
    byte[] first = TallyMachine.command(0, 0);
    byte[] tooEarly = TallyMachine.command(1, 2);
    countOf(client(CLIENT).propose(counting, 0, first, LIMIT));
    expect(Result.Thrown.class, client(CLIENT).propose(failing, 0, tooEarly, LIMIT));
    IntStream.range(2, 30).forEach(number -> countOf(client(CLIENT).propose(TallyMachine.command(number, 0), LIMIT)));
    world.advance(Duration.ofSeconds(1));
    List.of("n1", "n2", "n3").forEach(this::restart);

    require(countOf(client("n1").propose(counting, 0, first, LIMIT)) == 1, TallyMachine.LAW, "a repeated stamp has another reply");
    expect(Result.Thrown.class, client("n1").propose(failing, 0, tooEarly, LIMIT));
    countOf(client("n1").propose(counting, 1, TallyMachine.command(30, 0), LIMIT));
    expect(Result.StampReused.class, client("n1").propose(counting, 1, TallyMachine.command(31, 0), LIMIT));
    expect(Result.Unknown.class, client("n1").propose(counting, 0, first, LIMIT));
    expectCount(30);
  }

  /** A caller begins a new session for each command. The existing sessions and the nodes' own ones must keep working. */
  private void fillSessions() {
    BooleanSupplier isRaised = () -> cluster.levels().of(GROUP) == Level.HIGHEST && cluster.view(CLIENT).members().containsKey(GROUP);
    require(world.kernel().until(isRaised, LIMIT), "Progress", "%s is not raised", GROUP);
    world.advance(Duration.ofSeconds(2));
    List<Result> results = IntStream.range(0, 20)
        .mapToObj(number -> world.kernel().await(client(CLIENT).propose(new UUID(0, number), 0, TallyMachine.command(number, 0), LIMIT))).toList();
    int admitted = (int) results.stream().filter(Result.Replied.class::isInstance).count();
    require(results.getLast() instanceof Result.NotApplied(_, var isFull, _) && isFull, SESSIONS, "the last session gets %s", results.getLast());
    require(countOf(client("n1").propose(new UUID(0, 0), 0, TallyMachine.command(0, 0), LIMIT)) == 1, TallyMachine.LAW, "another reply");
    countOf(client("n1").propose(TallyMachine.command(20, 0), LIMIT));
    expectCount(admitted + 1);
  }

  /** The application is rolled out node by node. Neither the planner nor an operator can give the group to the other nodes. */
  private void followCode() {
    countOf(client(CLIENT).propose(TallyMachine.command(0, 0), LIMIT));
    withCode.add("n3");
    restart("n3");
    awaitVoters("n2", "n3");
    expectRefusal(cluster.admin(CLIENT).changeMembers(GROUP, new TreeSet<>(Set.of("n2", "n3")), new TreeSet<>(Set.of("n1"))));
    expectRefusal(cluster.placement(CLIENT).drain("n2", Duration.ZERO));

    // The same happens if n1 restarts without the code, just after it was chosen.
    RegistryCommand mistake = new RegistryCommand.PlaceGroup(GROUP, Members.ofVoters(Set.of("n1", "n2", "n3")));
    cluster.expectDone(LIMIT, () -> new RegistryChanges(cluster.groups(CLIENT), world.node(CLIENT).clock()).execute(mistake));
    require(world.kernel().until(() -> !cluster.registry().hasReplica(GROUP, "n1"), LIMIT), CODE, "n1 stays in %s", group());

    withCode.add("n5");
    world.node("n5").start();
    awaitVoters("n2", "n3", "n5");
    expectNoStartWithoutCode(world.node("n2"));
    expectCount(1);
  }

  /** The witness lacks the machine. It starts with its replica all the same, and its vote elects the standby. */
  private void failOver() {
    IntStream.range(0, 20).forEach(number -> countOf(client(CLIENT).propose(TallyMachine.command(number, 0), LIMIT)));
    restart(WITNESS);
    world.advance(Duration.ofSeconds(1));
    world.node(cluster.leader(GROUP).orElseThrow()).crash();
    countOf(client(CLIENT).propose(TallyMachine.command(20, 0), LIMIT));
    expectCount(21);
  }

  private static List<String> dataNodesOf(Collection<String> nodes) {
    return nodes.stream().filter(node -> !PeerId.isWitness(node)).toList();
  }

  private void expectNoStartWithoutCode(Node node) {
    withCode.remove(node.id());
    try {
      restart(node.id());
    } catch (IllegalStateException _) {
      node.crash();
      return;
    }
    throw new LawBroken(CODE, "%s starts without the code of its replica".formatted(node));
  }

  private void restart(String node) {
    world.node(node).crash();
    world.node(node).start();
  }

  private MachineClient client(String node) {
    return services.get(node).client(NAME);
  }

  private Optional<GroupEntry> group() {
    return Optional.ofNullable(cluster.registry().groups().get(GROUP));
  }

  /** Checks the law {@link #CODE} after each step until then. */
  private void awaitVoters(String... nodes) {
    Members wanted = Members.ofVoters(List.of(nodes));
    boolean isThere = world.kernel().until(() -> group().filter(group -> {
      require(withCode.containsAll(dataNodesOf(group.replicas().keySet())), CODE, "only %s have the code of %s", withCode, group);
      return group.settled() && group.inForce().equals(wanted);
    }).isPresent(), LIMIT);
    require(isThere, "Progress", "the group should be on %s: %s", wanted, group());
  }

  private void expectRefusal(CompletionStage<AdminReply> request) {
    AdminReply reply = world.kernel().await(request);
    require(reply instanceof AdminReply.Conflict(var detail) && detail.contains("state machine"), CODE, "expected a refusal: %s", reply);
  }

  private <R extends Result> R expect(Class<R> type, CompletionStage<Result> request) {
    Result result = world.kernel().await(request);
    require(type.isInstance(result), TallyMachine.LAW, "expected %s: %s", type.getSimpleName(), result);
    return type.cast(result);
  }

  private int countOf(CompletionStage<Result> request) {
    return TallyMachine.countIn(expect(Result.Replied.class, request).reply());
  }

  private void expectCount(int expected) {
    int count = countOf(client(CLIENT).query(ANY, LIMIT));
    require(count == expected, TallyMachine.LAW, "the count is %d after %d commands", count, expected);
  }
}
