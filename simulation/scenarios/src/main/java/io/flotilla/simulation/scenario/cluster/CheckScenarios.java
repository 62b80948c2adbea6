package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.check.CheckProtocol;
import io.flotilla.cluster.check.CheckReply;
import io.flotilla.cluster.check.CheckVerdict.Outcome;
import io.flotilla.cluster.check.LastCheck;
import io.flotilla.cluster.check.LastChecksClient;
import io.flotilla.cluster.machines.MachineClient;
import io.flotilla.cluster.machines.MachineService;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.codec.Level;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.machine.ForwardingMachine;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.StateParts;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.scenario.DutyCrash;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** When consistency checks run, when they fail, and what follows from a difference. */
public final class CheckScenarios {
  private static final String LAW = "Checks";
  private static final String MACHINE = "tally";
  private static final String GROUP = GroupKinds.firstGroupOf(MACHINE);
  private static final Duration LIMIT = Duration.ofSeconds(40);
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final World world;
  private final ClusterSimulation cluster;
  private final Map<String, MachineClient> clients = new HashMap<>();

  /** By node, what its machine offers in the place of the right state. */
  private final Map<String, Consumer<StateParts>> offers = new HashMap<>();

  private CheckScenarios(World world, Duration interval) {
    this.world = world;
    cluster = ClusterSimulation.of(world, 3, 0).with(this::startMachine)
        .config("flotilla.cluster { balance = off, check-interval = %s s }".formatted(interval.toSeconds()));
    world.nodes().forEach(Node::start);
    count(0, 0);
    expect(() -> cluster.levels().of(GROUP) == Level.HIGHEST && entry().settled(), "the group does not start");
  }

  public static List<Scenario> all() {
    return List.of(
        of("CK1", "DifferingLeaderIsQuarantined", Duration.ZERO, CheckScenarios::leaderDiffers),
        of("CK2", "CheckOnlyReports", Duration.ZERO, CheckScenarios::onlyReports),
        of("CK3", "IncompleteCheckFails", Duration.ZERO, CheckScenarios::failsIfIncomplete),
        of("CK4", "ChecksFollowASchedule", INTERVAL, CheckScenarios::followsSchedule),
        of("CK5", "ExceptionIsCheckedLater", Duration.ZERO, CheckScenarios::keepsSuspicion),
        of("CK6", "ScheduleOutlastsItsReplica", INTERVAL, CheckScenarios::scheduleKilled));
  }

  private static Scenario of(String id, String title, Duration interval, Consumer<CheckScenarios> plot) {
    return new Scenario(id, title, world -> plot.accept(new CheckScenarios(world, interval)));
  }

  private MachineService startMachine(NodeContext node) {
    String id = node.self().id();
    Supplier<StateMachine> machines = () -> new ForwardingMachine(new TallyMachine(world)) {
      @Override
      public void offerForCheck(StateParts parts) {
        offers.getOrDefault(id, valueOf(0)).accept(parts);
      }
    };
    MachineService service = new MachineService(node, Map.of(MACHINE, machines));
    clients.put(id, service.client(MACHINE));
    return service;
  }

  private static Consumer<StateParts> valueOf(int value) {
    return parts -> parts.add("value", out -> out.write(value));
  }

  /** The caller goes away at once. */
  private void leaderDiffers() {
    cluster.expectDone(LIMIT, () -> cluster.admin("n1").transferLeadership(GROUP, "n3"));
    offers.put("n3", valueOf(1));
    CheckReply _ = world.kernel().await(cluster.checks("n2").begin(GROUP));
    expect(() -> entry().isQuarantinedOn("n3"), "n3 is not quarantined");
    count(1, 1);

    world.node("n3").crash();
    world.node("n3").start();
    world.advance(Duration.ofSeconds(3));
    expectCheck(Outcome.FAILED, "the replica on n3 does not run");
    expectStored(Outcome.DIFFERENT);

    offers.clear();
    cluster.expectDone(LIMIT, () -> cluster.admin("n1").repairNode("n3"));
    expectCheck(Outcome.EQUAL, "n1, n2, n3");
    expectStored(Outcome.EQUAL);
  }

