package io.flotilla.simulation.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.Reachability;
import io.flotilla.cluster.access.AccessStateMachine;
import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.admin.PlacementAdmin;
import io.flotilla.cluster.admin.RegistryAdmin;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRouter;
import io.flotilla.cluster.client.ViewFollower;
import io.flotilla.cluster.client.ViewProtocol;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.host.HostCommand;
import io.flotilla.cluster.host.NodeGate;
import io.flotilla.cluster.host.ReplicaFactory;
import io.flotilla.cluster.host.Standing;
import io.flotilla.cluster.host.Views;
import io.flotilla.cluster.placement.PlacementSettings;
import io.flotilla.cluster.planner.Planner;
import io.flotilla.cluster.planner.PlannerClient;
import io.flotilla.cluster.planner.Reporter;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.upgrade.UpgradeAdmin;
import io.flotilla.cluster.upgrade.Upgrader;
import io.flotilla.cluster.upgrade.Upgrades;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.client.KvSettings;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.move.KvShardMeter;
import io.flotilla.kv.move.MoveEvents;
import io.flotilla.kv.move.ShardAdmin;
import io.flotilla.kv.move.ShardMover;
import io.flotilla.kv.transaction.Transactions;
import io.flotilla.persistence.FolderLevel;
import io.flotilla.persistence.kryo.MessageGate;
import io.flotilla.raft.RaftAlgorithm;
import io.flotilla.raft.actor.NodeBudget;
import io.flotilla.raft.actor.Pulses;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaSpec;
import io.flotilla.raft.actor.ReplicaSupervisor;
import io.flotilla.raft.machine.SectionedStateMachine;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.law.Law;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.raft.FailureWatch;
import io.flotilla.simulation.raft.GroupWatch;
import io.flotilla.simulation.raft.WatchedMachine;
import io.flotilla.simulation.world.MemorySnapshotSpool;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.SimulatedStorage;
import io.flotilla.simulation.world.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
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
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Simulates whole nodes, each with the real {@link GroupManager}, planner, mover, router and store. The laws of Raft are checked in every group.
 * {@link RegistryWatch}, {@link MoveWatch} and {@link LevelWatch} check the laws that concern several groups.
 * All acknowledged writes are recorded for {@link #expectAllWrites}.
 */
public final class ClusterSimulation {
  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  /** The actors and clients of a node since its latest start. */
  private record Running(ActorRef<GroupManager.Command> manager, GroupClient groups, CoordinationClient store, NodeActors services,
      ClusterDirectory directory, NodeGate gate) {}

  private final World world;
  private final Machines machines;
  private final RegistryWatch registry;
  private final LevelWatch levels;
  private final MoveWatch moves;
  private final VoteWatch votes;
  private final LeaseWatch leases = new LeaseWatch();
  private Config config;
  private RaftGroupSettings settings;
  private List<String> zones = List.of("");
  /** A node's configuration names only these. It must learn the addresses of the others from the cluster. */
  private final SortedSet<String> founders;
  private final int storeGroups;
  private final Map<String, Running> running = new TreeMap<>();
  private final Map<String, GroupWatch> watches = new TreeMap<>();
  private final Map<String, String> written = new LinkedHashMap<>();

  private ClusterSimulation(World world, Machines machines, List<String> founders, int storeGroups) {
    this.world = world;
    this.machines = machines;
    this.founders = new TreeSet<>(founders);
    this.storeGroups = storeGroups;
    registry = new RegistryWatch(world);
    levels = new LevelWatch(world, registry);
    votes = new VoteWatch(world);
    moves = new MoveWatch(world, registry, votes);
    config = world.kernel().system().settings().config();
    settings = RaftGroupSettings.from(config);
  }

  /** Creates a cluster that n1 to n{@code initial} will found, and {@code others} more nodes that may join it. No node is started yet. */
  public static ClusterSimulation of(World world, int initial, int others) {
    return of(world, initial, others, 1);
  }

  /** Creates a cluster like {@link #of(World, int, int)}, with this many groups for keys. */
  public static ClusterSimulation of(World world, int initial, int others, int groups) {
    Machines machines = new Machines();
    List<String> founders = IntStream.rangeClosed(1, initial).mapToObj(number -> "n" + number).toList();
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

  /** From its next start, the machine runs this program as a node of this cluster. */
  public void install(String machine, Installation installation) {
    machines.assign(machine, this, installation);
  }

  /** Changes settings, in the format of {@code application.conf}. Call this before the first node starts. */
  public ClusterSimulation config(String lines) {
    config = ConfigFactory.parseString(lines).withFallback(config);
    settings = RaftGroupSettings.from(config);
    return this;
  }

  /** Gives these zones to the nodes in turn. Call this before the first node starts. */
  public ClusterSimulation zones(String... names) {
    zones = List.of(names);
    return this;
  }

  /** Starts the program, unless it must refuse the data folder. */
  void run(Node node, Installation program) {
    FolderLevel folder = node.disk().folderLevel(program.highestLevel());
    if (folder.level() > program.highestLevel()) {
      world.event("%s refuses its data folder", node);
      return;
    }
    levels.onStarted(program.id(), folder);
    Contact machine = Machines.contactOf(node.id());
    Contact self = new Contact(program.id(), machine.host(), machine.port());
    List<Contact> contacts = Stream.concat(founders.stream(), program.contacts().stream()).map(Machines::contactOf).toList();
    ClusterDirectory directory = new ClusterDirectory(Views.configured(contacts));
    NodeGate gate = new NodeGate(directory, folder);
    node.guardWith(program.isOfFirstLevel() ? MessageGate.OPEN : gate, (from, message) -> checkSender(from, node, program, message));
    NodeActors anyActors = new Services(world, node, machines::at);
    ActorRef<Object> nowhere = world.ref("nowhere", _ -> { });
    NodeActors services = program.isOfFirstLevel() ? anyActors : anyActors.restrictedTo(gate::mayAsk, nowhere);
    KvSettings kv = KvSettings.from(config);
    PlacementSettings placement = PlacementSettings.from(config);
    ActorRef<GroupRouter.Command> router = node.spawn(GroupRouter.create(kv.routing(), Optional.of(self.id()), services), "router");
    directory.follow(view -> router.tell(new GroupRouter.UseView(view)));
    node.offer(ViewProtocol.NAME, node.spawn(ViewProtocol.serve(directory), ViewProtocol.NAME));
    node.spawn(ViewFollower.create(anyActors.restrictedTo(gate::isTrusted, nowhere), contacts.stream().map(Contact::address).toList(),
        directory, ViewFollower.REFRESH), "view-follower");
    GroupClient groups = GroupClient.of(router);
    NodeBudget budget = new NodeBudget(settings);
    String zone = zones.get((Machines.numberOf(node.id()) - 1) % zones.size());
    ActorRef<GroupManager.Command> manager = node.spawn(GroupManager.create(
        new GroupManager.Settings(self, Optional.empty(), zone, founding(self.id()), Duration.ofMillis(250), node.id() + "." + node.incarnation()), directory,
        anyActors, groups, node.disk().nodeRecord(), gate, replicas(node, program, directory, gate, budget),
        world.ref("host", new Host(node)::onCommand)), GroupManager.NAME);
    node.offer(GroupManager.NAME, manager);
    node.spawn(ShardMover.create(directory, () -> services.replica(self.address(), Registry.META), groups, node.clock(),
        placement.moveBytesPerSecond(), MoveEvents.NONE), "mover");
    node.offer(Reporter.NAME, node.spawn(new Reporter(self, directory, services, new KvShardMeter(groups, node.clock()),
        () -> node.disk().hasRoom() ? budget.freeStateBytes() : 0, node.clock()).serve(), Reporter.NAME));
    node.offer(Planner.NAME, node.spawn(Planner.create(
        new Planner.Setup(self, placement, directory, services, groups, node.clock(), _ -> { })), Planner.NAME));
    if (!program.isOfFirstLevel()) {
      Upgrader.Setup setup = new Upgrader.Setup(self, "simulated", gate, directory, services, upgrades(directory, services, groups));
      node.offer(Upgrader.NAME, node.spawn(Upgrader.create(setup), Upgrader.NAME));
    }
    RandomGenerator random = world.newRandom();
    CoordinationClient store =
        new CoordinationClient(KvClients.inNode(groups, directory, kv, node.time(), random), groups, directory, node.time(), random, node::spawn);
    running.put(node.id(), new Running(manager, groups, store, services, directory, gate));
  }

  private SortedMap<String, SortedSet<String>> founding(String node) {
    SortedMap<String, SortedSet<String>> founding = new TreeMap<>();
    if (founders.contains(node)) {
      founding.put(Registry.META, founders);
      IntStream.rangeClosed(1, storeGroups).forEach(number -> founding.put("g" + number, founders));
    }
    return founding;
  }

  /** A real program of level 1 would admit a foreign leader and damage its own data. No law could hold then, so it is spared here. */
  private boolean checkSender(Node from, Node to, Installation program, Object message) {
    boolean isForeign = message instanceof RaftPeer.PeerMessage && machines.clusterOf(from) != this;
    world.check(!isForeign || program.isOfFirstLevel(), "Own cluster", "%s admits %s from %s of another cluster", to, message, from);
    return !isForeign;
  }

  private ReplicaFactory replicas(Node node, Installation program, ClusterDirectory directory, NodeGate gate, NodeBudget budget) {
    Function<String, Optional<String>> addresses =
        to -> directory.latest().addressOf(to).filter(address -> program.isOfFirstLevel() || gate.mayReplicateTo(address));
    Pulses pulses = new Pulses(node.id(), (to, message) -> send(node, addresses.apply(to), Pulses.NAME, message));
    node.offer(Pulses.NAME, node.spawn(pulses.exchange(settings), Pulses.NAME));
    int incarnation = node.incarnation();
    return (groupId, generation, self, bootstrap) -> {
      String key = groupId + "/" + generation;
      Supplier<StateMachine> machine = () -> levels.around(machine(node, groupId, generation), key, program, gate.folder());
      GroupWatch watch = watches.computeIfAbsent(key, _ -> new GroupWatch(world, groupId, Law.all()));
      String persistenceId = ReplicaSpec.persistenceId(groupId, self);
      SimulatedStorage.get(world.kernel().system()).keep(persistenceId, node);
      return new ReplicaSpec(groupId, self, bootstrap, settings, () -> new WatchedMachine(machine.get(), self, watch), message -> {
        if (node.incarnation() == incarnation) {
          send(node, addresses.apply(message.to().node()), Simulation.service(groupId), message);
        }
      }, node.disk()::read, node.disk()::find, new MemorySnapshotSpool(), node.disk()::hasRoom, budget, Optional.of(pulses), node.clock(),
          world.newRandom(), watch.around(RaftAlgorithm.CORE, self, node.disk().durable(persistenceId)));
    };
  }

  private void send(Node from, Optional<String> to, String service, Object message) {
    to.ifPresent(address -> world.network().send(from, machines.at(address), service, message));
  }

  private StateMachine machine(Node node, String groupId, long generation) {
    return groupId.equals(Registry.META) ? new SectionedStateMachine(registry.newMachine(), Map.of(AccessStateMachine.TAG, new AccessStateMachine()))
        : leases.around(moves.newMachine(groupId, generation, () -> client(node.id()).resolver().wake(groupId)), groupId + "/" + generation);
  }

  /** Creates the groups' actors for one start of a node, like the product's guardian. */
  private final class Host {
    private final Node node;
    private final Map<String, ActorRef<ReplicaSupervisor.Command>> groups = new HashMap<>();

    Host(Node node) {
      this.node = node;
    }

    void onCommand(HostCommand command) {
      switch (command) {
        case HostCommand.StartReplica(var replica) when groups.containsKey(replica.groupId()) ->
            groups.get(replica.groupId()).tell(new ReplicaSupervisor.Start(replica));
        case HostCommand.StartReplica(var replica) -> {
          String name = Simulation.service(replica.groupId());
          ActorRef<ReplicaSupervisor.Command> group = node.spawn(Behaviors.intercept(
              () -> new FailureWatch(replica.self(), world),
              ReplicaSupervisor.create(replica, world.ref("failures", _ -> { }))), name);
          groups.put(replica.groupId(), group);
          node.offer(name, group);
        }
        case HostCommand.StopReplica(var groupId) -> groups.get(groupId).tell(new ReplicaSupervisor.Stop(world.ref("stopped",
            _ -> running.get(node.id()).manager().tell(new GroupManager.ReplicaStopped(groupId)))));
      }
    }
  }

  /** The latest registry that any replica has reached. A scenario can look at it without sending a message. */
  public Registry registry() {
    return registry.latest();
  }

  public LevelWatch levels() {
    return levels;
  }

  /** What the node knows about its place in a cluster. */
  public Standing standing(String node) {
    return running.get(node).gate().standing();
  }

  public LeaseWatch leases() {
    return leases;
  }

  public VoteWatch votes() {
    return votes;
  }

  public MoveWatch moves() {
    return moves;
  }

  /** The running node that leads the group in the highest term. */
  public Optional<String> leader(String groupId) {
    GroupEntry group = registry().groups().get(groupId);
    return Optional.ofNullable(watches.get(groupId + "/" + group.generation())).flatMap(watch -> group.replicas().keySet().stream()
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
    return running.get(node).groups();
  }

  /** The administration of shards through this node. */
  public ShardAdmin shards(String node) {
    return new ShardAdmin(groups(node), planner(node), world.node(node).clock());
  }

  /** The administration of nodes and of the balance through this node. */
  public PlacementAdmin placement(String node) {
    return new PlacementAdmin(groups(node), planner(node), world.node(node).clock());
  }

  /** The administration of upgrades through this node. */
  public UpgradeAdmin upgrades(String node) {
    return upgrades(running.get(node).directory(), running.get(node).services(), groups(node));
  }

  private Upgrades upgrades(ClusterDirectory directory, NodeActors actors, GroupClient groups) {
    return new Upgrades(Adapter.toTyped(world.kernel().system()), directory, actors, groups);
  }

  private PlannerClient planner(String node) {
    return PlannerClient.of(Adapter.toTyped(world.kernel().system()), running.get(node).directory(), running.get(node).services());
  }

  /** The node's own client of the store. */
  public CoordinationClient client(String node) {
    return running.get(node).store();
  }

  /** A further client on the node, which sends its requests through {@code groups}. */
  public KvClient newClient(String node, GroupClient groups) {
    return KvClients.inNode(groups, running.get(node).directory(), KvSettings.from(config), world.node(node).time(), world.newRandom());
  }

  /** Runs transactions through a client on the node, and waits in virtual time. */
  public Transactions transactions(String node, KvClient client) {
    return new Transactions(client, running.get(node).directory(), world.node(node).clock(), world.newRandom(), world.kernel()::await);
  }

  /** The administration interface of this node. */
  public ClusterAdmin admin(String node) {
    ActorSystem<?> system = Adapter.toTyped(world.kernel().system());
    Running there = running.get(node);
    Reachability reachability = address -> machines.at(address).isUp() && !world.network().isCut(world.node(node), machines.at(address));
    return new RegistryAdmin(system, there.directory(), there.services(), there.groups(), node, there.manager(), reachability,
        world.node(node).clock());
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
