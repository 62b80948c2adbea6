package io.flotilla.cluster.admin;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.Reachability;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.LevelClient;
import io.flotilla.cluster.health.ClusterHealth;
import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.placement.Plan;
import io.flotilla.cluster.placement.Survey;
import io.flotilla.cluster.placement.Tolerance;
import io.flotilla.cluster.planner.PlannerClient;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.cluster.registry.Members;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.codec.Level;
import io.flotilla.raft.Effect.ChangeOutcome;
import io.flotilla.raft.Failover;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaStatus;
import io.flotilla.raft.actor.SizedStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** Implements {@link ClusterAdmin}: it changes the registry, which the nodes follow, and asks the replicas for their status. */
public final class RegistryAdmin implements ClusterAdmin {
  private static final Duration LOOK_LIMIT = Duration.ofSeconds(2);
  private static final Duration STATUS_LIMIT = Duration.ofMillis(800);
  private static final Duration TRANSFER_LIMIT = Duration.ofSeconds(5);

  private final ActorSystem<?> system;
  private final ClusterDirectory directory;
  private final NodeActors actors;
  private final RegistryClient meta;
  private final LevelClient levels;
  private final RegistryChanges changes;
  private final PlannerClient planner;
  private final String self;
  private final RaftClock clock;
  private final ActorRef<GroupManager.Command> manager;
  private final Reachability reachability;
  /** By group, the last failure of its state machine on this node. */
  private final Function<String, Optional<String>> lastFailures;
  private final ClusterHealth health;
  /** Whether the cluster is known to have left level 1. A level never falls. */
  private volatile boolean isRaised;

  public RegistryAdmin(ActorSystem<?> system, ClusterDirectory directory, NodeActors actors, GroupClient groups, String self,
      ActorRef<GroupManager.Command> manager, Reachability reachability, RaftClock clock,
      Function<String, Optional<String>> lastFailures, ClusterHealth health) {
    this.system = system;
    this.directory = directory;
    this.actors = actors;
    this.meta = new RegistryClient(groups);
    this.levels = new LevelClient(groups);
    this.changes = new RegistryChanges(groups, clock);
    this.planner = PlannerClient.of(system, directory, actors);
    this.self = self;
    this.clock = clock;
    this.manager = manager;
    this.reachability = reachability;
    this.lastFailures = lastFailures;
    this.health = health;
  }

  private RegistryAdmin(RegistryAdmin other, OptionalLong asOf) {
    this.system = other.system;
    this.directory = other.directory;
    this.actors = other.actors;
    this.meta = other.meta;
    this.levels = other.levels;
    this.changes = other.changes.asOf(asOf);
    this.planner = other.planner;
    this.self = other.self;
    this.clock = other.clock;
    this.manager = other.manager;
    this.reachability = other.reachability;
    this.lastFailures = other.lastFailures;
    this.health = other.health;
  }

  @Override
  public ClusterAdmin asOf(OptionalLong number) {
    return new RegistryAdmin(this, number);
  }

  /** The reply of one replica. */
  private record Reported(ReplicaStatus status, Optional<Long> diskBytes, Optional<Failover> failover) {
    ReplicaView view() {
      return new ReplicaView(status.self().node(), status.role(), status.term(), status.commitIndex(), status.lastApplied(),
          status.lastIndex(), status.snapshotIndex(), diskBytes.map(onDisk -> status.stateSizeBytes() - onDisk), diskBytes, failover);
    }
  }

  @Override
  public CompletionStage<List<NodeView>> nodes() {
    return latest().thenCompose(registry -> tolerances(registry).thenCombine(
        health.survey(registry.currentNodes().stream().map(NodeEntry::id).toList()),
        (tolerances, conditions) -> nodeViews(registry, tolerances, conditions)));
  }

  private String addressOf(NodeEntry node) {
    return directory.latest().addressOf(node.id()).orElse(node.address());
  }

