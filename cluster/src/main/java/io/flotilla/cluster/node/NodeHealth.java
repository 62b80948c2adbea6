package io.flotilla.cluster.node;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.NodeAnswer;
import io.flotilla.cluster.NodeQuestions;
import io.flotilla.cluster.Reachability;
import io.flotilla.cluster.duty.Duties;
import io.flotilla.cluster.health.ClusterHealth;
import io.flotilla.cluster.health.HealthProtocol;
import io.flotilla.cluster.health.HealthProtocol.Conditions;
import io.flotilla.cluster.health.HealthProtocol.GetConditions;
import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.cluster.health.StopNotice;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.host.GroupManager.QuarantineOutcome;
import io.flotilla.cluster.host.GroupManager.QuarantineReplica;
import io.flotilla.cluster.host.QuarantineMarks;
import io.flotilla.cluster.quota.MeteredStore;
import io.flotilla.cluster.quota.QuotaGuard;
import io.flotilla.cluster.throttle.Throttles;
import io.flotilla.raft.Effect;
import io.flotilla.raft.Health;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RoleReason;
import io.flotilla.raft.actor.NodeBudget;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.raft.actor.ReplicaChecks;
import io.flotilla.raft.actor.Watchdog;
import io.flotilla.raft.actor.WatchedPart;
import io.flotilla.traffic.RequestMonitor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The one judgement of a node's health. It reads only memory, so it also answers while the disk hangs. Thread-safe. */
public final class NodeHealth implements ClusterHealth {
  private static final NodeQuestions.Target MANAGER = new NodeQuestions.Target(GroupManager.NAME, HealthProtocol.LEVEL, Duration.ofSeconds(5));

  private final NodeContext node;
  private final Watchdog watchdog;
  private final NodeBudget budget;
  private final QuarantineMarks marks;
  private final StopNotice stopNotice;
  private volatile Reachability others = _ -> false;
  private volatile Optional<Long> steppedAsideNanos = Optional.empty();

  NodeHealth(NodeContext node, Watchdog watchdog, NodeBudget budget, QuarantineMarks marks, RaftClock clock) {
    this.node = node;
    this.watchdog = watchdog;
    this.budget = budget;
    this.marks = marks;
    this.stopNotice = new StopNotice(clock);
  }

  public static NodeHealth of(NodeContext node) {
    return node.health();
  }

  /** A service adds its own disk to the watchdog. */
  public static Watchdog watchdogOf(NodeContext node) {
    return node.health().watchdog;
  }

  /** The ports report their requests here. */
  public static RequestMonitor requestsOf(NodeContext node) {
    return node.requests();
  }

  public static Throttles throttlesOf(NodeContext node) {
    return node.throttles();
  }

  public static NodeQuestions questionsOf(NodeContext node) {
    return new NodeQuestions(node.system(), node.self(), node.directory(), node.actors(), node::folderLevel);
  }

  public static QuotaGuard quotasOf(NodeContext node) {
    return node.quotas();
  }

  public static List<MeteredStore> meteredStoresOf(NodeContext node) {
    return node.meteredStores();
  }

  public static Duties dutiesOf(NodeContext node) {
    return node.duties();
  }

  public static ReplicaChecks checksOf(NodeContext node) {
    return node.checks();
  }

  /** From now on, the node answers other nodes. */
  void startExchange(Reachability reachability) {
    others = reachability;
    node.spawn(Behaviors.<GetConditions>receiveMessage(question -> {
      List<NodeCondition> own = conditions();
      if (node.folderLevel() >= HealthProtocol.LEVEL_OF_STOPPING || own.stream().noneMatch(NodeCondition::isStopping)) {
        question.replyTo().tell(new Conditions(own));
      }
      return Behaviors.same();
    }), HealthProtocol.NAME);
  }

