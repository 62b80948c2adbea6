package io.flotilla.cluster.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.NodeAnswer;
import io.flotilla.cluster.NodeQuestions;
import io.flotilla.cluster.Reachability;
import io.flotilla.cluster.admin.ClusterAdmin.ConditionView;
import io.flotilla.cluster.admin.ClusterAdmin.GroupView;
import io.flotilla.cluster.admin.ClusterAdmin.NodeView;
import io.flotilla.cluster.admin.ClusterAdmin.ReplicaView;
import io.flotilla.cluster.admin.WriteNeeds.PolledGroup;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.health.ClusterHealth;
import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.placement.ChunkSurvey;
import io.flotilla.cluster.placement.Tolerance;
import io.flotilla.cluster.planner.ChunkMeter;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Members;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.raft.Failover;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaStatus;
import io.flotilla.raft.actor.SizedStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/** Combines the registry with what the nodes and their replicas say, for operators. Thread-safe. */
final class ClusterViews {
  static final Duration STATUS_LIMIT = Duration.ofMillis(800);
  private static final Duration LOOK_LIMIT = Duration.ofSeconds(2);

  private final NodeQuestions questions;
  private final RegistryClient meta;
  private final ActorRef<GroupManager.Command> manager;
  private final Reachability reachability;
  private final ClusterHealth health;
  private final ChunkMeter chunks;

  ClusterViews(NodeQuestions questions, GroupClient groups, ActorRef<GroupManager.Command> manager, Reachability reachability,
      ClusterHealth health, ChunkMeter chunks) {
    this.questions = questions;
    this.meta = new RegistryClient(groups);
    this.manager = manager;
    this.reachability = reachability;
    this.health = health;
    this.chunks = chunks;
  }

  /** The reply of one replica. */
  private record Reported(ReplicaStatus status, long diskBytes, Optional<Failover> failover) {
    ReplicaView view() {
      return new ReplicaView(status.self().node(), status.role(), status.term(), status.commitIndex(), status.lastApplied(),
          status.lastIndex(), status.snapshotIndex(), status.stateSizeBytes() - diskBytes, diskBytes, failover);
    }
  }

  CompletionStage<List<NodeView>> nodes() {
    return latest().thenCompose(this::writeNeeds).thenApply(needs -> {
      Map<String, List<String>> neededBy = needs.groupsByNode();
      return needs.registry().currentNodes().stream()
          .map(node -> nodeView(needs.registry(), node, neededBy.get(node.id()), needs.answers().get(node.id()))).toList();
    });
  }

  private CompletionStage<WriteNeeds> writeNeeds(Registry registry) {
    CompletionStage<List<PolledGroup>> groups =
        Asks.gather(registry.groups().values().stream().map(group -> poll(group).thenApply(replies -> polled(group, replies))));
    CompletionStage<ChunkSurvey> survey = chunks.measure(registry);
    List<String> nodes = registry.currentNodes().stream().map(NodeEntry::id).toList();
    return Asks.gatherById(nodes, node -> conditionsOf(registry.nodes().get(node))).thenCompose(answers ->
        groups.thenCombine(survey, (polled, measured) -> new WriteNeeds(registry, polled, answers, measured)));
  }

  private CompletionStage<NodeAnswer<List<NodeCondition>>> conditionsOf(NodeEntry node) {
    return reachability.isReachable(addressOf(node)) ? health.conditionsOf(node.id(), ClusterHealth.PATIENT)
        : completedFuture(new NodeAnswer.Silent<>());
  }

  private String addressOf(NodeEntry node) {
    return questions.directory().latest().addressOf(node.id()).orElse(node.address());
  }

  CompletionStage<List<GroupView>> groups() {
    return latest().thenCompose(registry ->
        Asks.gather(registry.groups().values().stream().map(group -> poll(group).thenApply(replies -> groupView(group, replies)))));
  }

  private CompletionStage<Optional<Reported>> report(String node, String groupId) {
    return questions.<SizedStatus>askReplica(node, groupId, RaftPeer.GetSizedStatus::new, STATUS_LIMIT)
        .thenApply(reply -> reply.map(sized -> new Reported(sized.status(), sized.diskBytes(), sized.failover())));
  }

