package io.flotilla.cluster.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.NodeQuestions;
import io.flotilla.cluster.NodeQuestions.Target;
import io.flotilla.cluster.Reachability;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.health.ClusterHealth;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.placement.Plan;
import io.flotilla.cluster.placement.Survey;
import io.flotilla.cluster.planner.ChunkMeter;
import io.flotilla.cluster.planner.Overview;
import io.flotilla.cluster.planner.PlannerClient;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.cluster.registry.Members;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.raft.Effect.ChangeOutcome;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.raft.actor.RaftPeer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/** Carries out an operator's changes, mostly in the registry, which the nodes follow. */
public record RegistryAdmin(NodeQuestions questions, RegistryChanges changes, RaftClock clock, ClusterHealth health,
    ClusterViews views, ReadinessCheck check) implements ClusterAdmin {
  private static final Target<GroupManager.GetOrigin, GroupManager.Origin> MANAGER = Target.always(GroupManager.NAME, ClusterViews.STATUS_LIMIT);
  private static final Duration TRANSFER_LIMIT = Duration.ofSeconds(5);

  public static RegistryAdmin of(NodeQuestions questions, GroupClient groups, ActorRef<GroupManager.Command> manager,
      Reachability reachability, RaftClock clock, Function<String, Optional<String>> lastFailures, ClusterHealth health,
      ChunkMeter chunks) {
    return new RegistryAdmin(questions, new RegistryChanges(groups, clock), clock, health,
        new ClusterViews(questions, groups, manager, reachability, health, chunks), new ReadinessCheck(questions, manager, lastFailures, health));
  }

  @Override
  public ClusterAdmin asOf(OptionalLong number) {
    return new RegistryAdmin(questions, changes.asOf(number), clock, health, views, check);
  }

  @Override
  public CompletionStage<List<NodeView>> nodes() {
    return views.nodes();
  }

  @Override
  public CompletionStage<List<GroupView>> groups() {
    return views.groups();
  }

  @Override
  public CompletionStage<SortedMap<String, ReplicaView>> localReplicas() {
    return views.localReplicas();
  }

  @Override
  public CompletionStage<Readiness> readiness() {
    return check.readiness();
  }

  @Override
  public CompletionStage<AdminReply> addGroup(String groupId, SortedSet<String> replicas) {
    return !replicas.isEmpty() ? addGroup(groupId, replicas, true) : RegistryChanges.with(overview(), overview ->
        Plan.nodesFor(overview.survey(), groupId).map(chosen -> addGroup(groupId, chosen, false)).orElseGet(() -> new AdminReply.Conflict(
            "too few nodes are active and have room for the replicas of %s; add a node, or name the replicas yourself".formatted(groupId)).now()));
  }

  private CompletionStage<AdminReply> addGroup(String groupId, SortedSet<String> replicas, boolean pins) {
    // A random id would differ between two replays of a simulated run.
    String requestId = questions.self().id() + "/" + clock.millis() + "/" + clock.nanos();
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
    return new GroupDeletion(questions, changes).delete(groupId);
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
    return RegistryChanges.with(overview(), overview -> {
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
    return Asks.gatherPresent(nodes.stream().filter(voters::contains)
        .map(node -> views.status(node, groupId).thenApply(status -> Optional.of(node).filter(_ -> status.isEmpty()))));
  }

  @Override
  public CompletionStage<AdminReply> repairNode(String node) {
    Set<String> known = questions.directory().latest().addresses().keySet();
    if (!known.contains(node)) {
      return new AdminReply.NotFound("node %s does not exist; existing nodes: %s".formatted(node, known)).now();
    }
    // Asks the node itself, because the registry may still contain the id of the former folder.
    return questions.ask(node, MANAGER, GroupManager.GetOrigin::new)
        .thenCompose(answer -> answer.ifAnswered().map(data -> repairNode(node, data.folderId()))
            .orElseGet(() -> completedFuture(new AdminReply.Unavailable("%s does not reply; a node must run to be repaired".formatted(node)))));
  }

  private CompletionStage<AdminReply> repairNode(String node, String folderId) {
    long untilNanos = clock.nanos() + RegistryChanges.WAIT.toNanos();
    return new NodeRepair(node, folderId, changes, health, views::status, new ClientTime(questions.system(), clock), untilNanos).run();
  }

  @Override
  public CompletionStage<AdminReply> transferLeadership(String groupId, String node) {
    return RegistryChanges.with(changes.read(), registry -> {
      GroupEntry group = registry.groups().get(groupId);
      if (group == null) {
        return completedFuture(new AdminReply.NotFound(
            "group %s does not exist; existing groups: %s".formatted(groupId, registry.groups().keySet())));
      }
      if (PeerId.isWitness(node)) {
        return completedFuture(new AdminReply.Invalid("%s cannot lead %s: a witness stores no data".formatted(node, groupId)));
      }
      if (!group.inForce().voters().contains(node)) {
        return completedFuture(new AdminReply.Conflict("%s is not a voter of %s; its voters are %s".formatted(node, groupId,
            group.inForce().voters())));
      }
      return views.leaderOf(group).thenCompose(found -> found
          .map(leader -> transfer(groupId, leader.self().node(), group.peer(node)))
          .orElseGet(() -> completedFuture(new AdminReply.Unavailable("%s currently has no leader".formatted(groupId)))));
    });
  }

  private CompletionStage<AdminReply> transfer(String groupId, String leader, PeerId target) {
    if (leader.equals(target.node())) {
      return completedFuture(new AdminReply.Done());
    }
    return health.obstacleToLead(groupId, target.node()).thenCompose(obstacle ->
        obstacle.isPresent() ? new AdminReply.Conflict(obstacle.get()).now() : askToTransfer(groupId, leader, target));
  }

  private CompletionStage<AdminReply> askToTransfer(String groupId, String leader, PeerId target) {
    return questions.<ChangeOutcome>askReplica(leader, groupId, replyTo -> new RaftPeer.TransferLeadership(target, replyTo), TRANSFER_LIMIT)
        .thenApply(outcome -> outcome.isEmpty()
            ? new AdminReply.OutcomeUnknown("%s, the leader of %s, did not reply in time".formatted(leader, groupId))
            : switch (outcome.get()) {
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

  private CompletionStage<Optional<Overview>> overview() {
    return PlannerClient.of(questions.system(), questions.directory(), questions.actors()).overview();
  }
}