  @Override
  public List<NodeCondition> conditions() {
    List<NodeCondition> found = new ArrayList<>();
    watchdog.stalledParts().forEach(part -> found.add(new NodeCondition(kindOf(part), part.name(), part.groupId(), "")));
    found.addAll(marks.conditions());
    if (!node.hasRoom()) {
      found.add(new NodeCondition(NodeCondition.Kind.FULL_DISK, "the disk"));
    }
    if (budget.isNearlyFull()) {
      found.add(new NodeCondition(NodeCondition.Kind.FULL_STORE, "the store"));
    }
    if (stopNotice.isStopping()) {
      found.add(new NodeCondition(NodeCondition.Kind.STOPPING, "the node"));
    }
    return List.copyOf(found);
  }

  public StopNotice stopNotice() {
    return stopNotice;
  }

  /** Why the node should be restarted. All probes of liveness fail with it. */
  public Optional<String> whyNotAlive() {
    return watchdog.hungMachine().map(machine -> machine.name() + " hangs; restart the node");
  }

  private static NodeCondition.Kind kindOf(WatchedPart stalled) {
    return switch (stalled.kind()) {
      case DISK -> NodeCondition.Kind.STALLED_DISK;
      case FILES -> NodeCondition.Kind.STALLED_FILES_DISK;
      case STATE_MACHINE -> NodeCondition.Kind.STALLED_STATE_MACHINE;
    };
  }

  @Override
  public CompletionStage<NodeAnswer<List<NodeCondition>>> conditionsOf(String nodeId, Duration limit) {
    if (nodeId.equals(node.self().id())) {
      return completedFuture(new NodeAnswer.Answered<>(conditions()));
    }
    NodeQuestions.Target health = new NodeQuestions.Target(HealthProtocol.NAME, HealthProtocol.LEVEL, limit);
    return questionsOf(node).<Conditions>ask(nodeId, health, GetConditions::new).thenApply(answer -> answer.map(Conditions::conditions));
  }

  /** The same, but a node that the failure detector cannot reach is silent at once. */
  public CompletionStage<NodeAnswer<List<NodeCondition>>> conditionsIfReachable(String nodeId) {
    boolean isReachable = nodeId.equals(node.self().id()) || node.directory().latest().addressOf(nodeId).filter(others::isReachable).isPresent();
    return isReachable ? conditionsOf(nodeId, QUICK) : completedFuture(new NodeAnswer.Silent<>());
  }

  /**
   * Stops a replica of any node permanently, and keeps its data. It can be repeated.
   *
   * @param reason a clause about the replica, such as "it has lost entries"
   * @return true once the replica is durably marked and has stopped. False if its node does not have it, does not answer
   *     in time, or cannot be asked at the cluster's level
   */
  public CompletionStage<Boolean> quarantine(String groupId, PeerId replica, String reason) {
    return questionsOf(node).<QuarantineOutcome>ask(replica.node(), MANAGER, replyTo -> new QuarantineReplica(groupId, replica, reason, replyTo))
        .thenApply(answer -> answer.ifAnswered().map(QuarantineOutcome::isQuarantined).orElse(false));
  }

  QuarantineMarks marks() {
    return marks;
  }

  /** Under load, a leader steps aside before the watchdog finds its disk stalled. */
  void onRoleChange(Effect.RoleChanged change) {
    if (change.reason() == RoleReason.STALLED) {
      steppedAsideNanos = Optional.of(node.clock().nanos());
    }
  }

  /** The time since the disk was stalled or a replica stepped aside. Zero while the disk is stalled. */
  Optional<Duration> sinceStall() {
    if (watchdog.disk().health() == Health.STALLED) {
      return Optional.of(Duration.ZERO);
    }
    Optional<Duration> sinceStep = steppedAsideNanos.map(nanos -> Duration.ofNanos(node.clock().nanos() - nanos));
    return Stream.concat(watchdog.disk().sinceStall().stream(), sinceStep.stream()).min(Comparator.naturalOrder());
  }
}
