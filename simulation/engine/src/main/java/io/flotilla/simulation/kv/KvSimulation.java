package io.flotilla.simulation.kv;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRouter;
import io.flotilla.cluster.client.RouterRun;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.codec.Level;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.WriteCommand;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.client.KvSettings;
import io.flotilla.kv.store.KvStateMachine;
import io.flotilla.raft.PeerId;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.cluster.SameRecords;
import io.flotilla.simulation.cluster.SimulatedActors;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Operation;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Simulates the key-value service: the real state machine on a simulated group, and real routers on separate nodes for its clients. Records what
 * the clients see, for {@link #checkLinearizable}.
 */
public final class KvSimulation {
  private static final String GROUP = "g1";
  private static final Duration IMPATIENCE = Duration.ofMillis(100);
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** Far longer than any fault of a scenario lasts. */
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final Simulation simulation;
  private final World world;
  private final List<Operation> history = new ArrayList<>();
  /** By node, since its latest start. */
  private final Map<String, KvClient> clientsOfNodes = new HashMap<>();
  private long moment;
  private int clients;

  private KvSimulation(Simulation simulation) {
    this.simulation = simulation;
    world = simulation.world();
  }

  /** Starts the prepared group, with the store as its state machine. */
  public static KvSimulation start(Simulation prepared) {
    return new KvSimulation(prepared).startGroup();
  }

  /** The same with a router beside each replica, for {@link #newClientAt}. */
  public static KvSimulation startWithRouters(Simulation prepared) {
    KvSimulation store = new KvSimulation(prepared);
    KvSettings settings = KvSettings.from(store.defaults());
    prepared.beside(node -> store.clientsOfNodes.put(node.id(), store.startRouter(node, settings, true)));
    return store.startGroup();
  }

  private KvSimulation startGroup() {
    SameRecords law = new SameRecords(world);
    simulation.stateMachine(() -> law.around(newStore(world), GROUP)).start();
    return this;
  }

  private KvClient startRouter(Node here, KvSettings settings, boolean hasReplica) {
    SimulatedActors actors = new SimulatedActors(world, here, world::node);
    ActorRef<GroupRouter.Command> router = here.spawn(hasReplica
        ? GroupRouter.create(settings.routing(), Optional.of(here.id()), actors, here.clock()::nanos, () -> Level.HIGHEST,
            new RouterRun(world.random().nextLong()))
        : GroupRouter.create(settings.routing(), Optional.empty(), actors, here.clock()::nanos), "router");
    SortedMap<String, String> addresses = new TreeMap<>();
    simulation.peers().stream().map(PeerId::node).forEach(id -> addresses.put(id, id));
    ClusterView view = new ClusterView(1, new TreeMap<>(Map.of(GROUP, new TreeSet<>(addresses.keySet()))), addresses, ShardMap.FIRST);
    router.tell(new GroupRouter.UseView(view));
    return KvClients.inNode(GroupClient.of(router), new ClusterDirectory(view), settings, here.time(), world.newRandom());
  }

  /** A group that stands alone has no upgrader, and a store of the first level would never spill. */
  private static KvStateMachine newStore(World world) {
    KvStateMachine store = new KvStateMachine(GROUP, 0);
    store.useLevel(world.recordLimits().areInUse() ? Level.HIGHEST : Level.FIRST);
    return store;
  }

  /** The Raft group of the store. */
  public Simulation group() {
    return simulation;
  }

  /** Creates a client on a separate node. */
  public Client newClient() {
    return newClient(KvSettings.from(defaults()));
  }

  /** Creates a client with configuration lines that override the product's defaults, such as {@code flotilla.kv.attempt-timeout = 50 ms}. */
  public Client newClient(String config) {
    return newClient(KvSettings.from(ConfigFactory.parseString(config).withFallback(defaults())));
  }

  /** Creates a client whose writes carry these bounds. They may lie outside the range that a node's configuration permits. */
  public Client newClient(WriteCommand.Bounds bounds) {
    KvSettings usual = KvSettings.from(defaults());
    return newClient(new KvSettings(bounds, usual.requestTimeout(), usual.attemptTimeout(), usual.silenceTimeout(),
        usual.maxPendingOperations(), usual.maxPendingBytes(), usual.maxPendingAnswerBytes()));
  }

  private Config defaults() {
    return world.kernel().system().settings().config();
  }

  /** Creates a client with these settings. */
  public Client newClient(KvSettings settings) {
    return new Client(++clients, settings, Optional.empty());
  }

  /** Creates a client that gives up after this time. */
  public Client newClient(Duration patience) {
    KvSettings usual = KvSettings.from(defaults());
    return newClient(new KvSettings(usual.bounds(), patience, shorter(usual.attemptTimeout(), patience),
        shorter(usual.silenceTimeout(), patience), usual.maxPendingOperations(), usual.maxPendingBytes(),
        usual.maxPendingAnswerBytes()));
  }

  /** Creates a client whose single calls use the router of this replica's node while it runs, as REST requests do. */
  public Client newClientAt(PeerId peer) {
    return new Client(++clients, KvSettings.from(defaults()), Optional.of(simulation.node(peer)));
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  /** Creates a client that sends each request only once and gives up soon. The caller decides whether to retry. */
  public Client newImpatientClient() {
    return newClient(IMPATIENCE);
  }

  /** All calls of the clients so far, with their outcomes. */
  public List<Operation> history() {
    return List.copyOf(history);
  }

  /** Checks that the clients' history is linearizable. */
  public void checkLinearizable() {
    world.checkLinearizable(history);
  }

  /** One caller, with its own router. Its calls wait in virtual time, so fibers and the scenario itself can use it. */
  public final class Client {
    private final int number;
    private final Node node;
    private final KvSettings settings;
    private final Optional<Node> gateway;
    private final UUID sessionId;
    private long nextSequence;
    private KvClient store;

    private Client(int number, KvSettings settings, Optional<Node> gateway) {
      this.number = number;
      this.settings = settings;
      this.gateway = gateway;
      sessionId = new UUID(world.seed(), number);
      node = world.addNode("c" + number, this::run);
      node.start();
    }

    private void run(Node here) {
      store = startRouter(here, settings, false);
    }

    public Node node() {
      return node;
    }

    /** The product's client. Calls through it are not recorded in the history. */
    public KvClient kv() {
      return store;
    }

    /** Makes one call, waits for its outcome and records both. */
    public Outcome call(String key, Call call) {
      return call(key, call, KvRequest.Consistency.LINEARIZABLE);
    }

    private Outcome call(String key, Call call, KvRequest.Consistency consistency) {
      long invoked = ++moment;
      // Until the call returns its outcome is unknown. That remains so if the run ends first.
      int at = history.size();
      history.add(new Operation(number, key, call, new Outcome.Unknown(), invoked, invoked));
      Node sender = gateway.filter(Node::isUp).orElse(node);
      long repeatedBefore = sender.repeatedMessages();
      Outcome outcome = execute(sender, KvCalls.request(key, call, consistency));
      Outcome known = sender.repeatedMessages() == repeatedBefore ? outcome : withoutRefusals(outcome);
      history.set(at, new Operation(number, key, call, known, invoked, ++moment));
      world.observer().onClient(node.id(), key, call, known);
      return outcome;
    }

    private Outcome execute(Node sender, KvRequest request) {
      return sender.equals(node) ? KvCalls.outcome(world.kernel().await(kv().execute(request)))
          : KvCalls.awaitUnlessCrashed(sender, () -> clientsOfNodes.get(sender.id()).execute(request));
    }

    /**
     * Turns a refusal into an unknown outcome. This is necessary if the network delivered a request twice: a server that refused the first copy
     * may accept the second one once it is the leader. The product's transport never delivers a message twice (SWARM2, seed 200340).
     */
    private static Outcome withoutRefusals(Outcome outcome) {
      return outcome instanceof Outcome.NotApplied ? new Outcome.Unknown() : outcome;
    }

    /**
     * Repeats one call until its outcome is known, like the course's clerk. A write keeps its session and sequence number, so it is applied only
     * once, however often it is sent.
     */
    public Outcome insist(String key, Call call) {
      long invoked = ++moment;
      int at = history.size();
      history.add(new Operation(number, key, call, new Outcome.Unknown(), invoked, invoked));
      SessionStamp stamp = new SessionStamp(sessionId, nextSequence++);
      KvRequest request = KvCalls.request(key, call);
      long untilNanos = world.kernel().nowNanos() + PATIENCE.toNanos();
      Outcome outcome = attempt(request, stamp);
      while (outcome instanceof Outcome.Unknown || outcome instanceof Outcome.NotApplied) {
        LawBroken.require(world.kernel().nowNanos() < untilNanos, "Progress", "client %d: no answer to %s of '%s' within %s", number, call,
            key, PATIENCE);
        world.kernel().advance(PAUSE);
        outcome = attempt(request, stamp);
      }
      history.set(at, new Operation(number, key, call, outcome, invoked, ++moment));
      world.observer().onClient(node.id(), key, call, outcome);
      return outcome;
    }

    private Outcome attempt(KvRequest request, SessionStamp stamp) {
      return KvCalls.outcome(world.kernel().await(request instanceof KvRequest.Write write ? kv().execute(write, stamp)
          : kv().execute(request)));
    }

    public Outcome put(String key, String value) {
      return call(key, new Call.Put(value));
    }

    public Outcome append(String key, String suffix) {
      return call(key, new Call.Append(suffix));
    }

    public Outcome get(String key) {
      return call(key, new Call.Get());
    }

    /** A read by lease. It is linearizable too, as long as the clocks do not drift more than the leases tolerate. */
    public Outcome leaseGet(String key) {
      return call(key, new Call.Get(), KvRequest.Consistency.LEASE);
    }
  }
}