  private void onlyReports() {
    offers.put("n2", valueOf(1));
    offers.put("n3", valueOf(2));
    expectCheck(Outcome.DIFFERENT, "no majority agrees");

    offers.put("n3", valueOf(0).andThen(parts -> parts.add("new", _ -> { })));
    expectCheck(Outcome.DIFFERENT, "different versions");

    offers.clear();
    expectCheck(Outcome.EQUAL, "n1, n2, n3");
  }

  private void failsIfIncomplete() {
    CheckReply unknown = world.kernel().await(cluster.checks("n1").run("g9"));
    require(unknown instanceof CheckReply.Refused(ClusterAdmin.AdminReply.NotFound _), LAW, "an unknown group gets %s", unknown);

    offers.put("n2", _ -> {
      throw new IllegalStateException("no view");
    });
    expectCheck(Outcome.FAILED, "n2 cannot hash its replica");
    offers.clear();

    cluster.expectDone(LIMIT, () -> cluster.admin("n1").transferLeadership(GROUP, "n1"));
    world.node("n3").screenWith(message -> !(message instanceof RaftPeer.PeerMessage(_, RaftMessage.AppendEntries append, _)
        && !append.entries().isEmpty()));
    expectCheck(Outcome.FAILED, "n3 does not reach index");

    world.node("n3").crash();
    expectCheck(Outcome.FAILED, "n3 does not answer");
    expectStored(Outcome.FAILED);
  }

  private void followsSchedule() {
    world.advance(INTERVAL.plusSeconds(5));
    require(lastChecks().keySet().equals(cluster.registry().groups().keySet()), LAW, "only these are checked: %s", lastChecks());
    expectStored(Outcome.EQUAL);

    Node leader = world.node(cluster.leader(Registry.META).orElseThrow());
    leader.crash();
    offers.put("n2", valueOf(1));
    leader.start();
    expect(() -> entry().isQuarantinedOn("n2"), "no later check finds n2");
  }

  private void scheduleKilled() {
    boolean[] isChecking = {false};
    world.node("n1").screenWith(message -> {
      isChecking[0] |= message instanceof CheckProtocol.GetHash;
      return true;
    });
    expect(() -> isChecking[0], "no check begins");
    DutyCrash.killLeader(world, cluster, "check-schedule");
    world.advance(INTERVAL.multipliedBy(2));
    expectStored(Outcome.EQUAL);
  }

  private void keepsSuspicion() {
    offers.put("n3", _ -> {
      throw new IllegalStateException("not yet");
    });
    MachineClient.Result _ = world.kernel().await(clients.get("n1").propose(TallyMachine.command(1, 99), LIMIT));
    world.advance(INTERVAL);
    expectStored(Outcome.FAILED);

    offers.clear();
    world.advance(Duration.ofSeconds(80));
    expectStored(Outcome.EQUAL);
  }

  private void count(int number, int minCount) {
    MachineClient.Result result = world.kernel().await(clients.get("n1").propose(TallyMachine.command(number, minCount), LIMIT));
    require(result instanceof MachineClient.Result.Replied, "Progress", "a command gets %s", result);
  }

  private GroupEntry entry() {
    return cluster.registry().groups().get(GROUP);
  }

  private SortedMap<String, LastCheck> lastChecks() {
    return world.kernel().await(new LastChecksClient(cluster.groups("n1")).read()).orElseThrow();
  }

  private void expectCheck(Outcome outcome, String text) {
    CheckReply reply = world.kernel().await(cluster.checks("n1").run(GROUP));
    require(reply instanceof CheckReply.Ended(var verdict) && verdict.outcome() == outcome && verdict.text().contains(text), LAW,
        "the check must be %s with '%s', but is %s", outcome, text, reply);
  }

  private void expectStored(Outcome outcome) {
    LastCheck last = lastChecks().get(GROUP);
    require(last != null && last.verdict().outcome() == outcome, LAW, "the last check must be %s, but is %s", outcome, last);
  }

  private void expect(BooleanSupplier condition, String otherwise) {
    require(world.kernel().until(condition, LIMIT), LAW, "%s", otherwise);
  }
}
