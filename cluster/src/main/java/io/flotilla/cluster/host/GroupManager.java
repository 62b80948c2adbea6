package io.flotilla.cluster.host;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.LevelClient;
import io.flotilla.cluster.host.Founding.Decision;
import io.flotilla.cluster.host.Reconciliation.Action;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryReply;
import io.flotilla.cluster.registry.RegistryStateMachine;
import io.flotilla.codec.Level;
import io.flotilla.persistence.DurableRecord;
import io.flotilla.raft.Effect.ChangeOutcome;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Makes this node follow the registry. First it starts the replicas in the node's own record. Then it reads each new version of the registry.
 * The planner or an operator decides the members of a group.
 * {@link Reconciliation} works out which replicas this node must start or remove. If this node leads a
 * group, the manager also asks the Raft core to change the group's members to the desired ones.
 *
 * <p>If the node's database is empty and {@code bootstrap} is on, {@link Founding} decides first whether the node may found the cluster.
 *
 * <p>It asks the other nodes for their origins once a second. From the answers, {@link IdentityCheck} decides whom the node
 * may trust, and the manager publishes that in the {@link NodeGate}.
 *
 * <p>Sometimes it writes a small record to the disk, so it must run on a dispatcher for blocking work.
 */
public final class GroupManager extends AbstractMatchingBehavior<GroupManager.Command> {
  public sealed interface Command {}

  /** Reports that a replica has stopped, as requested. */
  public record ReplicaStopped(String groupId) implements Command {}

  /** Reports that a replica failed and stays stopped. */
  public record ReplicaFailed(String groupId, String reason) implements Command {}

  /** Asks for the groups on this node. */
  public record GetHosted(ActorRef<Hosted> replyTo) implements Command {}

  /** Asks for the origin of a node's data. It shows which cluster and which data folder are at an address. */
  public record GetOrigin(ActorRef<Origin> replyTo) implements Command {}

  private enum AskOrigins implements Command { INSTANCE }

  private record OriginsReceived(Map<String, Origin> answers) implements Command {}

  private enum AskNeighbours implements Command { INSTANCE }

  private record NeighbourAnswered(String address, Optional<Origin> origin) implements Command {}

  private record LevelRead(Optional<Integer> level) implements Command {}

  private enum Poll implements Command { INSTANCE }

  private record RegistryRead(Optional<Registry> registry) implements Command {}

  private record ReadFailed(Throwable cause) implements Command {}

  private record ChangeEnded(String groupId, long desiredNumber, Optional<ChangeOutcome> outcome) implements Command {}

  private record Erased(String groupId) implements Command {}

  private record Told() implements Command {}

