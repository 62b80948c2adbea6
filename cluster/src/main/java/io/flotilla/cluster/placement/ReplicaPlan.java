package io.flotilla.cluster.placement;

import io.flotilla.cluster.placement.PlanStep.Action;
import io.flotilla.cluster.placement.PlanStep.Subject;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Members;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.raft.PeerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which nodes each group is on. First it empties lost and draining nodes, then it gives each group the right number of replicas, and then
 * it spreads the replicas over zones and nodes.
 *
 * <p>Steps start strictly in their order, and each depends only on the steps before it. So later plans continue exactly as this one shows.
 */
final class ReplicaPlan {
  private static final int COPIES_PER_NODE = 2;

  /**
   * Each swap examines all groups. So a plan for many groups ends after its first swaps, and later plans have the
   * others.
   */
  private static final long MAX_EXAMINED_GROUPS = 50_000;
  /** A change is cancelled if its new node is silent for this long. Otherwise it might never end. */
  private static final Duration CANCEL_AFTER = Duration.ofSeconds(10);
  private static final String NO_TARGET = "each active node has a replica already, or no room; add a node";

  private final Survey survey;
  private final Layout layout;
  private final List<PlanStep> steps = new ArrayList<>();
  private final Set<String> changingGroups = new HashSet<>();
  /** A node is listed once for each replica that it is receiving. */
  private final List<String> receivers = new ArrayList<>();
  private boolean isQueueing;

  private ReplicaPlan(Survey survey) {
    this.survey = survey;
    this.layout = new Layout(survey);
    survey.groups().stream().filter(group -> !group.settled()).forEach(this::follow);
    survey.groups().stream().sorted(Comparator.comparingLong(survey::liveVoters)).forEach(this::emptyNodes);
  }

  static List<PlanStep> of(Survey survey) {
    ReplicaPlan plan = new ReplicaPlan(survey);
    List<GroupEntry> movable = survey.groups().stream().filter(plan::isMovable).toList();
    movable.forEach(plan::resize);
    plan.spread(movable);
    return plan.steps;
  }

  static Optional<SortedSet<String>> nodesFor(Survey survey, String groupId) {
    VoterCounts voterCounts = VoterCounts.wantedBy(survey, groupId, List.of());
    SortedSet<String> nodes = new Layout(survey).resized(groupId, List.of(), voterCounts);
    return Optional.of(nodes).filter(_ -> VoterCounts.of(nodes).equals(voterCounts));
  }

  /** A step that finds no other node for a replica of this draining node. */
  static Optional<String> firstWithoutTarget(Survey survey, String node) {
    return new ReplicaPlan(survey).steps.stream().filter(step -> step.nodes().contains(node) && step.action().equals(new Action.Waiting(NO_TARGET)))
        .map(PlanStep::change).findFirst();
  }

  /** Shows what a change in progress waits for, or cancels it. */
  private void follow(GroupEntry group) {
    Optional<SortedSet<PeerId>> voting = survey.leaderOf(group).flatMap(leader -> survey.replica(group, leader)).map(NodeReport.Replica::voters);
    if (voting.isEmpty()) {
      add(group, group.inForce(), group.desired(), "in progress", new Action.Waiting(group.id() + " has no leader"));
      return; // It does not count towards the limit. Otherwise a dead group could block the repair of all others.
    }
    List<String> newcomers = group.desired().voters().stream().filter(node -> !voting.get().contains(group.peer(node))).toList();
    Optional<String> hopeless = newcomers.stream().flatMap(node -> obstacleToJoin(group, node).stream()).findFirst();
    if (hopeless.isPresent()) {
      cancel(group, voting.get().stream().map(PeerId::node).toList(), hopeless.get());
      return;
    }
    changingGroups.add(group.id());
    receivers.addAll(newcomers);
    add(group, group.inForce(), group.desired(), "in progress", new Action.Waiting(newcomers.stream().findFirst()
        .map(this::progressOf).orElse("the new members are not committed yet")));
  }

  private String progressOf(String newcomer) {
    if (survey.isStalled(newcomer)) {
      return newcomer + " has a stalled disk";
    }
    return newcomer + (survey.answers(newcomer) ? " is catching up" : " is silent");
  }

