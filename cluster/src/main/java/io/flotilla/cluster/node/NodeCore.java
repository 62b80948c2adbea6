package io.flotilla.cluster.node;

import io.flotilla.cluster.Background;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.Reachability;
import io.flotilla.cluster.SlowDispatcher;
import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.admin.GroupDeletion;
import io.flotilla.cluster.admin.PlacementAdmin;
import io.flotilla.cluster.admin.RegistryAdmin;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRouter;
import io.flotilla.cluster.client.RouterRun;
import io.flotilla.cluster.client.RoutingSettings;
import io.flotilla.cluster.client.ViewFollower;
import io.flotilla.cluster.client.ViewProtocol;
import io.flotilla.cluster.host.ClusterIdentity;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.host.NodeGate;
import io.flotilla.cluster.host.ReplicaFactory;
import io.flotilla.cluster.host.StoredNode;
import io.flotilla.cluster.host.Views;
import io.flotilla.cluster.placement.PlacementSettings;
import io.flotilla.cluster.planner.ChunkMeter;
import io.flotilla.cluster.planner.Overview;
import io.flotilla.cluster.planner.Planner;
import io.flotilla.cluster.planner.Reporter;
import io.flotilla.cluster.recovery.RecoveryAdmin;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.upgrade.AutomaticRaise;
import io.flotilla.cluster.upgrade.LevelGuard;
import io.flotilla.cluster.upgrade.UpgradeAdmin;
import io.flotilla.cluster.upgrade.Upgrader;
import io.flotilla.cluster.upgrade.Upgrades;
import io.flotilla.codec.Level;
import io.flotilla.raft.Effect;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.NodeBudget;
import io.flotilla.raft.actor.Pulses;
import io.flotilla.raft.actor.Quarantine;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.raft.actor.ReplicaSpec;
import io.flotilla.raft.actor.Watchdog;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The actors that every node has, whatever its services: router, pulses, group manager, reporter, planner and upgrader.
 *
 * <p>A node starts in three steps. The constructor starts the router, which the services need. Then each service starts
 * and is {@linkplain #add added}. Last, {@link #start} runs the replicas, which need the services' state machines.
 */
public final class NodeCore {
  /**
   * The settings of the core.
   *
   * @param http base URL of the node's REST API
   * @param zone may be empty
   * @param contacts the nodes whose addresses are configured; may include this node
   * @param founding the groups of a new cluster with their voters; empty if this node must not found a cluster
   * @param version the program's version, for operators
   */
  public record Settings(Contact self, Optional<String> http, String zone, List<Contact> contacts,
      SortedMap<String, SortedSet<String>> founding, RaftGroupSettings raft, RoutingSettings routing,
      PlacementSettings placement, String version) {}

  /** A node whose replicas run, with the interfaces for its operators. */
  public record Running(ActorRef<GroupManager.Command> manager, ClusterAdmin admin, PlacementAdmin placement,
      UpgradeAdmin upgrades, RecoveryAdmin recovery) {}

  /** A node that cannot carry out a change of the registry yet tries again after this time. */
  private static final Duration REGISTRY_RETRY_INTERVAL = Duration.ofMillis(250);

  private final Platform platform;
  private final Settings settings;
  private final NodeGate gate;
  private final NodeContext node;
  private final Reachability reachability;
  private final NodeBudget budget;
  private final Pulses pulses;
  private final Watchdog watchdog;
  private final List<BiConsumer<String, Effect.RoleChanged>> roleListeners = new CopyOnWriteArrayList<>();
  private final RouterRun routerRun;
  private final ServiceList services = new ServiceList();

  public NodeCore(Platform platform, Settings settings) {
    this.platform = platform;
    this.settings = settings;
    watchdog = new Watchdog(settings.self().id(), settings.raft(), platform.time().clock());
    watchdog.disk().probeWith(platform::probeDisk);
    ClusterDirectory directory = new ClusterDirectory(Views.configured(settings.contacts()));
    gate = platform.installGate(directory);
    NodeActors actors = actorsAt(gate::mayAsk);
    routerRun = new RouterRun(platform.newRandom().nextLong());
    budget = new NodeBudget(settings.raft());
    node = new NodeContext(platform, settings.self(), directory, actors, startRouter(directory, actors), gate.folder(),
        services, watchdog, budget);
    onRoleChange((_, change) -> node.health().onRoleChange(change));
    followViews();
    reachability = platform.watchNodes(node, gate);
    pulses = new Pulses(settings.self().id(), (to, message) ->
        directory.latest().addressOf(to).ifPresent(address -> actors.sendToService(address, Pulses.NAME, message)));
  }

  private NodeActors actorsAt(Predicate<String> addresses) {
    return platform.actors().restrictedTo(addresses, platform.time().system().ignoreRef());
  }

  private GroupClient startRouter(ClusterDirectory directory, NodeActors actors) {
    RoutingSettings routing =
        settings.routing().limitedBy(platform.time().system().settings().config(), settings.raft().maxCommandBytes());
    ActorRef<GroupRouter.Command> router = platform.spawn(
        GroupRouter.create(routing, Optional.of(settings.self().id()), actors, platform.time()::nanos, gate.folder()::level, routerRun),
        "group-router", NodeContext.ON_LOOPS);
    directory.follow(view -> router.tell(new GroupRouter.UseView(view)));
    return new LevelGuard(GroupClient.of(router), directory, platform.time(), floor());
  }

  private int floor() {
    return Math.min(Level.FLOOR, platform.highestLevel());
  }

  private void followViews() {
    List<String> contacts = Stream.concat(Stream.of(settings.self()), settings.contacts().stream()).map(Contact::address).toList();
    node.spawn(ViewProtocol.serve(node.directory(), this::maySeeView), ViewProtocol.NAME);
    node.spawn(ViewFollower.create(actorsAt(gate::isTrusted), contacts, node.directory(), ViewFollower.REFRESH), "view-follower");
  }

  /** A cluster client sends its requests straight to the replicas. Without a view, it knows none. */
  private boolean maySeeView(ActorRef<?> asker) {
    return node.admission().isOpen() || asker.path().address().system().equals(node.system().name());
  }

  public RouterRun routerRun() {
    return routerRun;
  }

  public NodeContext context() {
    return node;
  }

  /** The listener gets each change with its group's id, on the replica's thread. It must not block. */
  public void onRoleChange(BiConsumer<String, Effect.RoleChanged> listener) {
    roleListeners.add(listener);
  }

  /**
   * Adds a service that has just started, and returns it.
   *
   * @throws IllegalArgumentException if an earlier service has one of its kinds or sections, or a wanted group is not of its kinds
   */
  public <S extends Service> S add(S service) {
    services.add(service);
    return service;
  }

  /**
   * Starts the replicas. {@code onPlan} gets the overview of each of the planner's rounds, while this node plans.
   *
   * @throws IllegalStateException if the node has a replica of a service that it lacks
   */
  public Running start(Consumer<Optional<Overview>> onPlan) {
    storedReplicas().forEach(replica -> requireCode(replica.groupId()));
    node.spawnOnLoops(pulses.exchange(watchdog, node.clock()), Pulses.NAME);
    node.health().startExchange(reachability);
    GroupManager.Settings own = managerSettings();
    ActorRef<GroupManager.Command> manager = startManager(own);
    startPlanning(onPlan);
    add(new WantedGroups(node, services)).start();
    node.spawn(GroupDeletion.serve(services::prepareDeletion), GroupDeletion.NAME);
    ClusterAdmin admin = RegistryAdmin.of(node.questions(), node.groups(),
        manager, reachability, node.clock(), services::lastFailureOf, node.health(), services.meterOfFiles().orElse(ChunkMeter.NO_CHUNKS));
    PlacementAdmin placement = new PlacementAdmin(node.groups(), node.planner(), services.chunkMeter(), node.time());
    RecoveryAdmin recovery = new RecoveryAdmin(node.directory(), node.actors(), node.groups(), node.time(), gate.folder()::level);
    return new Running(manager, admin, placement, startUpgrader(own.foundsWithWitness()), recovery);
  }

  private List<StoredNode.Replica> storedReplicas() {
    return node.stored().map(StoredNode::replicas).orElse(List.of());
  }

  /** A witness runs no state machine, so it can be a member of any group. */
  private boolean lacksCode(String groupId) {
    return !node.isWitness() && services.lacksCode(groupId);
  }

  /** Otherwise a rolling restart with the wrong program would seem to work, and take the group's replicas one by one. */
  private void requireCode(String groupId) {
    if (lacksCode(groupId)) {
      throw new IllegalStateException("%s has a replica of %s, but lacks the state machine %s; start the program that has it"
          .formatted(settings.self().id(), groupId, GroupKinds.of(groupId)));
    }
  }

  private GroupManager.Settings managerSettings() {
    RandomGenerator random = node.newRandom();
    String newFolderId = new UUID(random.nextLong(), random.nextLong()).toString();
    return new GroupManager.Settings(settings.self(), settings.http(), settings.zone(), settings.founding(),
        REGISTRY_RETRY_INTERVAL, newFolderId);
  }

  private ActorRef<GroupManager.Command> startManager(GroupManager.Settings own) {
    return platform.spawn(GroupManager.create(own, node.directory(), platform.actors(), node.groups(), platform.nodeRecord(),
        node.marks(), gate, new Replicas(), platform.host()), GroupManager.NAME, SlowDispatcher.SELECTOR);
  }

  private final class Replicas implements ReplicaFactory, Quarantine {
    @Override
    public ReplicaSpec create(String groupId, long generation, PeerId self, Membership bootstrap) {
      return platform.specify(new ReplicaParts(groupId, generation, self, bootstrap, settings.raft(),
          () -> platform.withLevels(groupId, generation, services.newMachine(groupId, generation)),
          peer -> node.directory().latest().addressOf(peer).filter(gate::mayReplicateTo), budget, pulses, watchdog,
          node.checks(), this, node.duties().listenerOf(groupId, change -> roleListeners.forEach(listener -> listener.accept(groupId, change)))));
    }

    @Override
    public boolean lacksCode(String groupId) {
      return NodeCore.this.lacksCode(groupId);
    }

    @Override
    public boolean holds(String groupId, PeerId replica) {
      return node.marks().holds(groupId, replica);
    }

    @Override
    public void request(String groupId, PeerId replica, String reason) {
      Background.watch("The quarantine of a replica", new Quarantines(node.questions()).request(groupId, replica, reason));
    }
  }

  private void startPlanning(Consumer<Optional<Overview>> onPlan) {
    Reporter reporter = new Reporter(node.self(), node.directory(), node.actors(), services.shardMeter(), services.kinds(),
        this::freeBytes, node.health()::sinceStall, node.clock());
    node.spawn(reporter.serve(), Reporter.NAME);
    Planner.Setup setup = new Planner.Setup(settings.placement(), node.directory(), node.actors(), node.groups(), node.clock(), onPlan);
    node.spawnSlow(node.duties().whileLeading(Registry.META, Planner.create(setup)), Planner.NAME);
  }

  /** The room on the disk if replicas can spill, and otherwise that in memory. */
  private long freeBytes() {
    if (!platform.hasRoom() || budget.isFull()) {
      return 0;
    }
    boolean maySpill = settings.raft().recordsInMemoryBytes().isPresent();
    return maySpill ? platform.recordRoomBytes().orElse(budget.freeStateBytes()) : budget.freeStateBytes();
  }

  private UpgradeAdmin startUpgrader(boolean foundsWithWitness) {
    Upgrades upgrades = new Upgrades(node.questions(), node.groups(), platform.highestLevel());
    var setup = new Upgrader.Setup(node.self(), settings.version(), gate, node.directory(), node.actors(), upgrades);
    node.spawnBlocking(Upgrader.create(setup), Upgrader.NAME);
    AutomaticRaise raise = new AutomaticRaise(upgrades, gate, node.time(), floor(), foundsWithWitness);
    node.spawn(raise.behavior(), "automatic-raise");
    add(new Service() {
      @Override
      public List<String> whyNotReady() {
        return raise.whyNotReady();
      }
    });
    return upgrades;
  }

  /** What the node knows about its place in a cluster. */
  public ClusterIdentity identity() {
    return gate.identity();
  }

  /** That of the services that were added. */
  public Optional<ChunkMeter> chunkMeter() {
    return services.chunkMeter();
  }

  public Reachability reachability() {
    return reachability;
  }

  /** The reasons of all services. Empty if they are ready. */
  public List<String> whyNotReady() {
    return services.whyNotReady();
  }

  /** Stops the services that were added, in reverse order. The actors end with their system. */
  public CompletionStage<?> stop() {
    return services.stop();
  }
}