  @Override
  public CompletionStage<List<GroupView>> groups() {
    CompletionStage<Optional<Boolean>> raised = readIsRaised();
    return latest().thenCompose(registry -> raised.thenCompose(known ->
        Asks.gather(registry.groups().values().stream().map(group -> groupView(group, known)))));
  }

  /** Empty if {@code meta} does not reply. */
  private CompletionStage<Optional<Boolean>> readIsRaised() {
    return isRaised ? completed(Optional.of(true)) : levels.read(Registry.META).thenApply(level -> {
      Optional<Boolean> raised = level.map(known -> known > Level.FIRST);
      if (raised.orElse(false)) {
        isRaised = true;
      }
      return raised;
    });
  }

  private CompletionStage<GroupView> groupView(GroupEntry group, Optional<Boolean> known) {
    // A witness proves the level, so its group shows the failover even while meta has no leader.
    Optional<Boolean> raised = group.replicas().keySet().stream().anyMatch(PeerId::isWitness) ? Optional.of(true) : known;
    return Asks.gather(group.replicas().keySet().stream().map(node -> report(node, group.id(), raised))).thenApply(replies -> {
      SortedMap<String, Reported> byNode = new TreeMap<>();
      replies.stream().flatMap(Optional::stream).forEach(reply -> byNode.put(reply.status.self().node(), reply));
      return groupView(group, byNode.values());
    });
  }

  /** At level 1 a node may run an older program, and no replica has records on disk. */
  private CompletionStage<Optional<Reported>> report(String node, String groupId, Optional<Boolean> raised) {
    return raised.orElse(false) ? sizedReport(node, groupId)
        : status(node, groupId).thenApply(reply -> reply.map(status -> new Reported(status, raised.map(_ -> 0L), Optional.empty())));
  }

  private CompletionStage<Optional<Reported>> sizedReport(String node, String groupId) {
    return this.<SizedStatus>ask(node, groupId, RaftPeer.GetSizedStatus::new)
        .thenApply(reply -> reply.map(sized -> new Reported(sized.status(), Optional.of(sized.diskBytes()), sized.failover())));
  }

  @Override
  public CompletionStage<AdminReply> addGroup(String groupId, SortedSet<String> replicas) {
    return !replicas.isEmpty() ? addGroup(groupId, replicas, true) : RegistryChanges.with(planner.overview(), overview ->
        Plan.nodesFor(overview.survey(), groupId).map(chosen -> addGroup(groupId, chosen, false)).orElseGet(() -> new AdminReply.Conflict(
            "too few nodes are active and have room for the replicas of %s; add a node, or name the replicas yourself".formatted(groupId)).now()));
  }

  private CompletionStage<AdminReply> addGroup(String groupId, SortedSet<String> replicas, boolean pins) {
    String requestId = self + "/" + clock.millis() + "/" + clock.nanos(); // A random id would differ between two replays of a simulated run.
    return changes.execute(new RegistryCommand.AddGroup(groupId, replicas, requestId, pins), RegistryChanges.WAIT,
        registry -> outcome(registry, groupId, Optional.empty()));
  }

  @Override
  public CompletionStage<AdminReply> removeGroup(String groupId) {
    return changes.execute(new RegistryCommand.RemoveGroup(groupId), RegistryChanges.WAIT, registry ->
        registry.groups().containsKey(groupId) && registry.groups().get(groupId).leaving()
            ? new AdminReply.InProgress("%s has %d shards left".formatted(groupId, registry.shards().countOf(groupId)), "groups/" + groupId)
            : new AdminReply.Done())
        .thenApply(reply -> reply instanceof AdminReply.Conflict(var detail) && GroupKinds.isOfService(groupId)
            ? new AdminReply.Conflict(detail + "; to delete that data, add --delete-data, or the query parameter deleteData=true") : reply);
  }

  @Override
  public CompletionStage<AdminReply> deleteGroup(String groupId) {
    return new GroupDeletion(system, directory, actors, levels, changes).delete(groupId);
  }

