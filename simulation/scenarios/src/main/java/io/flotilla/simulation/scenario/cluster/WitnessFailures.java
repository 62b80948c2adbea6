package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.raft.PeerId;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cluster.PlannerStory.Stage;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Each failure of a cluster with two zones and a witness. The seed decides whether a zone has one data node or two. */
public final class WitnessFailures {
  private static final String GROUP = ShardMap.FIRST_GROUP;
  private static final String LAW = "Failover";
  /** Shorter than an election timeout. */
  private static final Duration NO_PAUSE = Duration.ofMillis(200);
  private static final Duration ONE_TIMEOUT = Duration.ofMillis(700);
  private static final Duration ELECTIONS = Duration.ofSeconds(4);

  private final PlannerStory story;
  private final World world;
  private final Node witness;
  private final String leader;
  /** The nodes in the leader's zone, and the other data nodes. */
  private final List<Node> primaries;
  private final List<Node> standbys;

  private WitnessFailures(PlannerStory story) {
    this.story = story;
    world = story.world();
    witness = world.node(world.idOf(3));
    story.awaitTolerance();
    leader = story.cluster().leader(GROUP).orElseThrow();
    Map<Boolean, List<Node>> sides = story.registry().groups().get(GROUP).inForce().voters().stream()
        .filter(node -> !PeerId.isWitness(node)).map(world::node)
        .collect(Collectors.partitioningBy(node -> zoneOf(node.id()).equals(zoneOf(leader))));
    primaries = sides.get(true);
    standbys = sides.get(false);
    story.store().advance(world.random().nextInt(1500)); // In some runs the groups rest.
  }

  public static List<Scenario> all() {
    return List.of(
        of("WC1", "ClusterLosesItsWitness", WitnessFailures::witnessFails),
        of("WC2", "ClusterLosesItsBackupZone", WitnessFailures::standbysFail),
        of("WC3", "ClusterLosesItsLeadingZone", WitnessFailures::primariesFail),
        of("WC4", "DataZonesAreCutApart", WitnessFailures::linkFails),
        of("WC5", "DataZonesFailInTurn", WitnessFailures::bothFail));
  }

  private static Scenario of(String id, String title, Consumer<WitnessFailures> play) {
    return new Scenario(id, title, world -> {
      int voters = (world.seed() + id.hashCode()) % 2 == 0 ? 3 : 5;
      Stage stage = new Stage(voters, 0, 1, 1, "flotilla.cluster.replication-factor = " + voters);
      PlannerStory.of(id, title, stage, story -> play.accept(new WitnessFailures(story))).play().accept(world);
    }).withWitnesses(3);
  }

  private void witnessFails() {
    witness.crash();
    for (int write = 0; write < 8; write++) {
      expectWriteWithin(NO_PAUSE);
      story.store().advance(100);
    }
    witness.start();
    story.awaitTolerance();
    expectSameLeader();
  }

  private void standbysFail() {
    standbys.forEach(Node::crash);
    expectWriteWithin(ONE_TIMEOUT);
    expectWriteWithin(NO_PAUSE);
    expectSameLeader();
    standbys.forEach(Node::start);
    story.awaitTolerance();
    primariesFail();
  }

  private void primariesFail() {
    expectWriteWithin(NO_PAUSE);
    primaries.forEach(Node::crash);
    expectWriteWithin(ELECTIONS);
  }

  /** The standbys answer operators, and at first they do not know that they are behind. The leader is needed nevertheless. */
  private void linkFails() {
    primaries.forEach(primary -> standbys.forEach(standby -> {
      world.network().cut(primary, standby);
      world.network().cut(standby, primary);
    }));
    expectWriteWithin(ONE_TIMEOUT);
    require(story.neededNodes().contains(leader), LAW, "%s is alone, but counts as dispensable", leader);
    story.store().advance(2000);
    expectWriteWithin(NO_PAUSE);
    world.network().heal();
    story.awaitTolerance();
    expectSameLeader();
  }

  private void bothFail() {
    standbys.forEach(Node::crash);
    expectWriteWithin(ONE_TIMEOUT);
    primaries.forEach(Node::crash);
    standbys.forEach(Node::start);
    require(story.store().answeredSoon(story.store().keys()) == 0, LAW, "a standby answers without the last write");
    primaries.forEach(Node::start);
    expectWriteWithin(ELECTIONS);
  }

  private void expectWriteWithin(Duration limit) {
    long startNanos = world.nowNanos();
    story.store().readAndAppend();
    Duration taken = Duration.ofNanos(world.nowNanos() - startNanos);
    require(taken.compareTo(limit) <= 0, LAW, "a write takes %s, more than %s", taken, limit);
  }

  private void expectSameLeader() {
    require(story.cluster().leader(GROUP).equals(Optional.of(leader)), LAW, "%s no longer leads", leader);
  }

  private String zoneOf(String node) {
    return story.registry().nodes().get(node).zone();
  }
}
