package io.flotilla.simulation.scenario.reads;

import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.client.GroupRouter;
import io.flotilla.cluster.client.RouterRun;
import io.flotilla.cluster.client.RoutingSettings;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.codec.Level;
import io.flotilla.kv.client.KvSettings;
import io.flotilla.raft.PeerId;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.cluster.SimulatedActors;
import io.flotilla.simulation.raft.RecordingMachine;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A real router beside each replica of a group of {@link RecordingMachine}s. The group's laws check the linearizable queries.
 * This class checks the law "Never back in time": each query that is not stale sees all that its node had seen or written.
 */
final class Routers {
  static final Duration LIMIT = Duration.ofSeconds(2);

  private static final String GROUP = "g1";
  private static final Set<Kind> LINEARIZABLE =
      Set.of(Kind.QUERY, Kind.LONG_QUERY, Kind.BACKGROUND_QUERY, Kind.LEASE_QUERY, Kind.LEADER_QUERY);
  private static final Set<Kind> WAITING = Set.of(Kind.LONG_QUERY, Kind.BACKGROUND_QUERY, Kind.LONG_UNCONFIRMED_QUERY);

  private final Simulation group;
  private final World world;
  private final Map<String, GroupClient> clients = new HashMap<>();
  /** By node, since its latest start. */
  private final Map<String, Long> seenIndexes = new HashMap<>();
  private int level = Level.HIGHEST;
  /** Negative, because the group's own client uses the positive ids. */
  private long lastReadId;

  private Routers(Simulation group) {
    this.group = group;
    this.world = group.world();
  }

  static Routers start(Simulation prepared) {
    Routers routers = new Routers(prepared);
    prepared.beside(routers::run).start();
    return routers;
  }

  void useLevel(int next) {
    level = next;
  }

  /** Its view lists all nodes, as an outdated view lists a removed replica. */
  private void run(Node node) {
    RoutingSettings settings = KvSettings.from(world.kernel().system().settings().config()).routing();
    ActorRef<GroupRouter.Command> router = node.spawn(GroupRouter.create(settings, Optional.of(node.id()),
        new SimulatedActors(world, node, world::node), node.clock()::nanos, () -> level, new RouterRun(world.random().nextLong())), "router");
    SortedMap<String, String> addresses = new TreeMap<>();
    group.peers().forEach(peer -> addresses.put(peer.node(), peer.node()));
    router.tell(new GroupRouter.UseView(
        new ClusterView(1, new TreeMap<>(Map.of(GROUP, new TreeSet<>(addresses.keySet()))), addresses, ShardMap.FIRST)));
    clients.put(node.id(), GroupClient.of(router));
    seenIndexes.put(node.id(), 0L);
  }

  /** Sends a request through a running node. A long query waits for a command that this node has not seen. */
  CompletableFuture<GroupReply> send(PeerId peer, Kind kind) {
    long floor = seenIndexes.get(peer.node());
    long readId = --lastReadId;
    if (LINEARIZABLE.contains(kind)) {
      group.watch().onReadAsked(readId);
    }
    byte[] payload = WAITING.contains(kind) ? RecordingMachine.queryAfter(floor) : new byte[1];
    return clients.get(peer.node()).send(new GroupRequest(GROUP, kind, payload, LIMIT, true)).whenComplete((reply, _) -> {
      if (reply instanceof GroupReply.Answered(byte[] result)) {
        long index = RecordingMachine.indexIn(result);
        world.check(kind == Kind.STALE_QUERY || index >= floor, "Never back in time",
            "%s had seen entry %d, but its %s sees %d", peer, floor, kind, index);
        seenIndexes.merge(peer.node(), index, Math::max);
        if (LINEARIZABLE.contains(kind)) {
          group.watch().onReadAnswered(readId, index);
        }
      }
    }).toCompletableFuture();
  }
}
