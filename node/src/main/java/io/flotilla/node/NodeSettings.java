package io.flotilla.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.membership.ClusterMembers;
import io.flotilla.cluster.node.NodeCore;
import io.flotilla.cluster.placement.PlacementSettings;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.http.BuildInfo;
import io.flotilla.http.HttpSettings;
import io.flotilla.kv.client.KvSettings;
import io.flotilla.net.ConnectionPool;
import io.flotilla.net.Hosts;
import io.flotilla.net.PekkoLogger;
import io.flotilla.net.RemotingLimits;
import io.flotilla.net.TcpTap;
import io.flotilla.node.link.LinkSettings;
import io.flotilla.os.ProcessLimits;
import io.flotilla.persistence.rocksdb.PersistenceSettings;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.settings.SettingsReader;
import io.flotilla.tls.LocalClusterSettings;
import io.flotilla.traffic.RequestMonitor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The complete configuration of a node. It is read and checked before anything is opened or started.
 *
 * @param self this node's id and the address of its actor system
 * @param httpUrl the URL at which other machines reach its REST API
 * @param contacts the nodes whose addresses are configured; may include this node
 * @param founding the groups of a new cluster with their voters; empty if this node must not found a cluster
 * @param services each has read its own settings
 * @param pool has the quotas in the settings of the client ports
 * @param config the whole configuration, for the actor system
 */
