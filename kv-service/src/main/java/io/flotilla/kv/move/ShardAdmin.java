package io.flotilla.kv.move;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.admin.RegistryChanges;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.planner.PlannerClient;
import io.flotilla.cluster.registry.EndedMove;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.Shard.Move;
import io.flotilla.cluster.sharding.ShardLoad;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.GroupLoad;
import io.flotilla.kv.KeySizes;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.MoveQuery;
import io.flotilla.kv.MoveState;
import io.flotilla.kv.RangeSize;
import io.flotilla.raft.actor.RaftClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Shows and changes the shards of the key-value store, from any node. Thread-safe. */
public final class ShardAdmin implements KeySizes {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Duration STATE_LIMIT = Duration.ofSeconds(1);

  private final GroupClient groups;
  private final RegistryChanges changes;
  private final PlannerClient planner;
  private final RangeClient ranges;

  public ShardAdmin(GroupClient groups, PlannerClient planner, RaftClock clock) {
    this(groups, planner, new RegistryChanges(groups, clock));
  }

  private ShardAdmin(GroupClient groups, PlannerClient planner, RegistryChanges changes) {
    this.groups = groups;
    this.changes = changes;
    this.planner = planner;
    this.ranges = new RangeClient(groups);
  }

  /** See {@link RegistryChanges#asOf}. */
  public ShardAdmin asOf(OptionalLong number) {
    return new ShardAdmin(groups, planner, changes.asOf(number));
  }

  /**
   * A move in progress.
   *
   * @param from how the former group holds the keys; empty if it does not reply
   * @param to the same for the new group
   * @param size what the shard contains; empty if its group does not reply
   */
  public record MoveView(String shard, Move move, Optional<MoveState> from, Optional<MoveState> to, Optional<RangeSize> size) {}

  /** The registry with the latest map. Empty if it cannot be read. */
  public CompletionStage<Optional<Registry>> registry() {
    return changes.read();
  }

  /** What the shard contains. Empty if its group does not reply. */
  public CompletionStage<Optional<RangeSize>> sizeOf(ShardMap map, Shard shard) {
    return ranges.ask(shard.group(), new MoveQuery.Measure(map.rangeOf(shard)), RangeSize.CODEC, STATE_LIMIT);
  }

  @Override
  public CompletionStage<List<Part>> measure(KeyRange range) {
    return changes.read().thenCompose(read -> {
      ShardMap map = read.orElseThrow(() -> new CompletionException(new IOException("the registry cannot be read"))).shards();
      return Asks.gather(map.shards().stream().flatMap(shard -> map.rangeOf(shard).intersect(range)
          .map(part -> ranges.ask(shard.group(), new MoveQuery.Measure(part), RangeSize.CODEC, LIMIT).thenApply(size -> new Part(part,
              size.orElseThrow(() -> new CompletionException(new IOException("group %s does not reply".formatted(shard.group())))))))
          .stream()));
    });
  }

  /** How far the moves in progress are. */
  public CompletionStage<List<MoveView>> moves(ShardMap map) {
    return Asks.gather(map.shards().stream().flatMap(shard -> shard.move().map(move -> view(map, shard, move)).stream()));
  }

  private CompletionStage<MoveView> view(ShardMap map, Shard shard, Move move) {
    MoveQuery state = new MoveQuery.GetState(map.rangeOf(shard));
    return Asks.gather(Stream.of(move.from(), move.to()).map(group -> ranges.ask(group, state, MoveState.CODEC, STATE_LIMIT)))
        .thenCombine(sizeOf(map, shard), (states, size) -> new MoveView(shard.id(), move, states.getFirst(), states.getLast(), size));
  }

  /** Moves a shard to another group, and pins it there. Refuses at once if that group has no room. Completes when the move has ended. */
  public CompletionStage<AdminReply> move(String shardId, String group) {
    return withShard(shardId, (read, shard) -> loadOf(read.shards(), shard).thenCompose(load -> RegistryChanges.with(planner.overview(), overview -> {
      GroupEntry target = overview.survey().registry().groups().get(group);
      long bytes = load.map(ShardLoad::sizeBytes).orElse(0L);
      if (target != null && !shard.destination().equals(group) && overview.survey().roomOf(target) <= bytes) {
        return new AdminReply.Conflict("%s has no room for shard %s: the shard takes %d bytes, and a node of the group has only %d free"
            .formatted(group, shardId, bytes, overview.survey().roomOf(target))).now();
      }
      return changes.execute(new RegistryCommand.MoveShard(shardId, group, true), RegistryChanges.WAIT, registry -> moved(registry, shard, group));
    })));
  }

  /** Finds the shard by its first key, because it may have been merged since its move. */
  private static AdminReply moved(Registry registry, Shard before, String group) {
    Shard shard = registry.shards().shardOf(before.start().getBytes(StandardCharsets.UTF_8));
    Optional<Move> move = shard.move().filter(running -> running.to().equals(group));
    if (move.isPresent() && move.get().stage() != Shard.Stage.CANCELLED) {
      return new AdminReply.InProgress("shard %s is still moving to %s".formatted(shard.id(), group), "moves/" + move.get().number());
    }
    return shard.group().equals(group) ? new AdminReply.Done() : new AdminReply.Conflict("the move of shard %s to %s was cancelled: %s"
        .formatted(before.id(), group, move.map(Move::problem).orElseGet(() -> problemOf(registry, before.id()))));
  }

