package io.flotilla.simulation.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.Asks;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.access.AccessService;
import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.admin.PlacementAdmin;
import io.flotilla.cluster.check.CheckService;
import io.flotilla.cluster.check.ConsistencyChecks;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.health.StopNotice;
import io.flotilla.cluster.host.ClusterIdentity;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.metering.QuotaClient;
import io.flotilla.cluster.metering.QuotaService;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.NodeCore;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.placement.PlacementSettings;
import io.flotilla.cluster.planner.PlannerClient;
import io.flotilla.cluster.quota.QuotaGuard;
import io.flotilla.cluster.recovery.RecoveryAdmin;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.upgrade.UpgradeAdmin;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.backup.Backups;
import io.flotilla.kv.backup.Restores;
import io.flotilla.kv.cache.NearCaches;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.client.KvSettings;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.move.MoveEvents;
import io.flotilla.kv.move.ShardAdmin;
import io.flotilla.kv.service.KvService;
import io.flotilla.kv.transaction.Transactions;
import io.flotilla.mapreduce.actor.JobService;
import io.flotilla.persistence.FolderLevel;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.meter.Meters;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Simulates whole nodes. Each runs the {@link NodeCore} and the services of a real node on a {@link SimulatedPlatform}, and
 * {@link ClusterLaws} checks them. All acknowledged writes are recorded for {@link #expectAllWrites}.
 */
public final class ClusterSimulation {
  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);
  /** So that even a few small records need several steps. */
  private static final long METER_STEP_BYTES = 2L * Meters.ROW_WORK_BYTES;
  /** An idle coordinator would only slow the runs down, so nodes have just the jobs' state unless a scenario wants more. */
  private static final Service NO_JOBS = new Service() {
    @Override
    public Map<Byte, Supplier<StateMachine>> sections() {
      return JobService.SECTIONS;
    }
  };

  /** A node since its latest start. */
  private record Started(NodeCore core, NodeCore.Running running, KvService store, AccessService access) {}

  private final World world;
  private final Machines machines;
  private final ClusterLaws laws;
  private Config config;
  private List<String> zones = List.of("");
  /** A node's configuration names only these. It must learn the addresses of the others from the cluster. */
  private final SortedSet<String> founders;
  private final int storeGroups;
  private boolean controlsAccess;
  private Function<NodeContext, ? extends Service> jobs = _ -> NO_JOBS;
  private final List<Function<NodeContext, ? extends Service>> moreServices = new ArrayList<>();
  private final Map<String, UnaryOperator<StateMachine>> faults = new TreeMap<>();
  private final Map<String, Started> started = new TreeMap<>();
  /** By node, the machine that the configuration names instead of the node's own. */
  private final Map<String, String> movedNodes = new HashMap<>();
  private final Map<String, String> written = new LinkedHashMap<>();

  private ClusterSimulation(World world, Machines machines, List<String> founders, int storeGroups) {
    this.world = world;
    this.machines = machines;
    this.founders = new TreeSet<>(founders);
    this.storeGroups = storeGroups;
    laws = new ClusterLaws(world);
    config = world.kernel().system().settings().config();
    world.finalChecks().add(() -> new FinalCheck(world, this, started.keySet().stream().map(world::node).toList()).run());
    if (world.quotas().isOn()) {
      world.finalChecks().add(new QuotaCheck(world, this)::run);
    }
  }

  /** Creates a cluster that n1 to n{@code initial} will found, and {@code others} more nodes that may join it. No node is started yet. */
  public static ClusterSimulation of(World world, int initial, int others) {
    return of(world, initial, others, 1);
  }

  /** Creates a cluster like {@link #of(World, int, int)}, with this many groups for keys. */
  public static ClusterSimulation of(World world, int initial, int others, int groups) {
    Machines machines = new Machines();
    List<String> founders = IntStream.rangeClosed(1, initial).mapToObj(world::idOf).toList();
    ClusterSimulation cluster = new ClusterSimulation(world, machines, founders, groups);
    machines.add(world, initial + others, cluster);
    return cluster;
  }

  /** Creates another cluster in the same network. These machines found it at their next start, so their disks must be empty. */
  public ClusterSimulation foreign(String... nodes) {
    ClusterSimulation other = new ClusterSimulation(world, machines, List.of(nodes), storeGroups);
    other.founders.forEach(node -> other.install(node, Installation.of(node)));
    return other;
  }

  /**
   * Copies the disks of these nodes to other machines, which form a cluster of their own. Their list of initial nodes names
   * the new machines. Records must be in memory. A node and its copy must not run at the same time, because they have
   * the same persistence ids.
   */
  public ClusterSimulation copyTo(Map<String, String> machineByNode) {
    ClusterSimulation copy = new ClusterSimulation(world, machines, List.copyOf(founders), storeGroups);
    copy.config = config;
    copy.written.putAll(written);
    copy.laws.continueFrom(laws);
    copy.movedNodes.putAll(machineByNode);
    new TreeMap<>(machineByNode).forEach((node, machine) -> {
      world.node(machine).disk().copyFrom(world.node(node).disk());
      copy.install(machine, Installation.of(node));
    });
    return copy;
  }

  /** From its next start, the machine runs this program as a node of this cluster. */
  public void install(String machine, Installation installation) {
    machines.assign(machine, this, installation);
  }

  /** Changes settings, in the format of {@code application.conf}. Call this before the first node starts. */
  public ClusterSimulation config(String lines) {
    config = ConfigFactory.parseString(lines).withFallback(config);
    return this;
  }

  /** Gives these zones to the nodes in turn. Call this before the first node starts. */
  public ClusterSimulation zones(String... names) {
    zones = List.of(names);
    return this;
  }

  /** From their next start, the nodes also run this service. The laws of Raft are checked in its groups too. */
  public ClusterSimulation with(Function<NodeContext, ? extends Service> service) {
    moreServices.add(service);
    return this;
  }

  /** Wraps the state machines that this node creates from now on. The laws see only the commands and replies of the wrappers. */
  public ClusterSimulation withFaultyMachines(String node, UnaryOperator<StateMachine> wrap) {
    faults.put(node, wrap);
    return this;
  }

  StateMachine maybeFaulty(String node, StateMachine machine) {
    return faults.getOrDefault(node, UnaryOperator.identity()).apply(machine);
  }

  /** Lets the nodes keep a copy of the access list. Call this before the first node starts. */
  public ClusterSimulation withAccessControl() {
    controlsAccess = true;
    return this;
  }

  /** Lets the nodes run jobs. Call this before the first node starts. */
  public ClusterSimulation withJobs(Function<NodeContext, JobService> service) {
    jobs = service;
    return this;
  }

  /** Starts the program, unless it must refuse the data folder. */
  void run(Node machine, Installation program) {
    FolderLevel folder = machine.disk().folderLevel(program.highestLevel());
    if (folder.level() > program.highestLevel()) {
      world.event("%s refuses its data folder", machine);
      return;
    }
    laws.levels().onStarted(program, folder);
    KvSettings kv = KvSettings.from(config);
    NodeCore.Settings settings = settingsOf(machine, program, kv);
    SimulatedPlatform platform = new SimulatedPlatform(machine, program, folder, machines, laws);
    NodeCore core = new NodeCore(platform, settings);
    NodeContext node = core.context();
    AccessService access = core.add(new AccessService(node, controlsAccess));
    KvService store = core.add(new KvService(node, kv, settings.placement().moveBytesPerSecond(), MoveEvents.NONE));
    core.add(jobs.apply(node));
    core.add(new CheckService(node, config, settings.version()));
    moreServices.forEach(service -> core.add(service.apply(node)));
    if (world.quotas().isOn()) {
      QuotaClient quotas = core.add(new QuotaService(node, METER_STEP_BYTES)).client();
      world.quotas().operatedScopes().filter(_ -> !node.isWitness())
          .ifPresent(scopes -> QuotaOperator.start(machine, quotas, store.client(), scopes));
    }
    started.put(machine.id(), new Started(core, core.start(_ -> { }), store, access));
    if (world.hasBackgroundReaders() && !node.isWitness()) {
      BackgroundReader.start(machine, node);
    }
  }

  private NodeCore.Settings settingsOf(Node machine, Installation program, KvSettings kv) {
    Contact self = contactAt(program.id(), machine.id());
    List<Contact> contacts = Stream.concat(founders.stream(), program.contacts().stream())
        .map(node -> contactAt(node, movedNodes.getOrDefault(node, node))).toList();
    String zone = zones.get((Machines.numberOf(machine.id()) - 1) % zones.size());
    RaftGroupSettings raft = world.settingsOf(machine, RaftGroupSettings.from(config));
    return new NodeCore.Settings(self, Optional.empty(), zone, contacts, founding(self.id()), raft,
        kv.routing(), PlacementSettings.from(config), "simulated");
  }

  private static Contact contactAt(String node, String machine) {
    Contact address = Machines.contactOf(machine);
    return new Contact(node, address.host(), address.port());
  }

  private SortedMap<String, SortedSet<String>> founding(String node) {
    SortedMap<String, SortedSet<String>> founding = new TreeMap<>();
    if (founders.contains(node)) {
      founding.put(Registry.META, founders);
      IntStream.rangeClosed(1, storeGroups).forEach(number -> founding.put("g" + number, founders));
    }
    return founding;
  }

  /** The latest registry that any replica has reached. A scenario can look at it without sending a message. */
  public Registry registry() {
    return laws.registry();
  }

  /** For a scenario that reverts disks. It applies to the groups that have started. */
  public void suspendLawsOfRaft() {
    laws.suspendLawsOfRaft();
  }

  public LevelWatch levels() {
    return laws.levels();
  }

  /** What the node knows about its place in a cluster. */
  public ClusterIdentity identity(String node) {
    return started.get(node).core().identity();
  }

  /** The id of the node's data folder. */
  public String folderId(String node) {
    return world.kernel().await(Asks.<GroupManager.Command, GroupManager.Origin>ask(contextOf(node).system(),
        started.get(node).running().manager(), GroupManager.GetOrigin::new, RETRY_PAUSE)).folderId();
  }

  /** The reasons of the node's services. */
  public List<String> whyNotReady(String node) {
    return started.get(node).core().whyNotReady();
  }

  public LeaseWatch leases() {
    return laws.leases();
  }

  public VoteWatch votes() {
    return laws.votes();
  }

  public MoveWatch moves() {
    return laws.moves();
  }

  /** The running node that leads the group in the highest term. */
  public Optional<String> leader(String groupId) {
    GroupEntry group = registry().groups().get(groupId);
    return Optional.ofNullable(group).flatMap(laws::watchOf).flatMap(watch -> group.replicas().keySet().stream()
        .filter(node -> world.node(node).isUp() && watch.leads(group.peer(node)))
        .max(Comparator.comparingLong(node -> watch.state(group.peer(node)).orElseThrow().currentTerm())));
  }

  // Clients and operators

  /** Writes through this node, and retries until the write is known to be applied. */
  public void put(String node, String key, String value) {
    while (!(world.kernel().await(client(node).put(key, value.getBytes(StandardCharsets.UTF_8))) instanceof KvReply.Written)) {
      world.advance(RETRY_PAUSE);
    }
    written.put(key, value);
  }

  /** Checks that every acknowledged write can be read through this node. */
  public void expectAllWrites(String node, Duration bound) {
    long untilNanos = world.nowNanos() + bound.toNanos();
    written.forEach((key, value) -> {
      KvReply reply = world.kernel().await(client(node).get(key));
      while (reply instanceof KvReply.Unavailable || reply instanceof KvReply.OutcomeUnknown) {
        LawBroken.require(world.nowNanos() < untilNanos, "Progress", "%s cannot be read within %s: %s", key, bound, reply);
        world.advance(RETRY_PAUSE);
        reply = world.kernel().await(client(node).get(key));
      }
      LawBroken.require(reply instanceof KvReply.Found found && new String(found.value(), StandardCharsets.UTF_8).equals(value),
          "Acknowledged writes", "%s = %s was acknowledged, and now it is %s", key, value, reply);
    });
  }

  /** The node's own client of all groups. */
  public GroupClient groups(String node) {
    return contextOf(node).groups();
  }

  /** The administration of shards through this node. */
  public ShardAdmin shards(String node) {
    return started.get(node).store().shards();
  }

  /** This node's side of near-caches. */
  public NearCaches caches(String node) {
    return started.get(node).store().caches();
  }

  /** What the node knows about the cluster. */
  public ClusterView view(String node) {
    return contextOf(node).directory().latest();
  }

  /** Begins backups on this node, which sends its requests through {@code groups}. */
  public Backups backups(String node, GroupClient groups) {
    return new Backups(groups, world.node(node).time(), world::newRandom);
  }

  /** The same for restores. */
  public Restores restores(String node, GroupClient groups) {
    return new Restores(groups, contextOf(node).planner(), world.node(node).time(), KvSettings.from(config).bounds().maxValueBytes());
  }

  /** The administration of nodes and of the balance through this node. */
  public PlacementAdmin placement(String node) {
    return started.get(node).running().placement();
  }

  public PlannerClient planner(String node) {
    return contextOf(node).planner();
  }

  /** The administration of upgrades through this node. */
  public UpgradeAdmin upgrades(String node) {
    return started.get(node).running().upgrades();
  }

  /** Consistency checks through this node. */
  public ConsistencyChecks checks(String node) {
    return new ConsistencyChecks(contextOf(node));
  }

  /** The recovery from lost nodes through this node. */
  public RecoveryAdmin recovery(String node) {
    return started.get(node).running().recovery();
  }

  /** The node's own client of the access list. */
  public AccessClient access(String node) {
    return started.get(node).access().client();
  }

  /** What the node knows about the use of quotas. */
  public QuotaGuard quotas(String node) {
    return contextOf(node).quotas();
  }

  private NodeContext contextOf(String node) {
    return started.get(node).core().context();
  }

  /** The node's own client of the store. */
  public CoordinationClient client(String node) {
    return started.get(node).store().client();
  }

  /** A further client on the node, which sends its requests through {@code groups}. */
  public KvClient newClient(String node, GroupClient groups) {
    return KvClients.inNode(groups, contextOf(node).directory(), KvSettings.from(config), world.node(node).time(), world.newRandom());
  }

  /** Runs transactions through a client on the node, and waits in virtual time. */
  public Transactions transactions(String node, KvClient client) {
    return new Transactions(client, contextOf(node).directory(), world.node(node).clock(), world.kernel()::await);
  }

  /** The administration interface of this node. */
  public ClusterAdmin admin(String node) {
    return started.get(node).running().admin();
  }

  /** Whether the node is stopping. A scenario begins the stop here, and later crashes the node. */
  public StopNotice stopNotice(String node) {
    return contextOf(node).stopNotice();
  }

  /** Repeats an operator's request until it succeeds. It must succeed within the bound. */
  public void expectDone(Duration bound, Supplier<CompletionStage<ClusterAdmin.AdminReply>> request) {
    long untilNanos = world.nowNanos() + bound.toNanos();
    ClusterAdmin.AdminReply reply = world.kernel().await(request.get());
    while (!(reply instanceof ClusterAdmin.AdminReply.Done)) {
      LawBroken.require(world.nowNanos() < untilNanos, "Progress", "not done within %s: %s", bound, reply);
      world.advance(RETRY_PAUSE);
      reply = world.kernel().await(request.get());
    }
  }
}