  @Override
  public CompletionStage<AdminReply> changeMembers(String groupId, SortedSet<String> voters, SortedSet<String> learners) {
    Optional<String> problem = new Members(voters, learners).witnessProblem();
    if (problem.isPresent()) { // The registry checks this too, but a silent voter would be reported first.
      return new AdminReply.Invalid(problem.get()).now();
    }
    if (!GroupKinds.isOfService(groupId)) {
      return setMembers(groupId, voters, learners);
    }
    return RegistryChanges.with(planner.overview(), overview -> {
      Survey survey = overview.survey();
      List<String> unable = survey.registry().currentNodes().stream().map(NodeEntry::id)
          .filter(node -> voters.contains(node) || learners.contains(node))
          .filter(node -> !survey.registry().hasReplica(groupId, node) && !survey.canRun(groupId, node)).toList();
      return unable.isEmpty() || !survey.registry().groups().containsKey(groupId) ? setMembers(groupId, voters, learners)
          : new AdminReply.Conflict("%s cannot join %s: a new member must run, and have the state machine %s"
              .formatted(unable, groupId, GroupKinds.of(groupId))).now();
    });
  }

  private CompletionStage<AdminReply> setMembers(String groupId, SortedSet<String> voters, SortedSet<String> learners) {
    Members wanted = new Members(voters, learners);
    return RegistryChanges.with(changes.read(), before -> silentVoters(before, groupId, voters).thenCompose(silent ->
        !silent.isEmpty() && 2 * silent.size() >= voters.size()
            ? new AdminReply.Conflict("%s would have no majority, because its replicas on %s do not reply".formatted(groupId, silent)).now()
            : changes.execute(new RegistryCommand.SetMembers(groupId, wanted), RegistryChanges.WAIT,
                registry -> outcome(registry, groupId, Optional.of(wanted)))));
  }

  /** Those of the nodes that are already voters, but do not reply. The Raft core waits only for new voters before it relies on them. */
  private CompletionStage<List<String>> silentVoters(Registry registry, String groupId, SortedSet<String> nodes) {
    Set<String> voters = registry.groups().containsKey(groupId) ? registry.groups().get(groupId).inForce().voters() : Set.of();
    return Asks.gather(nodes.stream().filter(voters::contains)
        .map(node -> status(node, groupId).thenApply(status -> Optional.of(node).filter(_ -> status.isEmpty()))))
        .thenApply(silent -> silent.stream().flatMap(Optional::stream).toList());
  }

  @Override
  public CompletionStage<AdminReply> repairNode(String node) {
    Optional<ActorRef<GroupManager.Command>> there = directory.latest().addressOf(node).map(address -> actors.service(address, GroupManager.NAME));
    if (there.isEmpty()) {
      return completed(new AdminReply.NotFound(
          "node %s does not exist; existing nodes: %s".formatted(node, directory.latest().addresses().keySet())));
    }
    // Asks the node itself, because the registry may still contain the id of the former folder.
    return Asks.<GroupManager.Command, GroupManager.Origin>maybeAsk(system, there.get(), GroupManager.GetOrigin::new, STATUS_LIMIT)
        .thenCompose(answer -> answer.map(data -> repairNode(node, data.folderId()))
            .orElseGet(() -> completed(new AdminReply.Unavailable("%s does not reply; a node must run to be repaired".formatted(node)))));
  }

  private CompletionStage<AdminReply> repairNode(String node, String folderId) {
    long untilNanos = clock.nanos() + RegistryChanges.WAIT.toNanos();
    return new NodeRepair(node, folderId, changes, levels, health, this::status, new ClientTime(system, clock), untilNanos).run();
  }

