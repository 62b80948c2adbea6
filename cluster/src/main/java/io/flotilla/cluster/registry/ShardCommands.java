package io.flotilla.cluster.registry;

import io.flotilla.cluster.registry.RegistryCommand.ShardCommand;
import io.flotilla.cluster.registry.RegistryReply.Reason;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.Shard.Stage;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.raft.machine.RecordStateMachine.Outcome;
import java.util.Optional;
import java.util.function.Function;

/** Applies the commands about shards to a registry. */
final class ShardCommands {
  private ShardCommands() {}

  static Outcome<Registry, RegistryReply> apply(Registry registry, ShardCommand command) {
    return switch (command) {
      case RegistryCommand.MoveShard(var id, var group, var pins) -> with(registry, id, shard -> onMove(registry, shard, group, pins));
      case RegistryCommand.UnpinShard(var id) -> with(registry, id, shard -> registry.withShards(registry.shards().withPin(shard, false)));
      case RegistryCommand.SplitShard(var id, var at) -> with(registry, id, shard -> onSplit(registry, shard, at));
      case RegistryCommand.MergeShards(var id, var nextId) -> with(registry, id, shard -> onMerge(registry, shard, nextId));
      case RegistryCommand.ShardHandedOver(var number) -> onDecided(registry, number, Stage.HANDED_OVER, "");
      case RegistryCommand.CancelMove(var number, var problem) -> onDecided(registry, number, Stage.CANCELLED, problem);
      case RegistryCommand.MoveEnded ended -> registry.shards().moving(ended.moveNumber())
          .map(shard -> onEnded(registry, shard, ended)).orElseGet(registry::unchanged);
    };
  }

  private static Outcome<Registry, RegistryReply> with(Registry registry, String id, Function<Shard, Outcome<Registry, RegistryReply>> change) {
    Optional<Shard> shard = registry.shards().find(id);
    return shard.isPresent() ? change.apply(shard.get()) : registry.refused(Reason.NOT_FOUND, "shard %s does not exist", id);
  }

  private static Outcome<Registry, RegistryReply> onMove(Registry registry, Shard shard, String group, boolean pins) {
    if (!registry.groups().containsKey(group)) {
      return registry.noGroup(group);
    }
    if (!GroupKinds.isKv(group)) {
      String content = group.equals(Registry.META) ? "the registry" : "the data of a service";
      return registry.refused(Reason.INVALID, "%s holds %s and cannot serve shards", group, content);
    }
    if (shard.move().isPresent()) {
      return shard.move().get().stage() != Stage.CANCELLED && shard.move().get().to().equals(group)
          ? registry.withShards(registry.shards().withPin(shard, pins)) : moving(registry, shard);
    }
    if (registry.groups().get(group).leaving()) {
      return registry.refused(Reason.CONFLICT, "%s is being removed, so it takes no shards", group);
    }
    ShardMap map = registry.shards();
    return registry.withShards(shard.group().equals(group) ? map.withPin(shard, pins) : map.withMove(shard, group, registry.number() + 1, pins));
  }

  private static Outcome<Registry, RegistryReply> onEnded(Registry registry, Shard shard, RegistryCommand.MoveEnded report) {
    Shard.Move move = shard.move().orElseThrow();
    EndedMove ended = new EndedMove(shard.id(), move.from(), move.to(), move.stage() == Stage.HANDED_OVER, move.problem(), report.copiedBytes(),
        report.stall());
    return registry.withShards(registry.shards().withoutMove(shard), registry.history().withEnded(move.number(), ended));
  }

  private static Outcome<Registry, RegistryReply> moving(Registry registry, Shard shard) {
    Shard.Move move = shard.move().orElseThrow();
    return registry.refused(Reason.CONFLICT, "shard %s is moving from %s to %s (move %d)", shard.id(), move.from(), move.to(), move.number());
  }

  private static Outcome<Registry, RegistryReply> onSplit(Registry registry, Shard shard, String at) {
    if (registry.shards().next(shard).filter(next -> next.start().equals(at)).isPresent()) {
      return registry.unchanged(); // a retry: the shard was already split there
    }
    if (!registry.shards().isInside(shard, at)) {
      return registry.refused(Reason.INVALID, "'%s' is not inside shard %s, which has the keys %s", at, shard.id(), registry.shards().rangeOf(shard));
    }
    if (!ShardMap.mayStartAt(at)) {
      return registry.refused(Reason.INVALID, "'%s' would divide keys with the same {tag}; split at the end of the tag instead", at);
    }
    if (shard.move().isPresent()) {
      return moving(registry, shard);
    }
    return registry.shards().isFull()
        ? registry.refused(Reason.CONFLICT, "the map is full with its %d shards; merge some of them first", registry.shards().shards().size())
        : registry.withShards(registry.shards().withSplit(shard, at, "s" + (registry.number() + 2))); // s1 is the first shard
  }

  private static Outcome<Registry, RegistryReply> onMerge(Registry registry, Shard shard, String nextId) {
    Optional<Shard> next = registry.shards().next(shard).filter(other -> other.id().equals(nextId));
    if (next.isEmpty()) {
      return registry.shards().find(nextId).isEmpty() ? registry.unchanged() // a retry: the shards were already merged
          : registry.refused(Reason.CONFLICT, "shard %s does not directly follow shard %s; only neighbours can be merged", nextId, shard.id());
    }
    if (shard.move().isPresent() || next.get().move().isPresent()) {
      return moving(registry, shard.move().isPresent() ? shard : next.get());
    }
    if (!shard.group().equals(next.get().group())) {
      return registry.refused(Reason.CONFLICT, "shard %s is in %s, and the next shard, %s, is in %s; move one of them first", shard.id(),
          shard.group(), next.get().id(), next.get().group());
    }
    return registry.withShards(registry.shards().withMerged(shard));
  }

  /** Only the first decision about a move counts. */
  private static Outcome<Registry, RegistryReply> onDecided(Registry registry, long number, Stage stage, String problem) {
    Optional<Shard> shard = registry.shards().moving(number);
    EndedMove ended = registry.history().endedMoves().get(number);
    if (shard.isEmpty() && ended == null) {
      return registry.refused(Reason.NOT_FOUND, "move %d does not exist", number);
    }
    Stage current = shard.flatMap(Shard::move).map(Shard.Move::stage).orElseGet(() -> ended.committed() ? Stage.HANDED_OVER : Stage.CANCELLED);
    if (current == Stage.COPYING) {
      return registry.withShards(registry.shards().withStage(shard.get(), stage, problem));
    }
    return current == stage ? registry.unchanged()
        : registry.refused(Reason.CONFLICT, "move %d is already %s", number, current == Stage.CANCELLED ? "cancelled" : "committed");
  }
}
