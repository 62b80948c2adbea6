package io.flotilla.etcd.store;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How far the history is compacted. A compaction only raises the floor. The sweep follows later, so that reads in
 * progress can finish. Times are those of the group.
 *
 * @param floor new reads and watchers below this revision fail. As in etcd, it is -1 before the first compaction
 * @param waiting an earlier or the current floor, which the sweep may not reach yet
 * @param sweepBelow the sweep takes the changes below this revision. {@link FloorSweep} takes over from there
 * @param swept the first change that has not been swept. Reads and watchers before this position cannot continue
 * @param holds those of the backups in progress
 */
record Compaction(long floor, Optional<Waiting> waiting, long sweepBelow, Position swept, List<Hold> holds) {
  static final Compaction NONE = new Compaction(-1, Optional.empty(), 0, Position.startOf(0), List.of());

  record Waiting(long floor, long dueMillis, long delayMillis) {}

  /** Keeps a revision readable. */
  record Hold(long id, long revision, long untilMillis) {}

  /** For a store that has no history below the revision. */
  static Compaction at(long revision) {
    return new Compaction(revision, Optional.empty(), revision, Position.startOf(revision), List.of());
  }

  /** A floor that waits keeps its time. Otherwise frequent compactions would put the sweep off forever. */
  Compaction raisedTo(long revision, long timeMillis, long delayMillis) {
    Waiting next = waiting.filter(_ -> delayMillis > 0)
        .map(earlier -> new Waiting(earlier.floor(), earlier.dueMillis(), delayMillis))
        .orElse(new Waiting(revision, timeMillis + delayMillis, delayMillis));
    return new Compaction(revision, Optional.of(next), sweepBelow, swept, holds);
  }

  /** Gives the sweep the floor that has waited long enough, and lets a newer one begin to wait. */
  Compaction advancedTo(long timeMillis) {
    return waiting.filter(due -> due.dueMillis() <= timeMillis).map(due -> {
      Optional<Waiting> next =
          Optional.of(new Waiting(floor, timeMillis + due.delayMillis(), due.delayMillis()))
              .filter(_ -> floor > due.floor());
      return new Compaction(floor, next, due.floor(), swept, holds);
    }).orElse(this);
  }

  /** Ends the wait of the current floor. */
  Compaction hurried() {
    return waiting.isEmpty() ? this : new Compaction(floor, Optional.empty(), floor, swept, holds);
  }

  Compaction withSwept(Position position) {
    return new Compaction(floor, waiting, sweepBelow, position, holds);
  }

  /** A hold that is renewed keeps its revision. */
  Compaction holding(Hold hold) {
    long revision = holds.stream().filter(held -> held.id() == hold.id()).mapToLong(Hold::revision).findAny()
        .orElse(hold.revision());
    Stream<Hold> others = holds.stream().filter(held -> held.id() != hold.id());
    return withHolds(Stream.concat(others, Stream.of(new Hold(hold.id(), revision, hold.untilMillis()))));
  }

  Compaction withoutHoldsEndedAt(long timeMillis) {
    return withHolds(holds.stream().filter(held -> held.untilMillis() > timeMillis));
  }

  private Compaction withHolds(Stream<Hold> next) {
    return new Compaction(floor, waiting, sweepBelow, swept, next.toList());
  }

  /** The sweep may now take the changes below this revision. */
  long sweepLimit() {
    long limit = sweepBelow;
    for (Hold held : holds) {
      limit = Math.min(limit, held.revision() + 1);
    }
    return limit;
  }

  boolean isSweepDue() {
    return swept.revision() < sweepLimit();
  }

  /** Whether all changes below {@code sweepBelow} are swept, and no backup reads an earlier revision. */
  boolean hasReachedFloor() {
    return swept.revision() == sweepBelow && holds.stream().allMatch(held -> held.revision() >= sweepBelow);
  }

  /** When there is work next, or {@code Long.MAX_VALUE}. */
  long dueMillis() {
    long earliestMillis = waiting.isPresent() ? waiting.get().dueMillis() : Long.MAX_VALUE;
    for (Hold held : holds) {
      earliestMillis = Math.min(earliestMillis, held.untilMillis());
    }
    return isSweepDue() ? 0 : earliestMillis;
  }
}