  CompletionStage<SortedMap<String, ReplicaView>> localReplicas() {
    String self = questions.self().id();
    return hosted().thenCompose(hosted -> Asks.gather(hosted.groups().stream().map(groupId -> report(self, groupId)))).thenApply(replies -> {
      SortedMap<String, ReplicaView> byGroup = new TreeMap<>();
      replies.stream().flatMap(Optional::stream).forEach(reply -> byGroup.put(reply.status.groupId(), reply.view()));
      return byGroup;
    });
  }

  /** The registry. If it cannot be read, returns the version that this node read last, so that operators can still inspect the cluster. */
  private CompletionStage<Registry> latest() {
    return meta.read(LOOK_LIMIT).thenCompose(registry -> registry.isPresent() ? completedFuture(registry.get())
        : hosted().thenApply(GroupManager.Hosted::lastRegistry));
  }

  private CompletionStage<GroupManager.Hosted> hosted() {
    return Asks.ask(questions.system(), manager, GroupManager.GetHosted::new, STATUS_LIMIT);
  }

  /** The replicas that reply. */
  private CompletionStage<List<Reported>> poll(GroupEntry group) {
    return Asks.gatherPresent(group.replicas().keySet().stream().map(node -> report(node, group.id())));
  }

  /** The status of a replica, or empty if it does not reply in time. */
  CompletionStage<Optional<ReplicaStatus>> status(String node, String groupId) {
    return questions.statusOf(node, groupId, STATUS_LIMIT);
  }

  CompletionStage<Optional<ReplicaStatus>> leaderOf(GroupEntry group) {
    return poll(group).thenApply(replies -> leader(replies.stream().map(Reported::status).toList()));
  }

  /** The leader with the highest term, if any. A deposed leader may still report that it is the leader. */
  private static Optional<ReplicaStatus> leader(Collection<ReplicaStatus> statuses) {
    return statuses.stream().filter(ReplicaStatus::isLeader).max(Comparator.comparingLong(ReplicaStatus::term));
  }

  /** A node may have answered twice, if it has taken over another node's address. */
  private static GroupView groupView(GroupEntry group, List<Reported> all) {
    SortedMap<String, Reported> byNode = new TreeMap<>();
    all.forEach(reply -> byNode.put(reply.status.self().node(), reply));
    Collection<Reported> replies = byNode.values();
    List<ReplicaStatus> statuses = replies.stream().map(Reported::status).toList();
    long term = statuses.stream().mapToLong(ReplicaStatus::term).max().orElse(0);
    Members members = group.inForce();
    List<ReplicaView> replicas = replies.stream().map(Reported::view).toList();
    return new GroupView(group.id(), leader(statuses).map(status -> status.self().node()), term, List.copyOf(members.voters()),
        List.copyOf(members.learners()), replicas, group.pinned());
  }

  private NodeView nodeView(Registry registry, NodeEntry node, List<String> neededBy, NodeAnswer<List<NodeCondition>> answer) {
    List<String> groups = registry.groupsOn(node.id());
    return new NodeView(node.id(), addressOf(node), node.http(), answer.isSilent() ? "unreachable" : NodeView.UP, groups,
        groups.stream().mapToInt(registry.shards()::countOf).sum(), List.copyOf(neededBy), node.zone(),
        answer.orElse(List.of()).stream().map(ConditionView::of).toList());
  }

  /** Only the leader knows whether the membership is joint. */
  private static PolledGroup polled(GroupEntry group, List<Reported> replies) {
    List<ReplicaStatus> statuses = replies.stream().map(Reported::status).toList();
    Function<Stream<PeerId>, Set<String>> nodes = peers -> peers.map(PeerId::node).collect(Collectors.toSet());
    List<Set<String>> halves = leader(statuses).map(ReplicaStatus::membership)
        .map(members -> List.of(nodes.apply(members.voters().stream()), nodes.apply(members.outgoing().stream())))
        .orElse(List.of(group.inForce().voters()));
    List<ReplicaStatus> voters = statuses.stream().filter(status -> status.membership().isVoter(status.self())).toList();
    Set<String> upToDate = nodes.apply(voters.stream().filter(ReplicaStatus::hasCaughtUp).map(ReplicaStatus::self));
    Set<String> running = nodes.apply(voters.stream().filter(ReplicaStatus::isRunning).map(ReplicaStatus::self));
    boolean failoverWaits = replies.stream().anyMatch(reply -> reply.failover().equals(Optional.of(Failover.WAITING)));
    Optional<String> leader = leader(statuses).map(status -> status.self().node());
    return new PolledGroup(new Tolerance(group.id(), halves, upToDate, failoverWaits ? leader : Optional.empty()), running, leader);
  }
}