public record NodeSettings(Contact self, String zone, String httpUrl, Path folder, List<Contact> contacts,
    SortedMap<String, SortedSet<String>> founding, HttpSettings http, KvSettings kv, PlacementSettings placement,
    RaftGroupSettings raft, List<ServiceFrontend> services, ConnectionPool pool, Config config) {
  /** The name of every node's actor system. It is part of the node's address. */
  public static final String SYSTEM = "flotilla";
  /** The most groups for keys with which a cluster can be founded. */
  public static final int MAX_GROUPS = Registry.MAX_FIRST_GROUPS;

  /** The key that keeps a new cluster closed until a restore ends. */
  public static final String AWAIT_RESTORE = "flotilla.cluster.await-restore";

  static final String REMOTING_TLS = "flotilla.remoting.tls";

  private static final String NODE_CONFIG = "flotilla-node.conf";
  private static final String ID = "flotilla.node.id";
  private static final String INITIAL_NODES = "flotilla.cluster.initial-nodes";
  private static final String CONTACTS = "flotilla.cluster.contacts";
  private static final String GROUPS = "flotilla.cluster.groups";
  private static final String BOOTSTRAP = "flotilla.cluster.bootstrap";
  private static final String HTTP_PORT = "flotilla.http.port";
  private static final String REMOTING_HOST = "flotilla.remoting.host";
  private static final String LOOPS = "flotilla.loops.count";
  private static final int MAX_LOOPS = 64;
  private static final int MAX_AUTOMATIC_LOOPS = 16;
  private static final String ZONE = "flotilla.node.zone";

  /**
   * These ports would bring chunks, S3 secrets, znodes and etcd's keys to a witness. It ignores them, so all nodes can
   * share one file.
   */
  private static final Config OFF_ON_A_WITNESS =
      ConfigFactory.parseString("flotilla { files.enabled = off, zookeeper.port = 0, etcd.port = 0 }");

  public NodeSettings {
    contacts = List.copyOf(contacts);
    services = List.copyOf(services);
    founding = Collections.unmodifiableSortedMap(new TreeMap<>(founding));
  }

  /**
   * Reads the operator's configuration, with defaults for all other keys.
   *
   * @param given the file, the variables and the arguments; they may set any key of Flotilla and of its libraries
   * @throws IllegalArgumentException if a value is invalid; the message contains the key, its value and the rule
   * @throws ConfigException if the file is malformed
   */
  public static NodeSettings from(Config given) {
    return from(given, List.of());
  }

  /** Whether a node would refuse this key because this version has no such setting. */
  public static boolean isUnknown(String key) {
    return UnknownKeys.isUnknownInOwnBlock(key, ConfigFactory.defaultReference());
  }

  /** The same as {@link #from(Config)}, for a node that also has these services. */
  static NodeSettings from(Config given, List<ServiceFrontend.Factory> more) {
    NodeSettings settings = from(given, ConfigFactory.defaultReference(), more);
    var _ = LogSettings.from(given);
    return settings;
  }

  /** The same with these defaults of Flotilla and its libraries. It ignores {@code flotilla.log}, and needs no Logback. */
  public static NodeSettings from(Config operator, Config reference, List<ServiceFrontend.Factory> more) {
    Config base = operator.withFallback(ConfigFactory.parseResources(NODE_CONFIG)).withFallback(TcpTap.CONFIG)
        .withFallback(PekkoLogger.CONFIG).withFallback(reference).resolve();
    UnknownKeys.check(operator, base, reference);
    List<Contact> initial = NodeList.read(base, INITIAL_NODES);
    List<Contact> all = new ArrayList<>(initial);
    all.addAll(NodeList.read(base, CONTACTS));
    Config withTls = LocalClusterSettings.addTo(base, all.stream().map(Contact::address).toList());
    Config config = RemotingConfig.of(withTls).withFallback(MessageSizes.followingZooKeeper(withTls, reference)).resolve();
    SettingsReader reader = SettingsReader.of(config);
    Contact self = self(reader);
    var _ = RemotingLimits.from(config);
    var _ = RequestMonitor.thresholdOf(config);
    reader.integer(HTTP_PORT, 1, SettingsReader.MAX_PORT); // the port is published to other nodes, so it must not be chosen at random
    boolean isWitness = PeerId.isWitness(self.id());
    Config ofServices = isWitness ? OFF_ON_A_WITNESS.withFallback(config) : config;
    ConnectionPool pool = NodeMemory.newPool(ofServices, ProcessLimits.ofProcess());
    HttpSettings http = HttpSettings.from(config, ProcessLimits.ofProcess(), pool);
    KvSettings kv = KvSettings.from(config);
    RaftGroupSettings raft = RaftGroupSettings.from(config);
    MessageSizes.check(reader, kv, raft);
    List<ServiceFrontend> services = Stream.concat(servicesOf(ofServices, isWitness, pool),
        more.stream().map(service -> service.read(config))).toList();
    NodeSettings settings = new NodeSettings(self, zone(reader),
        AdvertisedAddresses.httpUrl(http, self), PersistenceSettings.from(config).directory(), all,
        founding(reader, self.id(), initial), http, kv, PlacementSettings.from(config), raft, services, pool,
        ConfigFactory.parseMap(ClusterMembers.settingsOf(self.id())).withFallback(config));
    settings.refuseOpenDoors(reader);
    var _ = settings.awaitsRestore();
    var _ = settings.loopCount();
    AdvertisedAddresses.checkRemoting(config);
    return settings;
  }

  /** Reads the key {@code enabled} of a block. An embedded node has replaced {@code auto} by {@code off}. */
  static boolean isEnabled(Config config, String block) {
    SettingsReader reader = SettingsReader.ofBlock(config, block);
    return reader.isAuto("enabled") || reader.isOn("enabled");
  }

  /** The {@link #httpUrl}, or empty if HTTP is off. */
  public Optional<String> servedUrl() {
    return isEnabled(config, "flotilla.http") ? Optional.of(httpUrl) : Optional.empty();
  }

  boolean awaitsRestore() {
    return SettingsReader.of(config).isOn(AWAIT_RESTORE);
  }

  /** The other cores are left for the journal, the garbage collector and the kernel. */
  int loopCount() {
    SettingsReader reader = SettingsReader.of(config);
    return reader.isAuto(LOOPS) ? Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, MAX_AUTOMATIC_LOOPS)
        : reader.integer(LOOPS, 1, MAX_LOOPS);
  }

  /** Empty if links are off. */
  Optional<LinkSettings> links() {
    return LinkSettings.from(config, RemotingConfig.bindHost(SettingsReader.of(config)));
  }

  NodeCore.Settings core() {
    return new NodeCore.Settings(self, servedUrl(), zone, contacts, founding, raft, kv.routing(), placement,
        BuildInfo.version());
  }

  /** The services of every node, in the order of their start. */
  private static Stream<ServiceFrontend> servicesOf(Config config, boolean isWitness, ConnectionPool pool) {
    FileFrontend files = new FileFrontend(config, pool);
    return Stream.of(new RegisterFrontend(config), new KvFrontend(config), files,
        JobFrontend.read(config, files::objects, isWitness), new ZooKeeperFrontend(config, pool), new EtcdFrontend(config, pool));
  }

  /** The ports of the services, and that of the links if the node listens on {@code flotilla.links.port}. */
  public List<Port> servicePorts() {
    Stream<Port> ofLinks = links().filter(on -> on.port() != 0 && on.port() == on.bindPort()).map(NodeSettings::portOf).stream();
    return Stream.concat(services.stream().flatMap(service -> service.ports().stream()), ofLinks).toList();
  }

  private static Port portOf(LinkSettings links) {
    return new Port("links", LinkSettings.BLOCK, links.bindHost(), links.bindPort(), Optional.of(REMOTING_TLS));
  }

  /** All ports except that of remoting, which Pekko opens. */
  List<Port> ports() {
    Port rest = new Port("HTTP", "flotilla.http", http.host(), http.port(), Optional.of("flotilla.http.tls"));
    Stream<Port> behindNat = links().filter(on -> on.port() != on.bindPort()).map(NodeSettings::portOf).stream();
    return Stream.of(servicePorts().stream(), behindNat, servedUrl().map(_ -> rest).stream()).flatMap(ports -> ports).toList();
  }

  private void refuseOpenDoors(SettingsReader reader) {
    Optional<String> bindHost = HttpSettings.remotingBindHost(reader);
    Port remoting = new Port("the other nodes", "flotilla.remoting", bindHost.orElse(reader.text(REMOTING_HOST)), self.port(),
        Optional.of(REMOTING_TLS));
    if (bindHost.isPresent() && reader.anyText("flotilla.remoting.bind-host").isEmpty()) {
      remoting.refuseIfOpen(config, HttpSettings.BIND_HOST);
    }
    remoting.refuseIfOpen(config);
    ports().forEach(port -> port.refuseIfOpen(config));
    if (http.controlsAccess() && RemotingConfig.admitsStrangers(config)) {
      throw new OpenPortsException();
    }
  }

  private static Contact self(SettingsReader reader) {
    if (reader.text(ID).equals("samples")) {
      throw new IllegalArgumentException(ID + " = samples: must be another id, because /v1/nodes/samples is a path of the REST API");
    }
    return new Contact(id(reader, ID, Registry::isValidNodeId, Registry.NODE_ID_RULE),
        Hosts.checked(REMOTING_HOST, reader.text(REMOTING_HOST)),
        reader.integer("flotilla.remoting.port", 1, SettingsReader.MAX_PORT));
  }

  private static String zone(SettingsReader reader) {
    return reader.anyText(ZONE).isEmpty() ? "" : id(reader, ZONE, Registry::isValidId, Registry.ID_RULE);
  }

  private static String id(SettingsReader reader, String key, Predicate<String> isValid, String rule) {
    String id = reader.text(key);
    if (!isValid.test(id)) {
      throw new IllegalArgumentException("%s = %s: must be %s".formatted(key, id, rule));
    }
    return id;
  }

  private static SortedMap<String, SortedSet<String>> founding(SettingsReader reader, String self, List<Contact> initial) {
    int groups = reader.integer(GROUPS, 1, MAX_GROUPS);
    SortedMap<String, SortedSet<String>> founding = new TreeMap<>();
    SortedSet<String> voters = new TreeSet<>(initial.stream().map(Contact::id).toList());
    if (!reader.isOn(BOOTSTRAP) || !voters.contains(self)) {
      return founding;
    }
    long witnesses = voters.stream().filter(PeerId::isWitness).count();
    if (witnesses > 1 || (witnesses == 1 && voters.size() < 3)) {
      throw new IllegalArgumentException(
          "%s has %s: must have at most one witness, and at least two data nodes in addition".formatted(INITIAL_NODES, voters));
    }
    founding.put(Registry.META, voters);
    for (int number = 1; number <= groups; number++) {
      founding.put("g" + number, voters);
    }
    return founding;
  }
}
