package io.flotilla.kv.backup;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.BackupState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** What each group has replied, by its id. */
record States(SortedMap<String, BackupState> byGroup) {
  /** A range and the group that serves it. */
  record Served(String group, KeyRange range) {}

  SortedSet<String> groups() {
    return new TreeSet<>(byGroup.keySet());
  }

  /** The groups whose state has this property. */
  States where(Predicate<BackupState> property) {
    SortedMap<String, BackupState> some = new TreeMap<>(byGroup);
    some.values().removeIf(property.negate());
    return new States(some);
  }

  Optional<String> first(Predicate<BackupState> property) {
    return where(property).byGroup.keySet().stream().findFirst();
  }

  boolean any(Predicate<BackupState> property) {
    return byGroup.values().stream().anyMatch(property);
  }

  /** The group must have one. */
  BackupState.Hold holdOf(String group) {
    return byGroup.get(group).hold().orElseThrow();
  }

  long keys() {
    return byGroup.values().stream().mapToLong(state -> state.contents().keys()).sum();
  }

  long highestRevision() {
    return byGroup.values().stream().mapToLong(BackupState::revision).max().orElse(0);
  }

  /** If two restores have closed groups, this is the earlier one, because it must give way. */
  Optional<BackupState.Restore> closingRestore() {
    return where(BackupState::isClosed).byGroup.values().stream().flatMap(state -> state.restore().stream())
        .min(Comparator.comparingLong(BackupState.Restore::revision));
  }

  boolean isOpening(long restore) {
    return any(state -> state.isIn(BackupState.Phase.OPENED, restore));
  }

  boolean hasGivenUp(long restore) {
    return !isOpening(restore) && any(state -> state.hasSeen(restore) && !state.isClosedFor(restore));
  }

  /** In the order of the keys. */
  List<Served> ranges() {
    return byGroup.entrySet().stream()
        .flatMap(group -> group.getValue().served().stream().map(range -> new Served(group.getKey(), range)))
        .sorted(Comparator.comparing(served -> served.range().start(), KeyRange.ORDER)).toList();
  }

  /** Whether exactly one of the groups serves each key. */
  boolean coverAllKeys() {
    return KeyRange.united(ranges().stream().map(Served::range).toList()).equals(List.of(KeyRange.ALL));
  }
}
