package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.admin.PlacementAdmin;
import io.flotilla.cluster.admin.RegistryChanges;
import io.flotilla.cluster.placement.Plan;
import io.flotilla.cluster.placement.PlanStep;
import io.flotilla.cluster.placement.Survey;
import io.flotilla.cluster.planner.Overview;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Members;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Support for scenarios in which the planner places everything. Clients and operators use the last node, which is drained and never fails. */
final class PlannerStory {
  static final Duration REPAIR_AFTER = Duration.ofSeconds(15);
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final World world;
  private final ClusterSimulation cluster;
  private final ShardStory store;
  private final String door;

  /**
   * The stage of a scenario.
   *
   * @param spares further nodes, which are not started yet
   * @param config settings in the format of {@code application.conf}
   * @param zones the nodes get them in turn
   */
  record Stage(int founders, int spares, int groups, int shards, String config, List<String> zones) {
    Stage(int founders, int spares, int groups, int shards, String config) {
      this(founders, spares, groups, shards, config, List.of("a", "b", "c"));
    }
  }

  private PlannerStory(World world, Stage stage) {
    this.world = world;
    cluster = ClusterSimulation.of(world, stage.founders(), stage.spares() + 1, stage.groups()).zones(stage.zones().toArray(String[]::new))
        .config("flotilla.cluster { balance = off, repair-after = %d s }%n%s".formatted(REPAIR_AFTER.toSeconds(), stage.config()));
    door = "n" + world.nodes().size();
    world.nodes().stream().limit(stage.founders()).forEach(Node::start);
    world.node(door).start();
    store = new ShardStory(world, cluster, door, stage.shards(), 1);
    done(() -> store.changes().execute(new RegistryCommand.SetNodeState(door, NodeState.DRAINING)));
    done(() -> placement().setBalancing(true));
    store.putAll(0);
    settle();
  }

  static Scenario of(String id, String title, Stage stage, Consumer<PlannerStory> play) {
    return new Scenario(id, title, world -> {
      PlannerStory story = new PlannerStory(world, stage);
      play.accept(story);
      story.store.readAll();
      story.store.end();
    });
  }

  World world() {
    return world;
  }

  ClusterSimulation cluster() {
    return cluster;
  }

  ShardStory store() {
    return store;
  }

  Registry registry() {
    return cluster.registry();
  }

  ClusterAdmin admin() {
    return cluster.admin(door);
  }

  PlacementAdmin placement() {
    return cluster.placement(door);
  }

  /** Repeats an operator's request until it is done. */
  void done(Supplier<CompletionStage<AdminReply>> request) {
    cluster.expectDone(LIMIT, request);
  }

  void refused(CompletionStage<AdminReply> request, String reason) {
    AdminReply reply = world.kernel().await(request);
    require(reply instanceof AdminReply.Conflict(var detail) && detail.contains(reason), "Contract", "expected a refusal with '%s': %s", reason, reply);
  }

  Overview overview() {
    return world.kernel().await(placement().overview()).orElseThrow(() -> new LawBroken("Progress", "the planner does not reply"));
  }

  /** Waits until the planner has nothing left to do about replicas and shards. */
  void settle() {
    awaitNoStep(step -> step.subject() == PlanStep.Subject.REPLICAS || step.subject() == PlanStep.Subject.SHARD);
  }

  void awaitNoStep(Predicate<PlanStep> which) {
    long untilNanos = world.nowNanos() + LIMIT.toNanos();
    while (true) {
      Optional<Overview> overview = world.kernel().await(placement().overview());
      if (overview.filter(known -> isCurrent(known.survey()) && known.plan().steps().stream().noneMatch(which)).isPresent() && !store.isMoving()) {
        return;
      }
      require(world.nowNanos() < untilNanos, "Progress", "the planner does not finish: %s", overview.map(Overview::plan));
      store.advance(200);
    }
  }

  /** Whether the planner has seen all running nodes and all leaders. Before that, an empty plan means nothing. */
  private boolean isCurrent(Survey survey) {
    return survey.registry().number() == registry().number() && registry().groups().values().stream().allMatch(group -> survey.leaderOf(group).isPresent())
        && world.nodes().stream().filter(node -> node.isUp() && !survey.isIn(node.id(), NodeState.REMOVED))
            .allMatch(node -> survey.reports().containsKey(node.id()) && !survey.isIn(node.id(), NodeState.LOST));
  }

  void expectWaiting(String reason) {
    Plan plan = overview().plan();
    require(plan.steps().stream().flatMap(step -> step.waitingFor().stream()).anyMatch(text -> text.contains(reason)), "Contract",
        "no step waits because '%s': %s", reason, plan);
  }

  /** The nodes that some group cannot lose now. */
  List<String> neededNodes() {
    return world.kernel().await(admin().nodes()).stream().filter(node -> !node.neededBy().isEmpty())
        .map(ClusterAdmin.NodeView::id).toList();
  }

  /** Waits until any node may fail, as an operator does before a restart. */
  void awaitTolerance() {
    store.expect(() -> neededNodes().isEmpty(), "some node stays needed");
  }

  int replicasOn(String node) {
    return registry().groupsOn(node).size();
  }

  List<GroupEntry> storeGroups() {
    return registry().groups().values().stream().filter(group -> !group.id().equals(Registry.META)).toList();
  }

  /** Checks that each group for keys has one replica in each zone, all on running nodes. */
  void expectAllZones() {
    storeGroups().forEach(group -> expectZones(group, "a", "b", "c"));
  }

  void expectZones(GroupEntry group, String... expected) {
    List<String> zones = group.inForce().voters().stream().filter(node -> world.node(node).isUp())
        .map(node -> registry().nodes().get(node).zone()).sorted().toList();
    require(zones.equals(List.of(expected)), "Placement", "%s is on %s, in the zones %s", group.id(), group.inForce(), zones);
  }

  /** Checks that each group has exactly these voters, and is not changing. */
  void expectVoters(String... nodes) {
    Members expected = Members.ofVoters(List.of(nodes));
    for (GroupEntry group : registry().groups().values()) {
      require(group.settled() && group.inForce().equals(expected), "Placement", "expected %s: %s", expected, group);
    }
  }

  /** Drains the node, removes it and stops it. */
  void retire(String node) {
    done(() -> placement().drain(node, RegistryChanges.WAIT));
    done(() -> placement().remove(node));
    world.node(node).crash();
  }
}
