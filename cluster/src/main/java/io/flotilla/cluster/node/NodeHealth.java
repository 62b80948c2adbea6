package io.flotilla.cluster.node;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.NodeAnswer;
import io.flotilla.cluster.NodeQuestions.Target;
import io.flotilla.cluster.Reachability;
import io.flotilla.cluster.health.ClusterHealth;
import io.flotilla.cluster.health.HealthProtocol;
import io.flotilla.cluster.health.HealthProtocol.Conditions;
import io.flotilla.cluster.health.HealthProtocol.GetConditions;
import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.cluster.health.StopNotice;
import io.flotilla.cluster.host.QuarantineMarks;
import io.flotilla.codec.Level;
import io.flotilla.raft.Effect;
import io.flotilla.raft.Health;
import io.flotilla.raft.RoleReason;
import io.flotilla.raft.actor.NodeBudget;
import io.flotilla.raft.actor.Watchdog;
import io.flotilla.raft.actor.WatchedPart;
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
  private final NodeContext node;
  private final Watchdog watchdog;
  private final NodeBudget budget;
  private final QuarantineMarks marks;
  private final StopNotice stopNotice;
  private volatile Reachability others = _ -> false;
  private volatile Optional<Long> steppedAsideNanos = Optional.empty();

  NodeHealth(NodeContext node, Watchdog watchdog, NodeBudget budget, QuarantineMarks marks, StopNotice stopNotice) {
    this.node = node;
    this.watchdog = watchdog;
    this.budget = budget;
    this.marks = marks;
    this.stopNotice = stopNotice;
  }

  /** From now on, the node answers other nodes. */
  void startExchange(Reachability reachability) {
    others = reachability;
    node.spawn(Behaviors.<GetConditions>receiveMessage(question -> {
      question.replyTo().tell(new Conditions(conditions()));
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
    Target<GetConditions, Conditions> health = Target.since(Level.FLOOR, HealthProtocol.NAME, limit);
    return node.questions().ask(nodeId, health, GetConditions::new).thenApply(answer -> answer.map(Conditions::conditions));
  }

  /** The same, but a node that the failure detector cannot reach is silent at once. */
  public CompletionStage<NodeAnswer<List<NodeCondition>>> conditionsIfReachable(String nodeId) {
    boolean isReachable = nodeId.equals(node.self().id()) || node.directory().latest().addressOf(nodeId).filter(others::isReachable).isPresent();
    return isReachable ? conditionsOf(nodeId, QUICK) : completedFuture(new NodeAnswer.Silent<>());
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
