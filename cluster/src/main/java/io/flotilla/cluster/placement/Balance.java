package io.flotilla.cluster.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Spreads items evenly over places with the fewest moves: shards over groups, or leaders over nodes. Each item moves at most once. */
final class Balance<T> {
  /** From this many operations per second on, a shard, a group or a node counts as busy. */
  static final long BUSY = 10_000;
  /** A move because of load must reduce the higher load of the two places to this share. With a smaller gain, noise would keep items moving. */
  private static final double WORTHWHILE = 0.75;
  /** Loads that differ by less count as equal. Otherwise noise would change the plan from one moment to the next. */
  private static final long NOISE = 1_000;

  /** Something that is in a place. {@code load} is in operations per second. */
  record Item<T>(T value, String place, long load, boolean mustLeave, Predicate<String> mayMoveTo) {}

  record Move<T>(Item<T> item, String to, Cause cause) {}

  enum Cause {
    MUST_LEAVE, COUNT, LOAD
  }

  private final List<String> targets;
  private final Map<String, List<Item<T>>> unmoved = new TreeMap<>();
  private final Map<String, Integer> counts = new HashMap<>();
  private final Map<String, Long> loads = new HashMap<>();
  private final List<Move<T>> moves = new ArrayList<>();

  private Balance(List<Item<T>> items, List<String> targets) {
    this.targets = targets;
    for (Item<T> item : items) {
      unmoved.computeIfAbsent(item.place(), _ -> new ArrayList<>()).add(item);
      add(item.place(), item, 1);
    }
  }

  /** The moves in their order. An item that must leave has no move if it may move to none of the targets. */
  static <T> List<Move<T>> plan(List<Item<T>> items, List<String> targets) {
    Balance<T> balance = new Balance<>(items, targets);
    items.stream().filter(Item::mustLeave).forEach(item -> balance.emptiestFirst().stream().filter(item.mayMoveTo()).findFirst()
        .ifPresent(to -> balance.move(new Move<>(item, to, Cause.MUST_LEAVE))));
    for (Optional<Move<T>> next = balance.next(); next.isPresent(); next = balance.next()) {
      balance.move(next.get());
    }
    return balance.moves;
  }

  private Optional<Move<T>> next() {
    return byCount().or(this::byLoad);
  }

  /** A move from the fullest place to the emptiest, if that has at least two items fewer. */
  private Optional<Move<T>> byCount() {
    List<String> emptiest = emptiestFirst();
    for (String from : unmoved.keySet().stream().sorted(Comparator.comparingInt(this::count).reversed()).toList()) {
      Optional<Move<T>> move = emptiest.stream().takeWhile(to -> count(to) + 2 <= count(from))
          .flatMap(to -> possible(from, to, Cause.COUNT).min(Comparator.comparingLong(one -> higherLoadAfter(one) / NOISE)).stream()).findFirst();
      if (move.isPresent()) {
        return move;
      }
    }
    return Optional.empty();
  }

  /** The target must have fewer items. Otherwise {@link #byCount} would move an item back. */
  private Optional<Move<T>> byLoad() {
    return unmoved.keySet().stream().filter(from -> load(from) >= BUSY)
        .flatMap(from -> targets.stream().filter(to -> count(to) < count(from)).flatMap(to -> possible(from, to, Cause.LOAD)))
        .filter(move -> higherLoadAfter(move) <= WORTHWHILE * load(move.item().place()))
        .max(Comparator.comparingLong(move -> load(move.item().place()) - higherLoadAfter(move)));
  }

  private Stream<Move<T>> possible(String from, String to, Cause cause) {
    return unmoved.get(from).stream().filter(item -> item.mayMoveTo().test(to)).map(item -> new Move<>(item, to, cause));
  }

  private List<String> emptiestFirst() {
    return targets.stream().sorted(Comparator.comparingInt(this::count).thenComparingLong(place -> load(place) / NOISE)).toList();
  }

  private long higherLoadAfter(Move<T> move) {
    return Math.max(load(move.item().place()) - move.item().load(), load(move.to()) + move.item().load());
  }

  private void move(Move<T> move) {
    moves.add(move);
    unmoved.get(move.item().place()).remove(move.item());
    add(move.item().place(), move.item(), -1);
    add(move.to(), move.item(), 1);
  }

  private void add(String place, Item<T> item, int times) {
    counts.merge(place, times, Integer::sum);
    loads.merge(place, times * item.load(), Long::sum);
  }

  private int count(String place) {
    return counts.getOrDefault(place, 0);
  }

  private long load(String place) {
    return loads.getOrDefault(place, 0L);
  }
}
