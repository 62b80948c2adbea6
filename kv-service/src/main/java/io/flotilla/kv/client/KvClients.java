package io.flotilla.kv.client;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterId;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.client.ClientGate;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.Contacts;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRouter;
import io.flotilla.cluster.client.Reconnector;
import io.flotilla.cluster.client.ViewFollower;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.register.ProposerClient;
import io.flotilla.cluster.upgrade.LevelGuard;
import io.flotilla.codec.Level;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.coordination.ApplicationThreads;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.net.Hosts;
import io.flotilla.net.LinkWatch;
import io.flotilla.net.PekkoLogger;
import io.flotilla.net.RemotingLimits;
import io.flotilla.net.TcpTap;
import io.flotilla.persistence.kryo.KryoSerializer;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.tls.LocalClusterSettings;
import io.flotilla.tls.RemotingTls;
import io.flotilla.work.WholeStart;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Creates {@link KvClient}s. */
public final class KvClients {
  /** The name of every node's actor system. */
  private static final String NODES_SYSTEM = "flotilla";
  private static final String CLIENT_SYSTEM = "flotilla-client";
  private static final String CLUSTER_ID = "flotilla.kv.client.cluster-id";
  private static final String SYSTEM = "flotilla.kv.client.system";
  private static final String OWN_HOST = "pekko.remote.artery.canonical.hostname";

  private KvClients() {}

  /** A client inside a node. Its {@code close} does not stop the node's router. */
  public static KvClient inNode(GroupClient groups, ClusterDirectory directory, KvSettings settings, ClientTime time, RandomGenerator random) {
    return new RoutedClient(groups, directory, settings, false, time, () -> newId(random), Forwarder.NONE);
  }

  /** A node's main client. With those of the other nodes, it lets one node coordinate the batches on hot keys. Create only one, at the start. */
  public static KvClient ofNode(NodeContext node, KvSettings settings) {
    RandomGenerator random = node.newRandom();
    Forwarder forwarder = new HotKeyForwarder(node, settings.requestTimeout());
    RoutedClient client = new RoutedClient(node.groups(), node.directory(), settings, false, node.time(), () -> newId(random), forwarder);
    node.spawn(ForwardedBatches.create(client), ForwardedBatches.NAME);
    return client;
  }

  /** A client inside a node, for work that can wait. If the group is overloaded, it retries until the time limit instead of failing at once. */
  public static KvClient patient(GroupClient groups, ClusterDirectory directory, KvSettings settings, Duration limit, ClientTime time,
      RandomGenerator random) {
    return new RoutedClient(groups, directory, settings.withRequestTimeout(limit), true, time, () -> newId(random), Forwarder.NONE);
  }

  private static UUID newId(RandomGenerator random) {
    return new UUID(random.nextLong(), random.nextLong());
  }

  /**
   * A client in its own JVM, which connects to the nodes with Pekko remoting. It learns about all nodes from any of the contacts, and works as
   * long as one known node is reachable. It starts an actor system, which {@link KvClient#close} stops.
   *
   * @param contacts the first nodes to ask, as {@code host:port} of their actor systems
   * @param config overrides the defaults. The client uses {@code flotilla.kv}, and its actor system uses {@code flotilla.kv.client.system}
   * @throws IllegalArgumentException if there is no contact, a contact is not {@code host:port}, or a configured value is invalid
   * @throws IllegalStateException if the thread is interrupted. Nothing is left running
   */
  public static CoordinationClient connect(List<String> contacts, Config config) {
    return WholeStart.run("the client", () -> start(contacts, config), CoordinationClient::close);
  }

