package io.flotilla.cluster.host;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.LevelClient;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.codec.Level;
import io.flotilla.codec.Since;
import io.flotilla.persistence.DurableRecord;
import io.flotilla.raft.Effect.ChangeOutcome;
import io.flotilla.raft.PeerId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Makes this node follow the registry. First it starts the replicas in the node's own record. Then it reads each new version of the
 * registry, and passes it to its parts. They all run inside this actor:
 *
 * <ul>
 *   <li>{@link Founder} decides first whether the node founds the cluster, if its database is empty and {@code bootstrap} is on.
 *   <li>{@link IdentityKeeper} keeps the node's record, and finds out which nodes belong to the cluster.
 *   <li>{@link Registration} enters the node into the registry, at the cluster's level.
 *   <li>{@link LocalReplicas} starts, quarantines and removes replicas.
 *   <li>{@link MemberChanges} changes the members of the groups that this node leads. The planner or an operator decides them.
 * </ul>
 *
 * <p>Sometimes it writes a small record to the disk, so it must run on a dispatcher for blocking work.
 */
public final class GroupManager extends AbstractMatchingBehavior<GroupManager.Command> {
  public sealed interface Command {}

  /** Reports that a replica has stopped, as requested. */
  public record ReplicaStopped(String groupId) implements Command {}

  /** Reports that a replica failed and stays stopped. */
  public record ReplicaFailed(String groupId, ReplicaFailure failure) implements Command {}

  /** Asks for the groups on this node. */
  public record GetHosted(ActorRef<Hosted> replyTo) implements Command {}

  /** Asks for the origin of a node's data. It shows which cluster and which data folder are at an address. */
  public record GetOrigin(ActorRef<Origin> replyTo) implements Command {}

  /** A node that is not registered reports its address. There is no reply, so it repeats this. */
  @Since(6)
  public record Introduce(Contact node) implements Command {}

  /** Marks a replica of this node durably, and stops it. The reply follows when it has stopped. */
  @Since(5)
  public record QuarantineReplica(String groupId, PeerId replica, String reason, ActorRef<QuarantineOutcome> replyTo)
      implements Command {}

  /** False if the node does not have that replica. */
  @Since(5)
  public record QuarantineOutcome(boolean isQuarantined) {}

  record Discard(String groupId) implements Command {}

  private enum AskOrigins implements Command { INSTANCE }

  record OriginsReceived(Map<String, Origin> answers) implements Command {}

  private enum AskNeighbours implements Command { INSTANCE }

  record NeighbourAnswered(String address, Optional<Origin> origin) implements Command {}

  record LevelRead(Optional<Integer> level) implements Command {}

  private enum Poll implements Command { INSTANCE }

  private record RegistryRead(Optional<Registry> registry) implements Command {}

  private record ReadFailed(Throwable cause) implements Command {}

  record ChangeEnded(String groupId, long desiredNumber, Optional<ChangeOutcome> outcome) implements Command {}

  record Erased(String groupId) implements Command {}

  record Told() implements Command {}

  /**
   * The groups on this node.
   *
   * @param groups the groups with a replica on this node
   * @param failures by group, the reason why its replica does not run
   * @param registered whether the registry has this node's current address and data folder
   * @param lastRegistry the registry that this node read last
   * @param refusals see {@link ClusterIdentity#refusals}
   * @param isRemoved whether this node was removed from the cluster
   */
  public record Hosted(SortedSet<String> groups, SortedMap<String, ReplicaFailure> failures, boolean registered, Registry lastRegistry,
      List<String> refusals, boolean isRemoved) {
    public Hosted {
      groups = Collections.unmodifiableSortedSet(new TreeSet<>(groups));
      failures = Collections.unmodifiableSortedMap(new TreeMap<>(failures));
    }

    public List<String> groupsToRepair() {
      return failures.keySet().stream().filter(group -> failures.get(group).needsRepair()).toList();
    }
  }

  /**
   * The origin of a node's data.
   *
   * @param folderId the id of the replying node's data folder
   * @param founders the first nodes of the cluster, with the ids of their data folders; empty if the replying node is new
   */
  public record Origin(String folderId, SortedMap<String, String> founders) {
    public Origin {
      founders = Collections.unmodifiableSortedMap(new TreeMap<>(founders));
    }
  }