  private static String problemOf(Registry registry, String shardId) {
    return registry.history().endedMoves().reversed().values().stream().filter(move -> move.shard().equals(shardId)).findFirst()
        .map(EndedMove::problem).orElse("the reason is no longer known");
  }

  /** Lets the planner choose the shard's group again. */
  public CompletionStage<AdminReply> unpin(String shardId) {
    return changes.execute(new RegistryCommand.UnpinShard(shardId));
  }

  /** Divides a shard at a key, or in the middle if there is none. */
  public CompletionStage<AdminReply> split(String shardId, Optional<String> at) {
    if (at.isPresent()) {
      return changes.execute(new RegistryCommand.SplitShard(shardId, at.get()));
    }
    return withShard(shardId, (read, shard) -> loadOf(read.shards(), shard).thenCompose(load -> {
      if (wasSplit(read, shard)) {
        return new AdminReply.Done().now();
      }
      if (load.isEmpty()) {
        return new AdminReply.Unavailable("%s, the group of shard %s, does not reply".formatted(shard.group(), shardId)).now();
      }
      return load.get().middle().isPresent() ? split(shardId, load.get().middle())
          : new AdminReply.Conflict("shard %s has no middle: it has fewer than two keys, or all have the same {tag}".formatted(shardId)).now();
    }));
  }

  /** Whether the shard was divided after the operator has seen it. A repeated request would choose another middle. */
  private boolean wasSplit(Registry registry, Shard shard) {
    ShardMap seen = changes.seenShards(registry);
    return seen.find(shard.id()).isPresent() && registry.shards().next(shard).filter(next -> seen.find(next.id()).isEmpty()).isPresent();
  }

  /**
   * Unites a shard with the next one.
   *
   * @param nextId the shard that the caller takes for the next one. Empty: whichever it is
   */
  public CompletionStage<AdminReply> merge(String shardId, Optional<String> nextId) {
    return withShard(shardId, (read, _) -> {
      ShardMap map = changes.seenShards(read); // Otherwise a repeated request would merge a further shard.
      return map.find(shardId).isEmpty() ? noShard(shardId) : nextId.or(() -> map.find(shardId).flatMap(map::next).map(Shard::id))
          .map(next -> map.find(next).isPresent() ? changes.execute(new RegistryCommand.MergeShards(shardId, next)) : noShard(next))
          .orElseGet(new AdminReply.Conflict("shard %s is the last one, so there is no next shard".formatted(shardId))::now);
    });
  }

  /** Cancels a move, unless it is already committed. */
  public CompletionStage<AdminReply> cancel(long moveNumber) {
    return changes.execute(new RegistryCommand.CancelMove(moveNumber, "an operator cancelled it"));
  }

  /**
   * A revision that no group has used before this time, because no group makes a million changes in a second. Adding a fixed number would repeat
   * revisions if the same backup is restored twice.
   */
  public static long unusedRevision(Instant now) {
    return ChronoUnit.MICROS.between(Instant.EPOCH, now);
  }

  /** Lets all groups of the store continue at this revision. After a backup was restored, tokens, ETags and ids of watches would otherwise repeat. */
  public CompletionStage<AdminReply> raiseRevisions(long revision) {
    byte[] command = KvCommand.CODEC.encode(new KvCommand.RaiseRevision(revision));
    return RegistryChanges.with(changes.read(), registry -> Asks.gather(registry.groups().keySet().stream().filter(GroupKinds::isKv)
        .map(id -> groups.send(new GroupRequest(id, GroupRequest.Kind.RECLAIMING_COMMAND, command, LIMIT, true))
            .thenApply(reply -> Optional.of(id).filter(_ -> !(reply instanceof GroupReply.Answered)))))
        .thenApply(silent -> silent.stream().flatMap(Optional::stream).findFirst()
            .<AdminReply>map(id -> new AdminReply.OutcomeUnknown("group %s does not reply; try again when it has a leader".formatted(id)))
            .orElseGet(AdminReply.Done::new)));
  }

  private CompletionStage<Optional<ShardLoad>> loadOf(ShardMap map, Shard shard) {
    return ranges.ask(shard.group(), new MoveQuery.MeasureShards(List.of(map.rangeOf(shard))), GroupLoad.CODEC, STATE_LIMIT)
        .thenApply(load -> load.map(known -> known.shards().getFirst()));
  }

  private CompletionStage<AdminReply> withShard(String shardId, BiFunction<Registry, Shard, CompletionStage<AdminReply>> action) {
    return RegistryChanges.with(changes.read(), registry -> registry.shards().find(shardId).map(shard -> action.apply(registry, shard))
        .orElseGet(() -> noShard(shardId)));
  }

  private static CompletionStage<AdminReply> noShard(String shardId) {
    return new AdminReply.NotFound("shard %s does not exist".formatted(shardId)).now();
  }
}