  private static CoordinationClient start(List<String> contacts, Config config) {
    Config withDefaults = config.withFallback(ConfigFactory.defaultOverrides()).withFallback(ConfigFactory.defaultReference()).resolve();
    KvSettings settings = KvSettings.from(withDefaults);
    List<Endpoint> nodes = contacts.stream().map(Endpoint::parse).toList();
    Contacts addresses = new Contacts(nodes.stream().map(Endpoint::address).toList(),
        nodes.stream().distinct().collect(Collectors.toMap(Endpoint::address, Endpoint::aliases)));
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException("a client needs at least one contact in the form host:port");
    }
    Config systemConfig = systemConfig(LocalClusterSettings.addTo(withDefaults, addresses.allSpellings()));
    ClientGate gate = new ClientGate(expectedCluster(withDefaults));
    ClusterDirectory directory = new ClusterDirectory(ClusterView.EMPTY);
    CallbackBatches groups = new CallbackBatches(Behaviors.setup(context -> {
      KryoSerializer.install(context.getSystem(), gate);
      NodeActors actors = NodeActors.remote(context.getSystem(), NODES_SYSTEM);
      ActorRef<GroupRouter.Command> router = context.getSelf();
      directory.follow(view -> router.tell(new GroupRouter.UseView(view)));
      context.spawn(ViewFollower.create(actors, addresses, directory, ViewFollower.REFRESH), "view-follower");
      context.spawn(Reconnector.create(NODES_SYSTEM, addresses, directory), "reconnector");
      context.spawn(LinkWatch.create(() -> directory.latest().addresses().values()), LinkWatch.NAME);
      // An actor in front of the router would pass requests on a few at a time, and so cut their batches into pieces.
      return GroupRouter.create(settings.routing().limitedBy(systemConfig, Long.MAX_VALUE), Optional.empty(), actors);
    }), CLIENT_SYSTEM, systemConfig);
    ActorSystem<GroupRouter.Command> system = groups.system();
    ClientTime time = new ClientTime(system, RaftClock.system());
    GroupClient guarded = new LevelGuard(groups, directory, time, Level.FLOOR);
    KvClient store = new ConnectedClient(system, inNode(guarded, directory, settings, time, new SecureRandom()),
        () -> ProposerClient.start(time, directory, NodeActors.remote(system, NODES_SYSTEM), guarded, settings.requestTimeout()),
        groups.callbacks());
    ApplicationThreads threads = new ApplicationThreads(groups.callbacks(), Thread::startVirtualThread);
    return threads.newClient(store, guarded, directory, time, new SecureRandom(),
        (hub, name) -> system.systemActorOf(hub, name, Props.empty()));
  }

  private static Optional<ClusterId> expectedCluster(Config config) {
    String text = config.getString(CLUSTER_ID);
    return text.isEmpty() ? Optional.empty() : Optional.of(ClusterId.parse(text).orElseThrow(() -> new IllegalArgumentException(
        "%s = %s: must be empty, or the 16 hexadecimal digits that GET /v1/cluster shows".formatted(CLUSTER_ID, text))));
  }

  /** The client's own settings come first, because the rest of the configuration may be meant for a node. */
  private static Config systemConfig(Config config) {
    var _ = RemotingLimits.from(config); // A wrong value must fail here, and not inside the actor system.
    Config own = config.getConfig(SYSTEM);
    String host = own.getString(OWN_HOST);
    // Pekko replaces a value such as <getHostAddress>.
    return ConfigFactory.parseMap(Map.of(OWN_HOST, host.startsWith("<") ? host : Hosts.checked(SYSTEM + "." + OWN_HOST, host)))
        .withFallback(own).withFallback(RemotingTls.configFor(config)).withFallback(TcpTap.CONFIG)
        .withFallback(PekkoLogger.CONFIG).withFallback(config);
  }

  /** The address of a node's actor system. */
  private record Endpoint(String host, String port) {
    static Endpoint parse(String contact) {
      int colon = contact.lastIndexOf(':');
      if (colon < 1 || !contact.substring(colon + 1).matches("[0-9]{1,5}") || contact.contains("/")) {
        throw new IllegalArgumentException("a contact must be host:port, not '%s'".formatted(contact));
      }
      return new Endpoint(Hosts.checked("the host of a contact", contact.substring(0, colon)), contact.substring(colon + 1));
    }

    String address() {
      return host + ":" + port;
    }

    List<String> aliases() {
      return Hosts.aliasesOf(host).stream().map(alias -> alias + ":" + port).toList();
    }
  }
}