  /**
   * The groups on this node.
   *
   * @param groups the groups with a replica on this node
   * @param failures by group, the reason why its replica does not run
   * @param registered whether the registry has this node's current address and data folder
   * @param lastRegistry the registry that this node read last
   * @param refusals see {@link ClusterIdentity#refusals}
   */
  public record Hosted(SortedSet<String> groups, SortedMap<String, String> failures, boolean registered, Registry lastRegistry,
      List<String> refusals) {
    public Hosted {
      groups = Collections.unmodifiableSortedSet(new TreeSet<>(groups));
      failures = Collections.unmodifiableSortedMap(new TreeMap<>(failures));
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

  private static final Duration ORIGIN_LIMIT = Duration.ofMillis(500);
  private static final Duration ORIGIN_PAUSE = Duration.ofMillis(50);
  private static final Duration NEIGHBOUR_ROUND = Duration.ofSeconds(1);
  private static final Duration NEIGHBOUR_LIMIT = Duration.ofSeconds(3);
  private static final Duration READ_LIMIT = Duration.ofSeconds(2);
  private static final Duration IDLE_LIMIT = Duration.ofSeconds(10);
  private static final Duration COMMAND_LIMIT = Duration.ofSeconds(3);
  private static final Duration CHANGE_LIMIT = Duration.ofSeconds(20);

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final Settings settings;
  private final ClusterDirectory directory;
  private final Set<String> configuredNodes;
  private final NodeActors actors;
  private final RegistryClient meta;
  private final LevelClient levels;
  private final DurableRecord disk;
  private final NodeGate gate;
  private final Neighbours neighbours = new Neighbours();
  private final IdentityCheck identity;
  private final ReplicaFactory factory;
  private final ActorRef<HostCommand> guardian;
  private final Map<String, ReplicaSpec> running = new HashMap<>();
  private final Map<String, String> failures = new HashMap<>();
  private final Set<String> removing = new HashSet<>();
  private final Map<String, Long> changing = new HashMap<>();
  private Map<String, Origin> lastAnswers = Map.of();
  private NodeRecord record;
  private Registry registry = Registry.EMPTY;
  private boolean hasRegistry;
  private boolean isReadingLevel;

  private GroupManager(ActorContext<Command> context, TimerScheduler<Command> timers, Settings settings, ClusterDirectory directory,
      NodeActors actors, GroupClient groups, DurableRecord disk, NodeGate gate, ReplicaFactory factory, ActorRef<HostCommand> guardian) {
    super(context);
    context.setLoggerName(GroupManager.class);
    this.context = context;
    this.timers = timers;
    this.settings = settings;
    this.directory = directory;
    this.configuredNodes = directory.latest().addresses().keySet();
    this.actors = actors;
    this.meta = new RegistryClient(groups);
    this.levels = new LevelClient(groups);
    this.disk = disk;
    this.gate = gate;
    this.factory = factory;
    this.guardian = guardian;
    this.record = disk.read().map(GroupManager::decode).orElseGet(() -> NodeRecord.blank(settings.newFolderId()));
    this.identity = new IdentityCheck(settings.self(), directory.latest().addresses().values(), record, neighbours);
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
      DurableRecord disk, NodeGate gate, ReplicaFactory factory, ActorRef<HostCommand> guardian) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
      GroupManager manager = new GroupManager(context, timers, settings, directory, actors, groups, disk, gate, factory, guardian);
      manager.start();
      return manager;
    }));
  }

  private void start() {
    remember(record);
    record.replicas().values().forEach(replica -> {
      if (record.leaving().contains(replica.groupId())) {
        removing.add(replica.groupId());
        erase(replica);
      } else {
        run(replica);
      }
    });
    directory.publish(Views.remembered(directory.latest(), record));
    onAskNeighbours();
    timers.startTimerWithFixedDelay(AskNeighbours.INSTANCE, NEIGHBOUR_ROUND);
    boolean isNew = record.founders().isEmpty() && record.replicas().isEmpty();
    context.getSelf().tell(isNew && !settings.founding().isEmpty() ? AskOrigins.INSTANCE : Poll.INSTANCE);
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case AskOrigins _ -> onAskOrigins();
      case OriginsReceived(var answers) -> onOriginsReceived(answers);
      case GetOrigin(var replyTo) -> replyTo.tell(new Origin(record.folderId(), record.founders()));
      case AskNeighbours _ -> onAskNeighbours();
      case NeighbourAnswered(var address, var origin) -> origin.ifPresent(known -> onNeighbourAnswered(address, known));
      case LevelRead(var level) -> onLevelRead(level);
      case Poll _ -> onPoll();
      case RegistryRead(var news) -> onRegistryRead(news);
      case ReadFailed(var cause) -> {
        context.getLog().error("{} cannot read the registry", settings.self().id(), cause);
        timers.startSingleTimer(Poll.INSTANCE, settings.retryInterval());
      }
      case ChangeEnded ended -> onChangeEnded(ended);
      case ReplicaStopped(var groupId) -> onReplicaStopped(groupId);
      case ReplicaFailed(var groupId, var reason) -> failures.put(groupId, reason);
      case Erased(var groupId) -> onErased(groupId);
      case GetHosted(var replyTo) -> onGetHosted(replyTo);
      case Told _ -> { }
    }
    return this;
  }

  // Founding the cluster

  private SortedSet<String> initialNodes() {
    return settings.founding().get(Registry.META);
  }

  private void onAskOrigins() {
    CompletionStage<Map<String, Origin>> all = CompletableFuture.completedFuture(new TreeMap<>());
    for (String node : initialNodes()) {
      Optional<ActorRef<Command>> manager = directory.latest().addressOf(node).filter(_ -> !node.equals(settings.self().id()))
          .map(address -> actors.service(address, NAME));
      if (manager.isPresent()) {
        all = all.thenCombine(Asks.<Command, Origin>ask(context.getSystem(), manager.get(), GetOrigin::new, ORIGIN_LIMIT)
            .handle((answer, _) -> Optional.ofNullable(answer)), (answers, answer) -> {
              answer.ifPresent(told -> answers.put(node, told));
              return answers;
            });
      }
    }
    context.pipeToSelf(all, (answers, _) -> new OriginsReceived(answers));
  }

  private void onOriginsReceived(Map<String, Origin> answers) {
    String self = settings.self().id();
    switch (Founding.decide(self, record.folderId(), initialNodes(), answers, lastAnswers)) {
      case Decision.Found(var founders) -> {
        if (settings.foundsWithWitness()) {
          gate.folder().raiseTo(Level.HIGHEST); // The upgrader does not know the founders that have not registered yet.
        }
        failures.remove(Registry.META);
        remember(record.foundedBy(founders, Reconciliation.founding(self, settings.founding())));
        record.replicas().values().forEach(this::run);
        directory.publish(Views.remembered(directory.latest(), record));
        onPoll();
      }
      case Decision.Exists(var founders) -> {
        failures.remove(Registry.META);
        remember(record.foundedBy(founders, Set.of()));
        onPoll();
      }
      case Decision.AskAgain(var withoutAnswer) -> {
        lastAnswers = answers;
        reportWaiting(withoutAnswer);
        timers.startSingleTimer(AskOrigins.INSTANCE, ORIGIN_PAUSE);
      }
    }
  }

  private void reportWaiting(SortedSet<String> withoutAnswer) {
    if (withoutAnswer.isEmpty()) {
      return;
    }
    String reason = "this node is new; it waits for %s to reply whether a cluster already exists".formatted(String.join(", ", withoutAnswer));
    if (!reason.equals(failures.put(Registry.META, reason))) {
      context.getLog().info("{}/{}: {}", settings.self().id(), Registry.META, reason);
    }
  }

  // The cluster's identity

  private void onAskNeighbours() {
    neighbours.nextRound();
    neighbours.watch(identity.addressesToAsk(directory.latest()));
    neighbours.watched().forEach(this::askNeighbour);
    publishIdentity();
  }

  private void askNeighbour(String address) {
    ActorRef<Command> manager = actors.service(address, NAME);
    context.pipeToSelf(Asks.<Command, Origin>maybeAsk(context.getSystem(), manager, GetOrigin::new, NEIGHBOUR_LIMIT),
        (origin, _) -> new NeighbourAnswered(address, origin));
  }

  private void onNeighbourAnswered(String address, Origin origin) {
    neighbours.onOrigin(address, origin, gate.cameWithStamp(origin));
    maybeAdoptFounders();
    publishIdentity();
  }

  private void maybeAdoptFounders() {
    identity.foundersToAdopt().ifPresent(founders -> remember(record.foundedBy(founders, Set.of())));
  }

  private void publishIdentity() {
    ClusterIdentity before = gate.identity();
    ClusterIdentity now = identity.identity();
    gate.publish(now);
    String self = settings.self().id();
    if (!now.clusterId().equals(before.clusterId())) {
      context.getLog().info("{} belongs to cluster {}", self, now.clusterId().orElseThrow());
    }
    now.foreign().stream().filter(address -> !before.foreign().contains(address)).sorted()
        .forEach(address -> context.getLog().warn("{} ignores a foreign node: {}", self, identity.describeForeign(address)));
    now.refusals().stream().filter(refusal -> !before.refusals().contains(refusal))
        .forEach(refusal -> context.getLog().error("{} is refused: {}", self, refusal));
  }

  // Following the registry

  private void onPoll() {
    if (!identity.hasChosenCluster()) {
      timers.startSingleTimer(Poll.INSTANCE, ORIGIN_PAUSE);
      return;
    }
    await(hasRegistry ? meta.readNewerThan(registry.number(), hasWork() ? settings.retryInterval() : IDLE_LIMIT) : meta.read(READ_LIMIT));
  }

  private boolean hasWork() {
    return registry.groups().isEmpty() || !isRegistered() || !unsettledGroups().isEmpty()
        || !Reconciliation.plan(settings.self().id(), registry, record.replicas()).isEmpty();
  }

  private List<GroupEntry> unsettledGroups() {
    return registry.groups().values().stream().filter(group -> !group.settled() && running.containsKey(group.id())).toList();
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
      publishIdentity();
      timers.startSingleTimer(Poll.INSTANCE, settings.retryInterval());
      return;
    }
    hasRegistry |= news.isPresent();
    if (hasRegistry) {
      onRegistry(news.orElse(registry));
    }
    List<GroupEntry> unsettled = unsettledGroups();
    if (news.isEmpty() && !unsettled.isEmpty()) {
      await(meta.read(READ_LIMIT));
    } else {
      unsettled.forEach(this::change);
      onPoll();
    }
  }

  private void onRegistry(Registry news) {
    if (news.number() > registry.number()) {
      directory.publish(Views.registered(directory.latest(), configuredNodes, registry, news));
    }
    registry = news;
    rememberAddresses();
    neighbours.watch(identity.addressesToAsk(directory.latest())).forEach(this::askNeighbour);
    maybeAdoptFounders();
    publishIdentity();
    if (news.groups().isEmpty() && !settings.founding().isEmpty()) {
      tell(new RegistryCommand.Found(settings.founding(), record.founders()));
    }
    if (!isRegistered()) {
      maybeRegister();
      return; // a replica belongs to a data folder, so the registry must first know this node's folder
    }
    Reconciliation.plan(settings.self().id(), news, record.replicas()).forEach(this::carryOut);
  }

  /** Stores only registered addresses. Otherwise a wrong contact would stay after the configuration is corrected. */
  private void rememberAddresses() {
    SortedMap<String, String> addresses = new TreeMap<>();
    registry.currentNodes().forEach(node -> addresses.put(node.id(), node.address()));
    if (!record.addresses().equals(addresses)) {
      remember(record.withAddresses(addresses));
    }
  }

  private void maybeRegister() {
    if (!isReadingLevel && identity.mayRegister()) {
      isReadingLevel = true;
      context.pipeToSelf(levels.read(Registry.META), (level, failure) -> new LevelRead(failure == null ? level : Optional.empty()));
    }
  }

  /** The folder is raised before the node registers. Otherwise an older program could open it with newer data in it. */
  private void onLevelRead(Optional<Integer> read) {
    isReadingLevel = false;
    if (read.isEmpty() || isRegistered() || !identity.mayRegister()) {
      return;
    }
    int level = read.get();
    Contact self = settings.self();
    if (level == Level.FIRST && PeerId.isWitness(self.id())) {
      reportEarlyWitness();
      return;
    }
    failures.remove(Registry.META, RegistryStateMachine.WITNESS_NEEDS_UPGRADE);
    RegistryCommand.RegisterNode node =
        new RegistryCommand.RegisterNode(self.id(), self.host(), self.port(), settings.http(), settings.zone(), record.folderId());
    if (level <= Level.HIGHEST) {
      gate.folder().raiseTo(level);
    }
    tell(level == Level.FIRST ? node : new RegistryCommand.JoinNode(node, Level.HIGHEST));
  }

  /** The witness keeps asking, and joins after the upgrade. A cluster that is being founded needs no operator for that. */
  private void reportEarlyWitness() {
    String reason = RegistryStateMachine.WITNESS_NEEDS_UPGRADE;
    if (!registry.groups().isEmpty() && record.replicas().isEmpty() && !reason.equals(failures.put(Registry.META, reason))) {
      context.getLog().warn("{} cannot join: {}", settings.self().id(), reason);
    }
  }

  private boolean isRegistered() {
    Contact self = settings.self();
    NodeEntry entry = registry.nodes().get(self.id());
    return entry != null && entry.address().equals(self.address()) && entry.http().equals(settings.http())
        && entry.zone().equals(settings.zone()) && entry.folderId().equals(record.folderId());
  }

  private void carryOut(Action action) {
    switch (action) {
      // The planner moves such a replica away. If the node recorded it, the node could not start again until then.
      case Action.Start(var replica) when factory.lacksCode(replica.groupId()) ->
          failures.put(replica.groupId(), "this node lacks the group's state machine");
      case Action.Start(var replica) -> {
        remember(record.with(replica));
        failures.remove(replica.groupId());
        run(replica);
      }
      case Action.Remove(var groupId) -> {
        if (removing.add(groupId)) {
          context.getLog().info("{}/{} is no longer a member of the group and is being removed", settings.self().id(), groupId);
          guardian.tell(new HostCommand.StopReplica(groupId));
        }
      }
      case Action.ConfirmRemoved(var groupId) -> {
        failures.remove(groupId);
        tell(new RegistryCommand.ReplicaRemoved(groupId, settings.self().id()));
      }
      case Action.ReportLost(var groupId) -> {
        String lost = "this node has lost its replica; to create a new one, run: flotilla nodes repair " + settings.self().id();
        if (!lost.equals(failures.put(groupId, lost))) {
          context.getLog().error("{}/{}: {}", settings.self().id(), groupId, lost);
        }
      }
    }
  }

  private void run(HostedReplica replica) {
    ReplicaSpec started = factory.create(replica.groupId(), replica.generation(), replica.on(settings.self().id()), replica.bootstrap());
    running.put(replica.groupId(), started);
    guardian.tell(new HostCommand.StartReplica(started));
  }

  /** Asks this node's replica to change the membership to the desired one. If it is not the leader, it refuses at once, and another node does it. */
  private void change(GroupEntry group) {
    Long underWay = changing.get(group.id());
    if (underWay != null && underWay == group.desiredNumber()) {
      return;
    }
    changing.put(group.id(), group.desiredNumber());
    context.pipeToSelf(Asks.<RaftPeer.Command, ChangeOutcome>ask(context.getSystem(), actors.replica(settings.self().address(), group.id()),
        replyTo -> new RaftPeer.ChangeMembership(peers(group, group.desired().voters()), peers(group, group.desired().learners()), replyTo),
        CHANGE_LIMIT),
        (outcome, _) -> new ChangeEnded(group.id(), group.desiredNumber(), Optional.ofNullable(outcome)));
  }

  private void onChangeEnded(ChangeEnded ended) {
    changing.remove(ended.groupId(), ended.desiredNumber());
    switch (ended.outcome().orElseGet(ChangeOutcome.OutcomeUnknown::new)) {
      case ChangeOutcome.Done _ -> tell(new RegistryCommand.MembersInForce(ended.groupId(), ended.desiredNumber()));
      case ChangeOutcome.Rejected(var reason) -> context.getLog().info("{} cannot change its members yet: {}", ended.groupId(), reason);
      case ChangeOutcome.NotLeader _, ChangeOutcome.OutcomeUnknown _ -> { }
    }
  }

  private void onReplicaStopped(String groupId) {
    if (running.remove(groupId) != null && removing.contains(groupId)) {
      // Recorded before deleting. Otherwise, after a crash, the replica could start with only a part of its data.
      remember(record.withLeaving(groupId));
      erase(record.replicas().get(groupId));
    }
  }

  private void erase(HostedReplica replica) {
    String persistenceId = ReplicaSpec.persistenceId(replica.groupId(), replica.on(settings.self().id()));
    Adapter.actorOf(context, ReplicaEraser.props(persistenceId, context.getSelf(), new Erased(replica.groupId())));
  }

  private void onErased(String groupId) {
    removing.remove(groupId);
    failures.remove(groupId);
    remember(record.without(groupId));
    tell(new RegistryCommand.ReplicaRemoved(groupId, settings.self().id()));
  }

  private void onGetHosted(ActorRef<Hosted> replyTo) {
    replyTo.tell(new Hosted(new TreeSet<>(record.replicas().keySet()), new TreeMap<>(failures), isRegistered(),
        registry, gate.identity().refusals()));
  }

  /** Sends a command without waiting for the reply. If it fails, a later poll sends it again. */
  private void tell(RegistryCommand command) {
    // While a cluster with a witness is founded, a command may reach meta before or after its raise.
    boolean expectsRefusal = registry.groups().isEmpty() && settings.foundsWithWitness();
    context.pipeToSelf(meta.execute(command, COMMAND_LIMIT), (reply, _) -> {
      if (!expectsRefusal && reply != null && reply.isPresent() && reply.get() instanceof RegistryReply.Refused refused) {
        context.getLog().warn("The registry refused {}: {}", command, refused.detail());
      }
      return new Told();
    });
  }

  private static SortedSet<PeerId> peers(GroupEntry group, Collection<String> nodes) {
    return nodes.stream().map(group::peer).collect(Collectors.toCollection(TreeSet::new));
  }

  /** Writes the record. A replica may run only if the record on the disk contains it. Otherwise a restarted node could forget the replica's votes. */
  private void remember(NodeRecord next) {
    disk.write(NodeRecord.CODEC.encode(next));
    record = next;
    identity.onRecord(next);
    publishIdentity();
  }

  private static NodeRecord decode(byte[] bytes) {
    try {
      return NodeRecord.CODEC.decode(bytes);
    } catch (IOException damaged) {
      throw new UncheckedIOException("Cannot read the node's own record: " + damaged.getMessage(), damaged);
    }
  }
}