  @Override
  public CompletionStage<AdminReply> transferLeadership(String groupId, String node) {
    return RegistryChanges.with(changes.read(), registry -> {
      GroupEntry group = registry.groups().get(groupId);
      if (group == null) {
        return completed(new AdminReply.NotFound(
            "group %s does not exist; existing groups: %s".formatted(groupId, registry.groups().keySet())));
      }
      if (PeerId.isWitness(node)) {
        return completed(new AdminReply.Invalid("%s cannot lead %s: a witness stores no data".formatted(node, groupId)));
      }
      if (!group.inForce().voters().contains(node)) {
        return completed(new AdminReply.Conflict("%s is not a voter of %s; its voters are %s".formatted(node, groupId,
            group.inForce().voters())));
      }
      return poll(group).thenCompose(replies -> leader(replies.stream().map(Reported::status).toList())
          .map(leader -> transfer(groupId, leader.self().node(), group.peer(node)))
          .orElseGet(() -> completed(new AdminReply.Unavailable("%s currently has no leader".formatted(groupId)))));
    });
  }

  @Override
  public CompletionStage<SortedMap<String, ReplicaView>> localReplicas() {
    return hosted().thenCompose(hosted -> Asks.gather(hosted.groups().stream().map(groupId -> sizedReport(self, groupId)))).thenApply(replies -> {
      SortedMap<String, ReplicaView> byGroup = new TreeMap<>();
      replies.stream().flatMap(Optional::stream).forEach(reply -> byGroup.put(reply.status.groupId(), reply.view()));
      return byGroup;
    });
  }

  @Override
  public CompletionStage<Readiness> readiness() {
    return Asks.<GroupManager.Command, GroupManager.Hosted>maybeAsk(system, manager, GroupManager.GetHosted::new, STATUS_LIMIT)
        .thenCompose(hosted -> hosted.map(this::readiness)
            .orElseGet(() -> completed(new Readiness(List.of("this node is too busy to report on its replicas")))))
        .thenApply(replicas -> replicas.withConditions(health.conditions()));
  }

  private CompletionStage<Readiness> readiness(GroupManager.Hosted hosted) {
    if (!hosted.refusals().isEmpty()) {
      return completed(new Readiness(hosted.refusals(), List.of(), false, List.of(), hosted.isRemoved()));
    }
    SortedSet<String> expected = new TreeSet<>(hosted.groups());
    expected.addAll(hosted.failures().keySet());
    return Asks.gather(expected.stream().map(groupId -> status(self, groupId))).thenApply(statuses -> {
      SortedMap<String, String> reasons = new TreeMap<>();
      String noLeader = "its replica on this node knows no leader" + hintAtUnknownAddresses();
      expected.forEach(groupId -> reasons.put(groupId, noLeader));
      SortedSet<String> withoutLeader = new TreeSet<>(expected);
      statuses.stream().flatMap(Optional::stream).filter(status -> status.leaderId().isPresent()).forEach(status -> {
        withoutLeader.remove(status.groupId());
        if (status.hasCaughtUp()) {
          reasons.remove(status.groupId());
        } else {
          reasons.put(status.groupId(), "its replica on this node is catching up, and has applied %d entries".formatted(status.lastApplied()));
        }
      });
      hosted.failures().forEach((groupId, failure) -> reasons.put(groupId, failure.reason()));
      reasons.replaceAll((groupId, reason) -> lastFailures.apply(groupId).map(last -> reason + "; " + last).orElse(reason));
      if (reasons.isEmpty() && expected.contains(Registry.META) && directory.latest().version() <= 0) {
        return new Readiness(List.of("this node has not received the list of groups yet"));
      }
      // A replica that still recovers knows no leader either, but its group lacks its vote.
      boolean allRun = statuses.stream().allMatch(status -> status.filter(ReplicaStatus::isRunning).isPresent());
      boolean hasOwnFault = !allRun || !hosted.failures().isEmpty() || reasons.size() > withoutLeader.size();
      boolean knowsSomeLeaders = !withoutLeader.isEmpty() && withoutLeader.size() < expected.size();
      return new Readiness(expected.isEmpty() && !hosted.registered()
          ? List.of("this node is not registered yet, because that needs a leader of the group meta" + hintAtUnknownAddresses())
          : reasons.entrySet().stream().map(reason -> reason.getKey() + ": " + reason.getValue()).toList(),
          List.copyOf(withoutLeader), knowsSomeLeaders && !hasOwnFault, hosted.groupsToRepair(), false);
    });
  }

