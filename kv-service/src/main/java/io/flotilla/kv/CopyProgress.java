package io.flotilla.kv;

import java.util.Optional;

/**
 * How far a copy of a range is. The first pass copies everything. Each later pass copies what has changed since the one before began. So the
 * passes become shorter, until the former group can stop serving the range for the last one.
 *
 * @param pages the number of copied pages
 * @param pass the current pass, from 0
 * @param next the first item of the next page; empty between two passes
 * @param previous when the pass before began
 * @param current when this pass began
 * @param copiedBytes the size of all copied pages
 * @param passBytes the size of the pages of this pass. Between two passes, of the one that has ended
 */
public record CopyProgress(long pages, int pass, Optional<Position> next, Moment previous, Moment current, long copiedBytes, long passBytes) {
  /** The beginning of a copy. */
  public static final CopyProgress NOTHING = new CopyProgress(0, 0, Optional.empty(), new Moment(0, 0, false), new Moment(0, 0, false), 0, 0);

  private static final long SMALL_PASS_BYTES = 256 * 1024;
  private static final int MAX_PASSES = 8;

  /** A revision and a time of the former group. If it no longer serves the range, the time is that at which it stopped. */
  public record Moment(long revision, long timeMillis, boolean isFrozen) {}

  /** A place in a pass. A pass copies records, leases, changes and sessions, in this order. */
  public sealed interface Position {
    record AtRecord(Key key) implements Position {}

    record AtLease(LeaseId lease) implements Position {}

    /** {@code index} counts the changes of the revision from 0. */
    record AtChange(long revision, int index) implements Position {}

    record AtReply(SessionStamp stamp) implements Position {}
  }

  /**
   * Whether the former group should now stop serving the range. After many passes it stops even if much is left. Otherwise the move would never
   * end if clients write faster than the copy proceeds.
   */
  public boolean isNearlyComplete() {
    return pass > 0 && next.isEmpty() && (passBytes <= SMALL_PASS_BYTES || pass >= MAX_PASSES);
  }

  /** Whether a pass has ended that began after the former group had stopped. Only then may the new group serve the range. */
  public boolean isComplete() {
    return previous.isFrozen;
  }

  /** Begins a pass, unless one is in progress. */
  public CopyProgress beginPass(Moment now) {
    return next.isPresent() ? this : new CopyProgress(pages, pass, next, previous, now, copiedBytes, 0);
  }

  /** The progress after one more page. If nothing follows, the pass ends. */
  public CopyProgress withPage(Optional<Position> following, long bytes) {
    boolean ends = following.isEmpty();
    return new CopyProgress(pages + 1, ends ? pass + 1 : pass, following, ends ? current : previous, current, copiedBytes + bytes, passBytes + bytes);
  }
}