  private Optional<String> obstacleToJoin(GroupEntry group, String node) {
    if (mustLeave(group, node)) {
      return Optional.of(reasonToLeave(node));
    }
    if (!survey.answers(node)) {
      return Optional.of(node + " is silent").filter(_ -> survey.silenceOf(node).compareTo(CANCEL_AFTER) >= 0);
    }
    if (survey.isStalled(node)) {
      return Optional.of(progressOf(node));
    }
    return survey.hasFailed(group, node) ? Optional.of(node + " has lost its data")
        : Optional.of(node + " has no room").filter(_ -> survey.reports().get(node).freeBytes() == 0);
  }

  /**
   * Cancels a change by making the current voters the desired members again. If they are already the desired members, a node is replacing its own
   * lost replica. That change cannot be cancelled, so it keeps waiting.
   */
  private void cancel(GroupEntry group, List<String> voters, String reason) {
    Members present = Members.of(voters, without(group.inForce().learners(), voters));
    if (present.equals(group.desired())) {
      add(group, present, present, "in progress", new Action.Waiting(reason));
    } else {
      add(group, group.desired(), present, reason, new Action.Execute(new RegistryCommand.PlaceGroup(group.id(), present)));
      layout.place(group, present);
      changingGroups.add(group.id());
    }
  }

  private void emptyNodes(GroupEntry group) {
    Members now = layout.membersOf(group);
    // Lost nodes come last, so that they are the first to be replaced if there are too few other nodes.
    List<String> leaving = now.all().stream().filter(node -> mustLeave(group, node))
        .sorted(Comparator.comparing(node -> !survey.answers(node))).toList();
    if (leaving.isEmpty()) {
      return;
    }
    Set<String> voters = layout.replaced(group, leaving);
    Members next = Members.of(voters, without(without(now.learners(), leaving), voters));
    String reason = leaving.stream().map(this::reasonToLeave).collect(Collectors.joining(", "));
    Optional<String> obstacle = obstacleToLeave(group, now, next);
    if (obstacle.isEmpty()) {
      change(group, next, reason, true);
    } else {
      steps.add(new PlanStep(Subject.REPLICAS, "%s: leave %s".formatted(group.id(), String.join(", ", leaving)), reason, leaving,
          new Action.Waiting(obstacle.get())));
    }
  }

  private Optional<String> obstacleToLeave(GroupEntry group, Members now, Members next) {
    if (next.equals(now)) {
      return Optional.of(NO_TARGET);
    }
    if (survey.leaderOf(group).isEmpty()) {
      return Optional.of(group.id() + " has no leader");
    }
    if (group.settled() && !survey.hasMajority(group, group.inForce())) { // The leader's report may be older than the others' silence.
      return Optional.of(group.id() + " has lost its majority");
    }
    if (without(now.all(), next.all()).stream().anyMatch(node -> group.isQuarantinedOn(node) && !mustLeave(group, node))) {
      return Optional.of("that would remove a quarantined replica; repair its node first");
    }
    if (wouldDependOnWitness(group, now, next)) {
      return Optional.of("too few of the remaining %s have the data and are reachable".formatted(next));
    }
    // The joint membership could never be committed, so the change would stop a group that still works.
    return survey.hasMajority(group, next) ? Optional.empty() : Optional.of("most of the remaining %s have failed".formatted(next));
  }

  /** Whether a good copy would be deleted, although the remaining ones are a majority only with the witness. */
  private boolean wouldDependOnWitness(GroupEntry group, Members now, Members next) {
    Predicate<String> hasCopy = node -> !PeerId.isWitness(node) && !survey.hasFailed(group, node);
    boolean deletesCopy = without(now.voters(), next.voters()).stream().anyMatch(hasCopy);
    boolean copiesAreMajority = 2 * next.voters().stream().filter(hasCopy).count() > next.voters().size();
    return VoterCounts.of(next.voters()).witnesses() > 0 && deletesCopy && !copiesAreMajority;
  }

  /** A node can lose a group's code by a restart, just after the planner has chosen it. */
  private boolean mustLeave(GroupEntry group, String node) {
    if (group.isQuarantinedOn(node)) { // It may have the only copy of some writes, so only an operator removes it.
      return survey.isIn(node, NodeState.DRAINING);
    }
    return survey.mustBeEmptied(node) || survey.lacksCode(group.id(), node);
  }

  private String reasonToLeave(String node) {
    return survey.mustBeEmptied(node) ? node + " is " + survey.registry().nodes().get(node).state().label()
        : node + " lacks the group's state machine";
  }

  /** A group that already lacks a replica is not changed only for the sake of balance. */
  private boolean isMovable(GroupEntry group) {
    return !group.pinned() && !group.leaving() && survey.leaderOf(group).isPresent() && layout.membersOf(group).voters().stream()
        .noneMatch(node -> survey.hasFailed(group, node) || mustLeave(group, node));
  }