  private String hintAtUnknownAddresses() {
    SortedMap<String, String> unknown = new TreeMap<>(directory.latest().addresses());
    unknown.values().removeIf(address -> !Contact.isUnknown(address));
    return unknown.isEmpty() ? "" : (". The cluster has moved or was copied, and this node has no address of %s. Start these nodes, "
        + "or add them to flotilla.cluster.contacts").formatted(String.join(", ", unknown.keySet()));
  }

  private CompletionStage<AdminReply> transfer(String groupId, String leader, PeerId target) {
    if (leader.equals(target.node())) {
      return completed(new AdminReply.Done());
    }
    return health.obstacleToLead(groupId, target.node()).thenCompose(obstacle ->
        obstacle.isPresent() ? new AdminReply.Conflict(obstacle.get()).now() : askToTransfer(groupId, leader, target));
  }

  private CompletionStage<AdminReply> askToTransfer(String groupId, String leader, PeerId target) {
    return replica(leader, groupId)
        .map(peer -> Asks.<RaftPeer.Command, ChangeOutcome>ask(system, peer,
            replyTo -> new RaftPeer.TransferLeadership(target, replyTo), TRANSFER_LIMIT))
        .orElseGet(() -> CompletableFuture.failedFuture(new IllegalStateException("unknown address of " + leader)))
        .handle((outcome, failure) -> failure != null
            ? new AdminReply.OutcomeUnknown("%s, the leader of %s, did not reply in time".formatted(leader, groupId))
            : switch (outcome) {
              case ChangeOutcome.Done _ -> new AdminReply.Done();
              case ChangeOutcome.NotLeader _ -> new AdminReply.Unavailable("%s is no longer the leader of %s".formatted(leader, groupId));
              case ChangeOutcome.Rejected(var reason) -> new AdminReply.Conflict(reason);
              case ChangeOutcome.OutcomeUnknown _ -> new AdminReply.OutcomeUnknown(
                  "%s did not take over %s in time; it may still do so".formatted(target.node(), groupId));
            });
  }

  /**
   * The outcome of a change of members so far.
   *
   * @param wanted the members that the operator requested. Empty: accepts any membership
   */
  private static AdminReply outcome(Registry registry, String groupId, Optional<Members> wanted) {
    GroupEntry group = registry.groups().get(groupId);
    if (group == null) {
      return new AdminReply.Conflict("%s was removed in the meantime".formatted(groupId));
    }
    Members target = wanted.orElse(group.desired());
    if (group.desired().equals(target) && !group.settled()) {
      return new AdminReply.InProgress("%s is still changing to %s".formatted(groupId, target), "groups/" + groupId);
    }
    return group.inForce().equals(target) ? new AdminReply.Done() : new AdminReply.Conflict("another change replaced this one");
  }

  /** The registry. If it cannot be read, returns the version that this node read last, so that operators can still inspect the cluster. */
  private CompletionStage<Registry> latest() {
    return meta.read(LOOK_LIMIT).thenCompose(registry -> registry.map(RegistryAdmin::completed)
        .orElseGet(() -> hosted().thenApply(GroupManager.Hosted::lastRegistry)));
  }

  private CompletionStage<GroupManager.Hosted> hosted() {
    return Asks.ask(system, manager, GroupManager.GetHosted::new, STATUS_LIMIT);
  }

  private CompletionStage<List<Tolerance>> tolerances(Registry registry) {
    return Asks.gather(registry.groups().values().stream().map(group -> poll(group).thenApply(replies -> toleranceOf(group, replies))));
  }

