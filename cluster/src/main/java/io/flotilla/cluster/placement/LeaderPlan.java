package io.flotilla.cluster.placement;

import io.flotilla.cluster.placement.PlanStep.Action;
import io.flotilla.cluster.placement.PlanStep.Subject;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.sharding.Shard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Spreads the leaders over the nodes. It leaves {@code meta} alone, because the planner, the mover and all jobs would have to move along. */
final class LeaderPlan {
  /** A node that has just started is slow, and may be about to fail again. */
  private static final Duration WARM_UP = Duration.ofSeconds(30);
  private static final int TRANSFERS_PER_NODE = 4;

  private final Survey survey;
  /** A node is listed once for each leadership that it gets now. */
  private final List<String> receivers = new ArrayList<>();
  private boolean isQueueing;

  private LeaderPlan(Survey survey) {
    this.survey = survey;
  }

  /** While replicas move, leaders change by themselves. So only the leaders on draining nodes are planned then. */
  static List<PlanStep> of(Survey survey, List<PlanStep> replicaSteps) {
    boolean replicasMove = replicaSteps.stream().anyMatch(step -> !step.isWaiting())
        || survey.groups().stream().anyMatch(group -> !group.settled() && group.desired().voters().stream().allMatch(survey::answers));
    Map<String, Long> loads = survey.registry().shards().shards().stream()
        .collect(Collectors.groupingBy(Shard::destination, Collectors.summingLong(survey::operationsPerSecond)));
    List<Balance.Item<String>> items = survey.groups().stream().filter(group -> !group.id().equals(Registry.META))
        .flatMap(group -> survey.leaderOf(group).stream().map(leader -> new Balance.Item<>(group.id(), leader, loads.getOrDefault(group.id(), 0L),
            survey.isIn(leader, NodeState.DRAINING), to -> mayLead(survey, group, leader, to))))
        .toList();
    LeaderPlan plan = new LeaderPlan(survey);
    List<PlanStep> steps = new ArrayList<>();
    Balance.plan(items, survey.usableDataNodes()).stream().filter(move -> move.item().mustLeave() || !replicasMove)
        .forEach(move -> steps.add(plan.stepOf(move)));
    if (replicasMove) {
      steps.add(new PlanStep(Subject.LEADER, "all groups: spread the leaders", "replicas move", List.of(),
          survey.isBalancing() ? new Action.Queued("the replicas come first") : PlanStep.BALANCE_IS_OFF));
    }
    return steps;
  }

  /** Other transfers wait for the end of a probation, but a drain goes to another voter. */
  private static boolean mayLead(Survey survey, GroupEntry group, String leader, String to) {
    return group.settled() && group.desired().voters().contains(to) && survey.hasCaughtUp(group, to)
        && !(survey.isIn(leader, NodeState.DRAINING) && Probation.appliesTo(survey.reports().get(to)));
  }

  private PlanStep stepOf(Balance.Move<String> move) {
    String from = move.item().place();
    String reason = from + switch (move.cause()) {
      case MUST_LEAVE -> " is draining";
      case COUNT -> " leads more groups";
      case LOAD -> " is busy";
    };
    return new PlanStep(Subject.LEADER, "%s: let %s lead instead of %s".formatted(move.item().value(), move.to(), from), reason,
        List.of(from, move.to()), move.item().mustLeave() || survey.isBalancing() ? start(move) : PlanStep.BALANCE_IS_OFF);
  }

  private Action start(Balance.Move<String> move) {
    if (Probation.appliesTo(survey.reports().get(move.to()))) {
      return new Action.Waiting("%s was stalled less than %d min ago".formatted(move.to(), Probation.TIME.toMinutes()));
    }
    if (!move.item().mustLeave() && !Probation.hasWorkedFor(survey.reports().get(move.to()), WARM_UP)) {
      return new Action.Waiting("%s started less than %d s ago".formatted(move.to(), WARM_UP.toSeconds()));
    }
    isQueueing |= Collections.frequency(receivers, move.to()) >= TRANSFERS_PER_NODE;
    if (isQueueing) {
      return new Action.Queued("earlier transfers come first");
    }
    receivers.add(move.to());
    return new Action.TransferLeadership(move.item().value(), move.item().place(), move.to());
  }
}
