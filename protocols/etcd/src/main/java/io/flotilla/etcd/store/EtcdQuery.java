package io.flotilla.etcd.store;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.List;
import java.util.Optional;

/**
 * The queries of the group. A query that names a position finds the same at every replica, but its pages may end at
 * different places. It waits at a replica that has not reached the position.
 */
public sealed interface EtcdQuery {
  RecordCodec<EtcdQuery> CODEC = RecordCodec.of(EtcdQuery.class);

  record GetState() implements EtcdQuery {}

  record GetMembers() implements EtcdQuery {}

  @Since(6)
  record GetMeters() implements EtcdQuery {}

  /** Decides the conditions of a transaction that changes nothing. */
  record Evaluate(Transaction transaction, Bounds bounds) implements EtcdQuery {}

  /** Asks for the changes of some keys, from a position up to a revision. It waits until there is a change of any key. */
  record ReadChanges(KeySpan keys, Position from, long lastRevision, Wanted wanted) implements EtcdQuery {}

  /** Which changes, and what of them. */
  record Wanted(boolean puts, boolean deletions, boolean values, boolean previous) {
    public static final Wanted KEYS = new Wanted(true, true, false, false);
  }

  /** Asks for leases with higher ids, as unsigned numbers. The list is empty after the last one. */
  record ListLeases(long after) implements EtcdQuery {}

  /** Asks for a lease's keys from this one on. The list is empty after the last one. */
  record ListLeaseKeys(long lease, byte[] from) implements EtcdQuery {}

  /**
   * Asks for a page in the encoding of a response, so that the gateway need not decode its entries.
   *
   * @param field the number of the response's field for the entries
   * @param onlyMeasures whether only the size is wanted. Then no value is read
   */
  @Since(5)
  record EncodedScan(Scan scan, int field, boolean onlyMeasures) implements EtcdQuery {
    /** The scan whose page {@link #replyOf} needs. */
    Scan plain() {
      return onlyMeasures ? scan.withValues(false) : scan;
    }

    /** A refusal stays as it is. */
    EtcdReply replyOf(EtcdReply toPlain) {
      if (!(toPlain instanceof EtcdReply.Scanned page)) {
        return toPlain;
      }
      List<Entry> entries = page.entries();
      Optional<byte[]> lastKey = entries.isEmpty() ? Optional.empty() : Optional.of(entries.getLast().key());
      return new EtcdReply.Encoded(page.revision(), page.at(), page.keys(), page.matching(), page.next(), entries.size(), lastKey,
          KeyValues.sizeOf(field, entries, scan.withValues()), KeyValues.encode(field, onlyMeasures ? List.of() : entries));
    }
  }

  /** At which point of the history a scan reads. */
  sealed interface Moment {}

  /** For the first page. It fails below the floor. 0 stands for the latest revision. */
  record AtRevision(long revision) implements Moment {}

  /** For all other pages. It fails only once the sweep has passed the position. */
  record AtPosition(Position position) implements Moment {}

  /** Bounds that include their revision. 0 stands for none. */
  record Filter(long minMod, long maxMod, long minCreate, long maxCreate) {
    public static final Filter NONE = new Filter(0, 0, 0, 0);

    boolean admits(Entry entry) {
      return isWithin(entry.modRevision(), minMod, maxMod)
          && isWithin(entry.version().createRevision(), minCreate, maxCreate);
    }

    private static boolean isWithin(long revision, long min, long max) {
      return revision >= min && (max == 0 || revision <= max);
    }
  }

  /**
   * Asks for a page of keys.
   *
   * @param limit the most entries to return
   * @param countsAll whether to go on counting keys after the limit
   */
  record Scan(KeySpan keys, Moment moment, Filter filter, long limit, boolean withValues, boolean countsAll)
      implements EtcdQuery {
    /** Asks for all keys of the span, with their values. */
    public static Scan of(KeySpan keys, Moment moment) {
      return new Scan(keys, moment, Filter.NONE, Long.MAX_VALUE, true, false);
    }

    /** The same question for other keys, at the position of the first page. */
    public Scan continuedIn(KeySpan rest, Position at) {
      return new Scan(rest, new AtPosition(at), filter, limit, withValues, countsAll);
    }

    public Scan withFilter(Filter other) {
      return new Scan(keys, moment, other, limit, withValues, countsAll);
    }

    public Scan withLimit(long entries) {
      return new Scan(keys, moment, filter, entries, withValues, countsAll);
    }

    public Scan withValues(boolean areWanted) {
      return new Scan(keys, moment, filter, limit, areWanted, countsAll);
    }

    public Scan countingAll(boolean counts) {
      return new Scan(keys, moment, filter, limit, withValues, counts);
    }
  }
}