  /** The replicas that reply. Only a group with a witness has a failover, and its cluster is never at level 1. */
  private CompletionStage<List<Reported>> poll(GroupEntry group) {
    Set<String> nodes = group.replicas().keySet();
    Optional<Boolean> raised = nodes.stream().anyMatch(PeerId::isWitness) ? Optional.of(true) : Optional.empty();
    return Asks.gather(nodes.stream().map(node -> report(node, group.id(), raised)))
        .thenApply(replies -> replies.stream().flatMap(Optional::stream).toList());
  }

  private Optional<ActorRef<RaftPeer.Command>> replica(String node, String groupId) {
    return directory.latest().addressOf(node).map(address -> actors.replica(address, groupId));
  }

  /** The status of a replica, or empty if it does not reply in time. */
  private CompletionStage<Optional<ReplicaStatus>> status(String node, String groupId) {
    return ask(node, groupId, RaftPeer.GetStatus::new);
  }

  private <T> CompletionStage<Optional<T>> ask(String node, String groupId, Function<ActorRef<T>, RaftPeer.Command> question) {
    return replica(node, groupId)
        .map(peer -> Asks.<RaftPeer.Command, T>maybeAsk(system, peer, question, STATUS_LIMIT))
        .orElseGet(() -> completed(Optional.empty()));
  }

  /** The leader with the highest term, if any. A deposed leader may still report that it is the leader. */
  private static Optional<ReplicaStatus> leader(Collection<ReplicaStatus> statuses) {
    return statuses.stream().filter(ReplicaStatus::isLeader).max(Comparator.comparingLong(ReplicaStatus::term));
  }

  private static GroupView groupView(GroupEntry group, Collection<Reported> replies) {
    List<ReplicaStatus> statuses = replies.stream().map(Reported::status).toList();
    long term = statuses.stream().mapToLong(ReplicaStatus::term).max().orElse(0);
    Members members = group.inForce();
    List<ReplicaView> replicas = replies.stream().map(Reported::view).toList();
    return new GroupView(group.id(), leader(statuses).map(status -> status.self().node()), term, List.copyOf(members.voters()),
        List.copyOf(members.learners()), replicas, group.pinned());
  }

  private List<NodeView> nodeViews(Registry registry, List<Tolerance> tolerances, Map<String, List<NodeCondition>> conditions) {
    return registry.currentNodes().stream().map(node -> {
      List<String> groups = registry.groupsOn(node.id());
      String state = reachability.isReachable(addressOf(node)) ? "up" : "unreachable";
      return new NodeView(node.id(), addressOf(node), node.http(), state, groups,
          groups.stream().mapToInt(registry.shards()::countOf).sum(),
          tolerances.stream().filter(group -> group.needs(node.id())).map(Tolerance::group).toList(), node.zone(),
          conditions.get(node.id()).stream().map(ConditionView::of).toList());
    }).toList();
  }

  /** Only the leader knows whether the membership is joint. */
  private static Tolerance toleranceOf(GroupEntry group, List<Reported> replies) {
    List<ReplicaStatus> statuses = replies.stream().map(Reported::status).toList();
    Function<Stream<PeerId>, Set<String>> nodes = peers -> peers.map(PeerId::node).collect(Collectors.toSet());
    List<Set<String>> halves = leader(statuses).map(ReplicaStatus::membership)
        .map(members -> List.of(nodes.apply(members.voters().stream()), nodes.apply(members.outgoing().stream())))
        .orElse(List.of(group.inForce().voters()));
    Set<String> upToDate = nodes.apply(statuses.stream()
        .filter(status -> status.hasCaughtUp() && status.membership().isVoter(status.self())).map(ReplicaStatus::self));
    boolean failoverWaits = replies.stream().anyMatch(reply -> reply.failover().equals(Optional.of(Failover.WAITING)));
    return new Tolerance(group.id(), halves, upToDate, leader(statuses).filter(_ -> failoverWaits).map(status -> status.self().node()));
  }

  private static <T> CompletionStage<T> completed(T value) {
    return CompletableFuture.completedFuture(value);
  }
}