  /**
   * The settings of the manager.
   *
   * @param self this node's id and the address of its actor system
   * @param http base URL of its REST API
   * @param zone the rack, room or data centre of the node; may be empty
   * @param founding the groups of a new cluster with their voters; empty if this node must not found a cluster
   * @param retryInterval after this time without a change of the registry, the node tries again what it could not do yet
   * @param newFolderId the id of the data folder if it has none yet; must be unique
   */
  public record Settings(Contact self, Optional<String> http, String zone, SortedMap<String, SortedSet<String>> founding,
      Duration retryInterval, String newFolderId) {

    /** Level 1 knows no witness, so such a cluster is raised before its registry gets the first groups. */
    public boolean foundsWithWitness() {
      return founding.values().stream().flatMap(Set::stream).anyMatch(PeerId::isWitness);
    }
  }

  /** The actor's name under the user guardian. */
  public static final String NAME = "groups";

  private static final Duration ORIGIN_PAUSE = Duration.ofMillis(50);
  private static final Duration READ_LIMIT = Duration.ofSeconds(2);
  private static final Duration IDLE_LIMIT = Duration.ofSeconds(10);
  private static final int NODES_WITHOUT_PAUSE = 16;

  /** So the leader of meta sends at most 500 changes a second. */
  private static final Duration PAUSE_PER_NODE = Duration.ofMillis(2);

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final Settings settings;
  private final ClusterDirectory directory;
  private final NodeGate gate;
  private final RegistryClient meta;
  private final RegistryLink registry;
  private final IdentityKeeper identity;
  private final LocalReplicas replicas;
  private final Founder founder;
  private final Registration registration;
  private final MemberChanges members;
  private boolean hasRegistry;

  private GroupManager(ActorContext<Command> context, TimerScheduler<Command> timers, Settings settings, ClusterDirectory directory,
      NodeActors actors, GroupClient groups, DurableRecord disk, QuarantineMarks marks, NodeGate gate, ReplicaFactory factory,
      ActorRef<HostCommand> guardian) {
    super(context);
    context.setLoggerName(GroupManager.class);
    this.context = context;
    this.timers = timers;
    this.settings = settings;
    this.directory = directory;
    this.gate = gate;
    this.meta = new RegistryClient(groups);
    this.registry = new RegistryLink(context, settings, meta);
    this.identity = new IdentityKeeper(context, settings, directory, actors, disk, gate);
    this.replicas = new LocalReplicas(context, settings.self().id(), identity, registry, marks, factory, guardian);
    this.founder = new Founder(context, settings, directory, actors, gate.folder(), identity, replicas);
    this.registration = new Registration(context, settings, new LevelClient(groups), gate.folder(), identity, registry);
    this.members = new MemberChanges(context, settings.self(), actors, registry);
  }

