package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.admin.RegistryChanges;
import io.flotilla.cluster.admin.StopCheck;
import io.flotilla.cluster.admin.StopPermit;
import io.flotilla.cluster.health.StopNotice;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.KvReply;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.DiskConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Operators stop each node that the guard permits, while other nodes are full, stalled or down. The law <i>Safe to stop</i>: each group
 * that accepted writes before those stops still does afterwards. The last node has no replicas, and only sends the writes.
 */
public final class RolloutScenarios {
  private static final String LAW = "Safe to stop";
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration UNTIL_STALLED = Duration.ofSeconds(10);
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final int WRITE_ATTEMPTS = 4;

  private enum Fault { FULL, STALLED, DOWN }

  private static final List<List<Fault>> FAULTS = List.of(List.of(), List.of(Fault.FULL), List.of(Fault.FULL, Fault.FULL),
      List.of(Fault.STALLED), List.of(Fault.DOWN), List.of(Fault.FULL, Fault.STALLED), List.of(Fault.FULL, Fault.DOWN));

  private final World world;
  private final ClusterSimulation cluster;
  private final List<Node> members;
  private final String door;

  private RolloutScenarios(World world, int voters) {
    this.world = world;
    cluster = ClusterSimulation.of(world, voters, 1)
        .config("flotilla.cluster { balance = off, repair-after = 1 d, replication-factor = %d }".formatted(voters));
    members = new ArrayList<>(world.nodes().stream().limit(voters).toList());
    door = world.idOf(voters + 1);
    world.nodes().forEach(Node::start);
    cluster.put(door, "first", "value");
    world.advance(PAUSE);
    cluster.expectDone(LIMIT, () -> cluster.placement(door).drain(door, RegistryChanges.WAIT));
  }

  public static List<Scenario> all() {
    return List.of(
        of("RO1", "RolloutOfThreeNodes", 3),
        of("RO3", "RolloutOfFiveNodes", 5),
        of("RO4", "RolloutWithAWitness", 3).withWitnesses(3));
  }

  private static Scenario of(String id, String title, int voters) {
    return new Scenario(id, title, world -> new RolloutScenarios(world, voters).play());
  }

  private void play() {
    for (List<Fault> faults : FAULTS) {
      playRound(faults, this::askInTurn);
      playRound(faults, this::askAtOnce);
    }
    abandonReservation();
    cluster.expectAllWrites(door, LIMIT);
  }

  /** The healthy nodes ask first, because a wrong yes for them does the harm. */
  private void playRound(List<Fault> faults, UnaryOperator<List<Node>> operators) {
    Collections.shuffle(members, world.random());
    for (int i = 0; i < faults.size(); i++) {
      inflict(faults.get(i), members.reversed().get(i));
    }
    world.advance(UNTIL_STALLED);
    var _ = writableGroups(); // A stalled replica makes up for a full one until it has missed an entry.
    world.advance(UNTIL_STALLED);
    Set<String> before = writableGroups();
    List<Node> running = members.stream().filter(Node::isUp).toList();
    if (!faults.isEmpty() && faults.stream().allMatch(Fault.FULL::equals)) {
      require(mayStop(members.getLast()), "Progress", "%s cannot be restarted with a larger disk", members.getLast());
    }

    List<Node> permitted = operators.apply(running);
    permitted.forEach(Node::crash);
    world.advance(PAUSE);
    Set<String> after = writableGroups();
    require(after.containsAll(before), LAW, "with %s, %s could stop. Of %s, only %s still accept writes", faults, permitted, before, after);
    heal();
  }

  private void inflict(Fault fault, Node node) {
    switch (fault) {
      case FULL -> node.disk().become(DiskConditions.FAST.with(DiskConditions.Space.LITTLE));
      case STALLED -> node.disk().freeze();
      case DOWN -> node.crash();
    }
  }

  /** Each permitted node gets its signal, but is still finishing its requests when the next one is asked about. */
  private List<Node> askInTurn(List<Node> nodes) {
    List<Node> permitted = new ArrayList<>();
    for (Node node : nodes) {
      if (mayStop(node)) {
        cluster.stopNotice(node.id()).begin();
        permitted.add(node);
      }
    }
    return permitted;
  }

  private List<Node> askAtOnce(List<Node> nodes) {
    Map<Node, CompletionStage<Optional<List<String>>>> answers = new LinkedHashMap<>();
    for (Node node : nodes) {
      answers.put(node, permitOf(node).request());
      world.advance(Duration.ofNanos(world.random().nextInt(1_000_000)));
    }
    return nodes.stream().filter(node -> world.kernel().await(answers.get(node)).orElseThrow().isEmpty()).toList();
  }

  /** An operator gets a permission, and then stops nothing. */
  private void abandonReservation() {
    Node reserved = members.getFirst();
    require(world.kernel().await(permitOf(reserved).request()).orElseThrow().isEmpty(), "Progress", "%s gets no permission", reserved);
    require(!mayStop(members.getLast()), LAW, "%s may stop, although %s has a permission", members.getLast(), reserved);
    boolean isSilent = checkAt(door).find(reserved.id()).orElseThrow().state().equals("unreachable");
    require(!isSilent, LAW, "%s is stopping, and counts as unreachable", reserved);
    world.advance(StopNotice.RESERVATION);
    require(mayStop(members.getLast()), "Progress", "the permission of %s does not expire", reserved);
  }

  private StopPermit permitOf(Node node) {
    return new StopPermit(node.id(), cluster.admin(node.id()), cluster.stopNotice(node.id()));
  }

  /** Asks the node itself, as a pod does, or else a node without replicas. */
  private boolean mayStop(Node node) {
    StopCheck check = checkAt(world.random().nextBoolean() ? node.id() : door);
    return check.find(node.id()).filter(view -> check.obstaclesTo(view).isEmpty()).isPresent();
  }

  private StopCheck checkAt(String node) {
    return new StopCheck(world.kernel().await(cluster.admin(node).nodes()));
  }

  private Set<String> writableGroups() {
    Set<String> groups = new TreeSet<>();
    if (succeeds(() -> cluster.client(door).put("probe", new byte[1]).thenApply(KvReply.Written.class::isInstance))) {
      groups.add(ShardMap.FIRST_GROUP);
    }
    if (succeeds(() -> cluster.placement(door).setBalancing(false).thenApply(ClusterAdmin.AdminReply.Done.class::isInstance))) {
      groups.add(Registry.META);
    }
    return groups;
  }

  private boolean succeeds(Supplier<CompletionStage<Boolean>> write) {
    for (int attempt = 0; attempt < WRITE_ATTEMPTS; attempt++) {
      if (world.kernel().await(write.get())) {
        return true;
      }
      world.advance(PAUSE);
    }
    return false;
  }

  private void heal() {
    for (Node node : members) {
      node.disk().thaw();
      node.disk().become(DiskConditions.FAST);
      if (!node.isUp()) {
        node.start();
      }
    }
    long untilNanos = world.nowNanos() + LIMIT.toNanos();
    while (!members.stream().allMatch(this::mayStop)) {
      require(world.nowNanos() < untilNanos, "Progress", "a healthy node must not stop: %s", checkAt(door));
      world.advance(PAUSE);
    }
  }
}
