package io.flotilla.simulation.scenario.kv;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.Topic;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.scenario.RoundTrips;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Counts the round trips of the store's requests through a node's own client, at a follower and at the leader. */
public final class StoreRoundTrips {
  private static final String GROUP = "g1";

  private final World world;
  private final ClusterSimulation cluster;
  private CompletableFuture<Void> nextEvent = new CompletableFuture<>();

  private StoreRoundTrips(World world) {
    this.world = world;
    cluster = ClusterSimulation.of(world, 3, 0);
  }

  public static Scenario scenario() {
    return new Scenario("TRIP1", "RoundTripsOfTheStore", world -> new StoreRoundTrips(world).play());
  }

  private void play() {
    world.nodes().forEach(Node::start);
    require(world.kernel().until(this::isReady, Duration.ofSeconds(30)), "Progress", "the cluster does not become ready");
    RoundTrips trips = new RoundTrips(world);
    for (Node node : world.nodes()) {
      count(trips, node.id());
    }
  }

  private boolean isReady() {
    return cluster.leader(GROUP).isPresent() && world.nodes().stream().allMatch(node -> cluster.whyNotReady(node.id()).isEmpty());
  }

  private void count(RoundTrips trips, String node) {
    CoordinationClient client = cluster.client(node);
    boolean leads = cluster.leader(GROUP).equals(Optional.of(node));
    String place = leads ? " at the leader" : " at a follower";
    String key = "of-" + node;
    KvRequest scan =
        new KvRequest.Scan(Key.of(key).utf8(), Optional.empty(), Optional.empty(), 10, Optional.empty(), KvRequest.Consistency.LINEARIZABLE);

    trips.expect("a put" + place, 1, () -> client.put(key, new byte[1]).thenApply(KvReply.Written.class::cast));
    trips.expect("a get" + place, 1, () -> client.get(key).thenApply(KvReply.Found.class::cast));
    trips.expect("a scan" + place, 1, () -> client.execute(scan).thenApply(KvReply.Scanned.class::cast));
    var _ = world.kernel().await(client.watch(Topic.key(key), _ -> nextEvent.complete(null)));
    trips.expect("a put with its event" + place, 1, () -> {
      nextEvent = new CompletableFuture<>();
      return CompletableFuture.allOf(nextEvent, client.put(key, new byte[1]).toCompletableFuture());
    });
  }
}
