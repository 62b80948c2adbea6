package io.flotilla.kv.salvage;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.kv.CopyProgress;
import io.flotilla.kv.Ownership;
import io.flotilla.kv.salvage.Source.State;
import io.flotilla.kv.store.ReplayedStore.Holding;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the source of a range in which no group and no shard has a border. The keys come from the group with the latest
 * move among those that have all of them. The numbers of moves and of the registry are one sequence, so they show whether
 * the keys have moved on since.
 */
final class RangePlan {
  /** How a group holds the range. */
  private record Held(Survivor group, Holding holding) {
    long move() {
      return holding.ownership().number();
    }

    boolean isWhole() {
      return switch (holding.ownership().phase()) {
        case ABSENT -> false;
        case SERVING, HANDING_OVER -> true;
        case FROZEN -> !group.deleting().contains(move());
        case TAKING_OVER -> holding.copy().filter(CopyProgress::isComplete).isPresent()
            && !group.deleting().contains(move());
      };
    }

    /** Orders the states of one move by time. A complete copy has the same keys as the frozen range. */
    int stage() {
      return switch (holding.ownership().phase()) {
        case HANDING_OVER -> 0;
        case FROZEN, TAKING_OVER -> 1;
        case SERVING, ABSENT -> 2;
      };
    }

    boolean wasInMove() {
      return move() > group.id().generation();
    }

    long revision() {
      return holding.copy().map(copy -> copy.current().revision()).orElse(group.revision());
    }

    String name() {
      return group.id().name();
    }
  }

  /** The group that owned the range when the registry had this number. */
  private record Owner(long number, String name) {}

  private final Remains remains;
  private final KeyRange range;
  private final List<Held> all;
  private final Optional<Shard> shard;

  private RangePlan(Remains remains, KeyRange range) {
    this.remains = remains;
    this.range = range;
    all = remains.groups().values().stream().map(group -> new Held(group, group.holdingOf(range.start()))).toList();
    shard = remains.registry().map(registry -> registry.shards().shardOf(range.start().getBytes(StandardCharsets.UTF_8)));
  }

  /** The sources of all keys, in order. */
  static List<Source> sourcesOf(Remains remains) {
    NavigableSet<String> starts = new TreeSet<>(KeyRange.ORDER);
    starts.add("");
    remains.groups().values().forEach(group -> starts.addAll(group.holdings().keySet()));
    remains.registry().ifPresent(registry -> registry.shards().shards().forEach(shard -> starts.add(shard.start())));
    List<Source> sources = new ArrayList<>();
    for (String start : starts) {
      String end = Objects.requireNonNullElse(starts.higher(start), "");
      Source next = new RangePlan(remains, new KeyRange(start, end)).source();
      boolean continues = !sources.isEmpty() && sources.getLast().withRange(next.range()).equals(next);
      sources.add(continues ? next.withRange(new KeyRange(sources.removeLast().range().start(), end)) : next);
    }
    return sources;
  }

  private Source source() {
    return latest(Held::isWhole).map(this::whole)
        .or(() -> latest(held -> held.holding.keys() > 0).map(held -> sourceOf(held, State.PARTIAL, latestOwner(0))))
        .orElseGet(() -> new Source(range, State.MISSING, Optional.empty(), 0, latestOwner(0)));
  }

  /** Of a frozen range and its complete copy, at most one is being deleted. So the one with more keys is whole. */
  private Optional<Held> latest(Predicate<Held> isWanted) {
    return all.stream().filter(isWanted).max(Comparator.comparingLong(Held::move).thenComparingInt(Held::stage)
        .thenComparingLong(held -> held.holding.keys()).thenComparing(this::isRegistered));
  }

  private boolean isRegistered(Held held) {
    return shard.filter(known -> known.group().equals(held.name())).isPresent();
  }

  private Source whole(Held held) {
    Optional<String> owner = latestOwner(held.move());
    if (remains.isRemoved(held.group.id()) || owner.filter(name -> !name.equals(held.name())).isPresent()) {
      return sourceOf(held, State.OUTDATED, owner);
    }
    if (held.group.isClosed()) {
      return sourceOf(held, State.PARTIAL, Optional.empty());
    }
    Ownership ownership = held.holding.ownership();
    if (!ownership.isServed() && !remains.hasMajority(ownership.other())) {
      return sourceOf(held, State.IN_MOVE, Optional.of(ownership.other()));
    }
    return sourceOf(held, held.group.election().hasMajority() ? State.CURRENT : State.MINORITY, Optional.empty());
  }

  /** The latest owner that the registry, or a group without the keys, has known since this move. */
  private Optional<String> latestOwner(long move) {
    Stream<Owner> ofGroups = all.stream().filter(held -> !held.isWhole() && held.wasInMove() && held.move() > move)
        .map(held -> new Owner(held.move(), held.holding.ownership().other()));
    return Stream.concat(ofGroups, registeredOwner(move).stream()).max(Comparator.comparingLong(Owner::number))
        .map(Owner::name);
  }

  /** Empty if the registry does not know how this move has ended. */
  private Optional<Owner> registeredOwner(long move) {
    boolean isUndecided = shard.flatMap(Shard::move)
        .filter(running -> running.number() == move && running.stage() == Shard.Stage.COPYING).isPresent();
    return remains.registry().filter(registry -> registry.number() >= move && !isUndecided)
        .map(registry -> new Owner(registry.number(), shard.orElseThrow().group()));
  }

  private Source sourceOf(Held held, State state, Optional<String> other) {
    return new Source(range, state, Optional.of(held.group.id()), held.revision(), other);
  }
}
