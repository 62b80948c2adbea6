package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.top.Ranking;
import io.flotilla.cluster.top.Ranking.Measure;
import io.flotilla.cluster.top.TopSurvey;
import io.flotilla.codec.Level;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.cluster.Installation;
import io.flotilla.simulation.world.World;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.ServedRequest;
import io.flotilla.traffic.Usage;
import io.flotilla.traffic.Usage.Dimension;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A client spreads its requests, so it is the busiest only in the sum of several nodes. */
final class TopScenario {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  private final World world;
  private final ClusterSimulation cluster;
  private final Map<String, NodeContext> contexts = new TreeMap<>();

  TopScenario(World world) {
    this.world = world;
    this.cluster = ClusterSimulation.of(world, NODES.size(), 0);
  }

  void play() {
    cluster.with(this::serve);
    NODES.forEach(node -> start(node, Level.FLOOR - 1));
    cluster.put("n1", "key", "old");
    upgrade("n1");
    world.advance(Duration.ofSeconds(5));
    reportRequests();
    expect("only-n1 3, silent [], unasked [n2, n3]");

    upgrade("n2");
    upgrade("n3");
    world.advance(Duration.ofMinutes(1));
    reportRequests();
    expect("spread 6, silent [], unasked []");

    world.node("n2").disk().freeze();
    world.node("n3").crash();
    world.advance(Duration.ofSeconds(15));
    expect("spread 4, silent [n3], unasked []");
    world.node("n2").disk().thaw();
    world.node("n3").start();
    cluster.expectAllWrites("n3", LIMIT);
  }

  private Service serve(NodeContext node) {
    TopSurvey.serve(node);
    contexts.put(node.self().id(), node);
    return new Service() { };
  }

  private void upgrade(String node) {
    world.node(node).crash();
    start(node, Level.HIGHEST);
  }

  private void start(String node, int highestLevel) {
    cluster.install(node, Installation.of(node).withHighestLevel(highestLevel));
    world.node(node).start();
  }

  private void reportRequests() {
    for (String node : NODES) {
      report(node, "only-" + node, 3);
      report(node, "spread", 2);
    }
  }

  private void report(String node, String user, int count) {
    for (int number = 0; number < count; number++) {
      contexts.get(node).requests().onServed(
          new ServedRequest(ClientPort.REST, ServedRequest.Kind.TIMED, "GET", "key", user, ClientAddress.UNKNOWN, 1, 1, "200", 0));
    }
  }

  private void expect(String expected) {
    Ranking ranking = new Ranking(Measure.REQUESTS, Optional.empty());
    TopSurvey survey = world.kernel().await(TopSurvey.gather(contexts.get("n1"), ranking, 1));
    Usage user = survey.rowsOf(Dimension.USER).getFirst();
    String found = "%s %d, silent %s, unasked %s"
        .formatted(user.name(), user.requests(), survey.silentNodes(), survey.unaskedNodes());
    require(found.equals(expected), "Busiest clients", "the survey has '%s' instead of '%s'", found, expected);
  }
}