  /**
   * Creates a manager.
   *
   * @param directory receives a new view whenever groups or nodes change
   * @param actors must also reach foreign nodes, which the manager asks for their origins
   * @param disk stores the node's own record
   * @param gate receives the node's cluster identity
   */
  public static Behavior<Command> create(Settings settings, ClusterDirectory directory, NodeActors actors, GroupClient groups,
      DurableRecord disk, QuarantineMarks marks, NodeGate gate, ReplicaFactory factory, ActorRef<HostCommand> guardian) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
      GroupManager manager = new GroupManager(context, timers, settings, directory, actors, groups, disk, marks, gate, factory, guardian);
      manager.start();
      return manager;
    }));
  }

  private void start() {
    identity.remember(identity.record());
    replicas.startRecorded();
    identity.publishRemembered();
    identity.askNeighbours();
    timers.startTimerWithFixedDelay(AskNeighbours.INSTANCE, IdentityKeeper.NEIGHBOUR_ROUND);
    context.getSelf().tell(founder.isNeeded() ? AskOrigins.INSTANCE : Poll.INSTANCE);
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case AskOrigins _ -> founder.askOrigins();
      case OriginsReceived(var answers) -> onOriginsReceived(answers);
      case GetOrigin(var replyTo) -> replyTo.tell(new Origin(identity.record().folderId(), identity.record().founders()));
      case Introduce(var node) -> identity.onIntroduced(node);
      case AskNeighbours _ -> onAskNeighbours();
      case NeighbourAnswered(var address, var origin) -> origin.ifPresent(known -> identity.onNeighbourAnswered(address, known));
      case LevelRead(var level) -> registration.onLevelRead(level);
      case Poll _ -> onPoll();
      case RegistryRead(var news) -> onRegistryRead(news);
      case ReadFailed(var cause) -> {
        context.getLog().error("{} cannot read the registry", settings.self().id(), cause);
        timers.startSingleTimer(Poll.INSTANCE, settings.retryInterval());
      }
      case ChangeEnded ended -> members.onEnded(ended);
      case ReplicaStopped(var groupId) -> replicas.onStopped(groupId);
      case ReplicaFailed(var groupId, var failure) -> replicas.noteFailure(groupId, failure);
      case QuarantineReplica request -> replicas.onQuarantine(request);
      case Discard(var groupId) -> replicas.discard(groupId);
      case Erased(var groupId) -> replicas.onErased(groupId);
      case GetHosted(var replyTo) -> replyTo.tell(hosted());
      case Told _ -> { }
    }
    return this;
  }

  private void onAskNeighbours() {
    identity.askNeighbours();
    if (!registration.isRegistered()) {
      identity.introduce();
    }
  }

  private void onOriginsReceived(Map<String, Origin> answers) {
    if (founder.onOriginsReceived(answers)) {
      onPoll();
    } else {
      timers.startSingleTimer(AskOrigins.INSTANCE, ORIGIN_PAUSE);
    }
  }

  private void onPoll() {
    if (!identity.hasChosenCluster()) {
      timers.startSingleTimer(Poll.INSTANCE, ORIGIN_PAUSE);
      return;
    }
    await(hasRegistry ? readNewer(hasWork() ? settings.retryInterval() : IDLE_LIMIT) : meta.read(READ_LIMIT));
  }

  /** From the floor on, only this node's own cluster can answer. Otherwise a foreign change could pass as ours. */
  private CompletionStage<Optional<Registry>> readNewer(Duration limit) {
    boolean isAnswerOurs = gate.folder().level() >= Level.FLOOR && gate.identity().clusterId().isPresent()
        && !registry.latest().groups().isEmpty();
    return isAnswerOurs
        ? meta.readChangeOf(registry.latest(), limit)
        : meta.readNewerThan(registry.latest().number(), limit);
  }

  /**
   * In a large cluster, changes come faster than the leader could send each to all nodes. So each node takes several at
   * once.
   */
  private void pollAfterNews() {
    int nodes = directory.latest().addresses().size();
    if (nodes <= NODES_WITHOUT_PAUSE) {
      onPoll();
    } else {
      timers.startSingleTimer(Poll.INSTANCE, PAUSE_PER_NODE.multipliedBy(nodes));
    }
  }

  private boolean hasWork() {
    return registry.latest().groups().isEmpty() || registration.hasWork() || !unsettledGroups().isEmpty()
        || !replicas.plan().isEmpty();
  }

  private List<GroupEntry> unsettledGroups() {
    return registry.latest().groups().values().stream().filter(group -> !group.settled() && replicas.runs(group.id())).toList();
  }

  private void await(CompletionStage<Optional<Registry>> read) {
    context.pipeToSelf(read, (news, failure) -> failure == null ? new RegistryRead(news) : new ReadFailed(failure));
  }

  /**
   * Without news, the node tries again what it could not do yet. The last version may be outdated then. It is still safe for deleting replicas,
   * because they never become members again. But members are changed only right after a read. Otherwise a node that cannot reach {@code meta} could
   * undo a later change as soon as it leads the group.
   */
  private void onRegistryRead(Optional<Registry> news) {
    if (news.isPresent() && !identity.accept(news.get())) {
      timers.startSingleTimer(Poll.INSTANCE, settings.retryInterval());
      return;
    }
    hasRegistry |= news.isPresent();
    if (hasRegistry) {
      onRegistry(news.orElse(registry.latest()));
    }
    List<GroupEntry> unsettled = unsettledGroups();
    if (news.isEmpty() && !unsettled.isEmpty()) {
      await(meta.read(READ_LIMIT));
    } else {
      unsettled.forEach(members::change);
      pollAfterNews();
    }
  }

  private void onRegistry(Registry news) {
    if (news.number() > registry.latest().number()) {
      identity.publishRegistered(registry.latest(), news);
    }
    registry.onRead(news);
    identity.onRegistry(news);
    if (news.groups().isEmpty() && !settings.founding().isEmpty()) {
      registry.tell(new RegistryCommand.Found(settings.founding(), identity.record().founders()));
    }
    registration.maybeRegister();
    if (!registration.isRegistered()) {
      return; // a replica belongs to a data folder, so the registry must first know this node's folder
    }
    replicas.plan().forEach(replicas::carryOut);
  }

  private Hosted hosted() {
    return new Hosted(new TreeSet<>(identity.record().replicas().keySet()), replicas.failures(), registration.isRegistered(),
        registry.latest(), identity.refusals(), identity.wasRemoved());
  }
}