  /** If the nodes are too few for all seats, the group grows as far as it can, but it gives up no seat. */
  private void resize(GroupEntry group) {
    Members now = layout.membersOf(group);
    int factor = survey.settings().replicationFactor();
    VoterCounts wanted = VoterCounts.wantedBy(survey, group);
    Set<String> found = layout.resized(group.id(), now.voters(), wanted);
    VoterCounts possible = VoterCounts.of(found).useful(factor);
    String reason = "it should have " + wanted;
    if (VoterCounts.of(found).equals(wanted)) {
      maybeChange(group, found, reason);
    } else if (possible.total() > now.voters().size()) {
      maybeChange(group, layout.resized(group.id(), now.voters(), possible), reason);
    } else if (Math.max(found.size(), now.voters().size()) < Math.min(wanted.total(), factor)) {
      steps.add(new PlanStep(Subject.REPLICAS, group.id() + ": grow", reason, List.copyOf(found), new Action.Waiting(NO_TARGET)));
    }
  }

  private void maybeChange(GroupEntry group, Set<String> voters, String reason) {
    if (!Members.ofVoters(voters).equals(layout.membersOf(group))) {
      change(group, Members.ofVoters(voters), reason, survey.isBalancing());
    }
  }

  private void spread(List<GroupEntry> groups) {
    long swaps = MAX_EXAMINED_GROUPS / Math.max(1, groups.size());
    for (Optional<Layout.Swap> best = layout.bestSwap(groups);
        best.isPresent() && swaps-- > 0;
        best = layout.bestSwap(groups)) {
      Layout.Swap swap = best.get();
      SortedSet<String> voters = new TreeSet<>(layout.membersOf(swap.group()).voters());
      voters.remove(swap.from());
      voters.add(swap.to());
      maybeChange(swap.group(), voters, reasonFor(swap, voters));
    }
  }

  private String reasonFor(Layout.Swap swap, Set<String> voters) {
    if (swap.zoneGain() == 0) {
      return "%s has %d replicas more than %s".formatted(swap.from(), swap.difference(), swap.to());
    }
    String few = layout.votersBeside(swap.to(), voters) == 0 ? "no replica" : "too few replicas";
    return "it has %s in zone '%s'".formatted(few, survey.zoneOf(swap.to()));
  }

  private void change(GroupEntry group, Members next, String reason, boolean isAllowed) {
    Members now = layout.membersOf(group);
    add(group, now, next, reason, isAllowed ? start(group, next, without(next.all(), now.all())) : PlanStep.BALANCE_IS_OFF);
    layout.place(group, next);
  }

  private Action start(GroupEntry group, Members next, List<String> newcomers) {
    Optional<String> obstacle = isQueueing ? Optional.of("earlier changes come first")
        : changingGroups.contains(group.id()) ? Optional.of(group.id() + " is still changing")
        : newcomers.stream().flatMap(node -> obstacleToCopy(group, node).stream()).findFirst();
    if (obstacle.isPresent()) {
      isQueueing = true;
      return new Action.Queued(obstacle.get());
    }
    changingGroups.add(group.id());
    receivers.addAll(newcomers);
    return new Action.Execute(new RegistryCommand.PlaceGroup(group.id(), next));
  }

  private Optional<String> obstacleToCopy(GroupEntry group, String node) {
    if (group.departing().contains(node)) {
      return Optional.of(node + " is deleting its former replica");
    }
    return Collections.frequency(receivers, node) < COPIES_PER_NODE ? Optional.empty()
        : Optional.of("%s is receiving %d other replicas".formatted(node, COPIES_PER_NODE));
  }

  private void add(GroupEntry group, Members before, Members after, String reason, Action action) {
    List<String> from = without(before.all(), after.all());
    List<String> to = without(after.all(), before.all());
    StringJoiner change = new StringJoiner(", ", group.id() + ": ", "").setEmptyValue("%s: put %s in force".formatted(group.id(), after));
    to.forEach(node -> change.add("add " + node));
    from.forEach(node -> change.add("remove " + node));
    List<String> nodes = Stream.concat(from.stream(), to.stream()).toList();
    steps.add(new PlanStep(Subject.REPLICAS, change.toString(), reason, nodes.isEmpty() ? List.copyOf(after.all()) : nodes, action));
  }

  private static List<String> without(Collection<String> nodes, Collection<String> others) {
    return nodes.stream().filter(node -> !others.contains(node)).toList();
  }
}
