package io.flotilla.cluster.node;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterId;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.NodeQuestions;
import io.flotilla.cluster.SlowDispatcher;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.duty.Duties;
import io.flotilla.cluster.health.StopNotice;
import io.flotilla.cluster.host.QuarantineMarks;
import io.flotilla.cluster.host.StoredNode;
import io.flotilla.cluster.planner.PlannerClient;
import io.flotilla.cluster.quota.MeteredStore;
import io.flotilla.cluster.quota.QuotaGuard;
import io.flotilla.cluster.throttle.Throttles;
import io.flotilla.codec.MalformedException;
import io.flotilla.persistence.FolderLevel;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.NodeBudget;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaChecks;
import io.flotilla.raft.actor.Watchdog;
import io.flotilla.traffic.RequestMonitor;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;

/** What a node offers to its services. A service that takes time, randomness and messages only from here runs in the simulation. */
public final class NodeContext {
  static final Props ON_LOOPS = DispatcherSelector.fromConfig(RaftGroupSettings.DISPATCHER);

  private final Platform platform;
  private final Contact self;
  private final ClusterDirectory directory;
  private final NodeActors actors;
  private final GroupClient groups;
  private final FolderLevel folder;
  private final ServiceList services;
  private final Watchdog watchdog;
  private final QuarantineMarks marks;
  private final StopNotice stopNotice;
  private final NodeHealth health;
  private final ClientAdmission admission = new ClientAdmission();
  private final ReplicaChecks checks = new ReplicaChecks();
  private final Duties duties = new Duties();
  private final Optional<SpaceReclaimer> reclaimer;
  private final RequestMonitor requests;
  private final Throttles throttles;
  private final QuotaGuard quotas;

  NodeContext(Platform platform, Contact self, ClusterDirectory directory, NodeActors actors, GroupClient groups,
      FolderLevel folder, ServiceList services, Watchdog watchdog, NodeBudget budget) {
    this.platform = platform;
    this.self = self;
    this.directory = directory;
    this.actors = actors;
    this.groups = groups;
    this.folder = folder;
    this.services = services;
    this.watchdog = watchdog;
    this.marks = new QuarantineMarks(platform.quarantineRecord(), platform::copyReplicas);
    this.stopNotice = new StopNotice(clock());
    this.health = new NodeHealth(this, watchdog, budget, marks, stopNotice);
    this.reclaimer = platform.diskSpace().map(disk -> new SpaceReclaimer(this, disk));
    this.requests = new RequestMonitor(RequestMonitor.thresholdOf(system().settings().config()), clock()::nanos);
    this.throttles = new Throttles(system().settings().config(), clock(), time()::after);
    this.quotas = new QuotaGuard(clock()::nanos);
  }

  public Contact self() {
    return self;
  }

  /** A witness's replicas are empty. Its services must fetch no data unless a client asks for it. */
  public boolean isWitness() {
    return PeerId.isWitness(self.id());
  }

  /** The groups and nodes, as far as this node knows them. */
  public ClusterDirectory directory() {
    return directory;
  }

  /** The actors of this cluster's nodes. */
  public NodeActors actors() {
    return actors;
  }

  /** Sends commands and queries to the leader of any group. */
  public GroupClient groups() {
    return groups;
  }

  /** The same for the requests of an application. It sends none while the node awaits a restore. */
  public GroupClient groupsForClients() {
    return admission.guard(groups, time());
  }

  public ClientAdmission admission() {
    return admission;
  }

  public Throttles throttles() {
    return throttles;
  }

  public QuotaGuard quotas() {
    return quotas;
  }

  public List<MeteredStore> meteredStores() {
    return services.meteredStores();
  }

  /** The ports report their requests here. */
  public RequestMonitor requests() {
    return requests;
  }

  /** What all services of this node bring to backups. */
  public List<BackupPart> parts() {
    return services.parts();
  }

  /** The level of the data folder. It is raised only once all nodes run a program that knows the level. */
  public int folderLevel() {
    return folder.level();
  }

  /** Reads the id of the data folder from the disk. Empty while a new node starts. */
  public Optional<String> folderId() {
    return stored().map(StoredNode::folderId);
  }

  /** Reads the cluster's id from the disk. Empty until the node has joined. */
  public Optional<Long> clusterId() {
    return stored().flatMap(StoredNode::cluster).map(ClusterId::value);
  }

  Optional<StoredNode> stored() {
    Optional<byte[]> record = platform.nodeRecord().read();
    try {
      return record.isEmpty() ? Optional.empty() : Optional.of(StoredNode.decode(self.id(), record.get()));
    } catch (MalformedException _) {
      return Optional.empty(); // The manager reports the damage.
    }
  }

  /** Whether the disk has room for more data. */
  public boolean hasRoom() {
    return platform.hasRoom();
  }

  /** How much more the disk can take. Without a known limit, it is 1 PiB. */
  public long roomBytes() {
    return platform.hasRoom() ? platform.recordRoomBytes().orElse(1L << 50) : 0;
  }

  public Duties duties() {
    return duties;
  }

  public ReplicaChecks checks() {
    return checks;
  }

  public NodeHealth health() {
    return health;
  }

  /** Empty in the simulation. */
  public Optional<SpaceReclaimer> reclaimer() {
    return reclaimer;
  }

  /** A service adds its own disk to it. */
  public Watchdog watchdog() {
    return watchdog;
  }

  public StopNotice stopNotice() {
    return stopNotice;
  }

  public NodeQuestions questions() {
    return new NodeQuestions(system(), self, directory, actors, this::folderLevel);
  }

  QuarantineMarks marks() {
    return marks;
  }

  public PlannerClient planner() {
    return PlannerClient.of(system(), directory, actors);
  }

  public ActorSystem<?> system() {
    return time().system();
  }

  public ClientTime time() {
    return platform.time();
  }

  public RaftClock clock() {
    return time().clock();
  }

  public RandomGenerator newRandom() {
    return platform.newRandom();
  }

  /** Starts an actor, which all nodes can reach by its name. Call this only while the service starts. */
  public <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
    return platform.spawn(behavior, name, Props.empty());
  }

  /** The same for an actor that uses the disk or computes for long. */
  public <T> ActorRef<T> spawnBlocking(Behavior<T> behavior, String name) {
    return platform.spawn(behavior, name, DispatcherSelector.blocking());
  }

  /** The same for an actor that computes for long, and must continue while the disk hangs. */
  public <T> ActorRef<T> spawnSlow(Behavior<T> behavior, String name) {
    return platform.spawn(behavior, name, SlowDispatcher.SELECTOR);
  }

  /** The same for an actor that each request passes. It shares its threads with Raft, so its work must be brief. */
  public <T> ActorRef<T> spawnOnLoops(Behavior<T> behavior, String name) {
    return platform.spawn(behavior, name, ON_LOOPS);
  }

  /** Sends a message to the actor with this name on a node. The message may be lost, or overtake another one. */
  public void send(String node, String actor, Object message) {
    directory.latest().addressOf(node).ifPresent(address -> actors.sendToService(address, actor, message));
  }

  /** This node's replica of a group. If there is none, messages to it are lost. Do not store the reference. */
  public ActorRef<RaftPeer.Command> localReplica(String groupId) {
    return actors.replica(self.address(), groupId);
  }
}
