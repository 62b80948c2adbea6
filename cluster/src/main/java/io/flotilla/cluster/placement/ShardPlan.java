package io.flotilla.cluster.placement;

import io.flotilla.cluster.placement.PlanStep.Action;
import io.flotilla.cluster.placement.PlanStep.Subject;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.sharding.Shard;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which group each shard is in. {@link Splitter} chooses the splits and merges, and {@link Balance} the moves. */
final class ShardPlan {
  private static final int MOVES_PER_NODE = 2;

  private final Survey survey;
  private final Registry registry;
  private final List<PlanStep> steps = new ArrayList<>();
  /** The shards that already have a step. */
  private final Set<Shard> planned = new HashSet<>();
  /** The sizes of the shards that are moving. Until a move has ended, both groups have a copy. */
  private final List<Long> movingBytes = new ArrayList<>();
  private boolean isQueueing;

  private ShardPlan(Survey survey) {
    this.survey = survey;
    this.registry = survey.registry();
    // A move that waits for a dead group does not count. Otherwise it could block all others.
    registry.shards().shards().stream().filter(shard -> shard.move().filter(move -> hasLeader(move.from()) && hasLeader(move.to())).isPresent())
        .forEach(shard -> movingBytes.add(survey.shardBytes(shard)));
  }

  static List<PlanStep> of(Survey survey) {
    ShardPlan plan = new ShardPlan(survey);
    Splitter.splits(survey).forEach(plan::split);
    List<Splitter.Merge> merges = Splitter.merges(survey);
    merges.forEach(plan::merge);
    plan.spread(merges.stream().map(Splitter.Merge::right).collect(Collectors.toSet()));
    survey.groups().stream().filter(GroupEntry::leaving).forEach(plan::remove);
    return plan.steps;
  }

  private void split(Splitter.Split split) {
    if (survey.isBalancing() || !group(split.shard().group()).leaving()) { // Otherwise the shard could not leave while the balance is off.
      add(split.shard(), "split, then spread the parts", split.reason(), ifBalancing(new RegistryCommand.SplitShard(split.shard().id(), split.at())));
    }
  }

  private void merge(Splitter.Merge merge) {
    Shard left = merge.left();
    Shard right = merge.right();
    boolean areStill = left.move().isEmpty() && right.move().isEmpty();
    boolean areTogether = left.group().equals(right.group());
    planned.add(right);
    if (areStill && !areTogether) {
      move(right, left.group(), "it will merge with " + left.id(), survey.isBalancing());
    }
    add(left, "merge with " + right.id(), "both are small and calm", areStill && areTogether
        ? ifBalancing(new RegistryCommand.MergeShards(left.id(), right.id())) : new Action.Waiting("they are not in the same group yet"));
  }

  /** A starting group is a target too. Otherwise groups that are added together would pass shards on to each other. */
  private void spread(Set<Shard> mergedAway) {
    Map<String, Long> room = new TreeMap<>();
    survey.groups().stream().filter(group -> group.takesShards() && (hasLeader(group.id()) || willHaveLeader(group)))
        .forEach(group -> room.put(group.id(), survey.roomOf(group)));
    List<Balance.Item<Shard>> items = registry.shards().shards().stream().filter(shard -> !mergedAway.contains(shard)).map(shard -> {
      boolean isFree = shard.move().isEmpty() && !planned.contains(shard);
      boolean mustLeave = isFree && group(shard.group()).leaving();
      boolean mayMove = mustLeave || (isFree && !shard.pinned());
      long bytes = survey.shardBytes(shard);
      return new Balance.Item<>(shard, shard.destination(), survey.operationsPerSecond(shard), mustLeave, to -> mayMove && room.get(to) > bytes);
    }).toList();
    for (Balance.Move<Shard> move : Balance.plan(items, List.copyOf(room.keySet()))) {
      move(move.item().value(), move.to(), move.item().place() + switch (move.cause()) {
        case MUST_LEAVE -> " is being removed";
        case COUNT -> " has more shards";
        case LOAD -> " is busy";
      }, move.item().mustLeave() || survey.isBalancing());
    }
    items.stream().filter(item -> item.mustLeave() && !planned.contains(item.value())).forEach(item -> add(item.value(), "leave " + item.place(),
        item.place() + " is being removed", new Action.Waiting("no group with a leader has room for it")));
  }

  private void move(Shard shard, String to, String reason, boolean isAllowed) {
    add(shard, "move from %s to %s".formatted(shard.group(), to), reason, isAllowed ? start(shard, to) : PlanStep.BALANCE_IS_OFF);
  }

  private Action start(Shard shard, String to) {
    Optional<String> dead = Stream.of(shard.group(), to).filter(groupId -> !hasLeader(groupId)).findFirst();
    if (dead.isPresent()) {
      return new Action.Waiting(dead.get() + " has no leader");
    }
    long roomLeft = survey.roomOf(group(to)) - survey.shardBytes(shard);
    if (roomLeft <= 0) {
      return new Action.Waiting(to + " has no room for it");
    }
    if (survey.loadOf(shard).isEmpty()) {
      return new Action.Queued("its size is not known yet");
    }
    isQueueing |= movingBytes.size() >= MOVES_PER_NODE * survey.reports().size() || movingBytes.stream().mapToLong(Long::longValue).sum() >= roomLeft;
    if (isQueueing) {
      return new Action.Queued("earlier moves come first");
    }
    movingBytes.add(survey.shardBytes(shard));
    return new Action.Execute(new RegistryCommand.MoveShard(shard.id(), to, false));
  }

  private void remove(GroupEntry group) {
    steps.add(new PlanStep(Subject.SHARD, group.id() + ": remove the group", "an operator asked for it", List.of(), registry.shards().uses(group.id())
        ? new Action.Waiting("its shards have not all moved away") : new Action.Execute(new RegistryCommand.RemoveGroup(group.id()))));
  }

  private void add(Shard shard, String change, String reason, Action action) {
    planned.add(shard);
    steps.add(new PlanStep(Subject.SHARD, shard.id() + ": " + change, reason, List.of(), action));
  }

  private Action ifBalancing(RegistryCommand command) {
    return survey.isBalancing() ? new Action.Execute(command) : PlanStep.BALANCE_IS_OFF;
  }

  private boolean willHaveLeader(GroupEntry group) {
    return group.isStarting() && survey.hasMajority(group, group.desired());
  }

  private boolean hasLeader(String groupId) {
    return survey.leaderOf(group(groupId)).isPresent();
  }

  private GroupEntry group(String id) {
    return registry.groups().get(id);
  }
}
