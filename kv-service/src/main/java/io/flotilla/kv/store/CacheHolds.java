package io.flotilla.kv.store;

import io.flotilla.codec.Since;
import io.flotilla.kv.CacheHold;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The holds of near-caches on this group's keys. Each is a read lease: a read lock with a deadline. A write that meets it marks it as
 * wanted, and waits until the cache releases it or the deadline passes.
 *
 * <p>A hold does not wait for transactions that have already voted. Their keys are locked until they end, so the cache
 * cannot read the former values.
 */
final class CacheHolds {
  /** What a snapshot contains about a hold. */
  @Since(2)
  record Saved(CacheHold hold, long untilMillis, boolean isWanted) {}

  private record Standing(Footprint footprint, long untilMillis, boolean isWanted) {
    Standing asWanted() {
      return new Standing(footprint, untilMillis, true);
    }
  }

  private final Revisions revisions;
  private final Ranges ranges;
  /** In the order in which they end. */
  private final LinkedHashMap<CacheHold, Standing> standing = new LinkedHashMap<>();

  CacheHolds(Revisions revisions, Ranges ranges) {
    this.revisions = revisions;
    this.ranges = ranges;
  }

  /** Waiting writers go first. Otherwise caches that renew or replace their holds could block a write forever. */
  CacheHold.Reply take(CacheHold hold, Predicate<Footprint> hasWaitingWriter) {
    Standing known = standing.get(hold);
    if (known != null && known.isWanted) {
      return new CacheHold.Wanted();
    }
    if (known == null && hasWaitingWriter.test(footprintOf(hold))) {
      return new CacheHold.Wanted();
    }
    if (known == null && standing.size() >= CacheHold.MAX_PER_GROUP) {
      return new CacheHold.TooMany();
    }
    restore(new Saved(hold, revisions.timeMillis() + CacheHold.TTL.toMillis(), false));
    return new CacheHold.Taken(ranges.served(hold.range()));
  }

  private static Footprint footprintOf(CacheHold hold) {
    return new Footprint(List.of(), List.of(Spans.of(hold.range())));
  }

  void release(CacheHold hold) {
    standing.remove(hold);
  }

  boolean isEmpty() {
    return standing.isEmpty();
  }

  /** Whether the group has the hold, and nothing waits for it. */
  boolean isUndisturbed(CacheHold hold) {
    Standing known = standing.get(hold);
    return known != null && !known.isWanted;
  }

  /** Whether a request with this footprint must wait. */
  boolean block(Footprint footprint) {
    return !standing.isEmpty() && !footprint.written().isEmpty()
        && standing.values().stream().anyMatch(held -> footprint.conflictsWith(held.footprint));
  }

  /** Marks the holds that block the footprint. Only a command may write, so a query changes nothing here. */
  void want(Footprint footprint) {
    if (block(footprint)) {
      standing.replaceAll((_, held) -> footprint.conflictsWith(held.footprint) ? held.asWanted() : held);
    }
  }

  void expire() {
    while (dueMillis() < revisions.timeMillis()) {
      standing.pollFirstEntry();
    }
  }

  /** {@link Long#MAX_VALUE} if there is no hold. */
  long dueMillis() {
    return standing.isEmpty() ? Long.MAX_VALUE : standing.firstEntry().getValue().untilMillis;
  }

  List<Saved> view() {
    return standing.entrySet().stream().map(CacheHolds::saved).toList();
  }

  private static Saved saved(Map.Entry<CacheHold, Standing> held) {
    return new Saved(held.getKey(), held.getValue().untilMillis, held.getValue().isWanted);
  }

  void restore(Saved saved) {
    standing.putLast(saved.hold, new Standing(footprintOf(saved.hold), saved.untilMillis, saved.isWanted));
  }
}
