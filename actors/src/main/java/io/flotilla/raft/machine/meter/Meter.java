package io.flotilla.raft.machine.meter;

import io.flotilla.codec.Since;
import io.flotilla.raft.machine.layers.Span;
import java.util.Arrays;

/**
 * The count of one range.
 *
 * @param amount exactly that of the records before the cursor
 * @param rest an estimate of the other records. Otherwise a repeated count would hide the writes until it ends
 */
@Since(6)
public record Meter(MeteredRange range, byte[] cursor, Amount amount, Amount rest) {
  static Meter begin(MeteredRange range) {
    return new Meter(range, range.start(), Amount.NONE, Amount.NONE);
  }

  /** It is exact if the meter is complete. */
  public Amount estimate() {
    return amount.plus(rest);
  }

  public MeteredRange countedRange() {
    return new MeteredRange(range.start(), cursor);
  }

  public boolean isComplete() {
    return Arrays.equals(cursor, range.end());
  }

  Meter restarted() {
    return new Meter(range, range.start(), Amount.NONE, estimate());
  }

  /** The key must be in the range. */
  Meter changed(byte[] key, Amount more) {
    return Arrays.compareUnsigned(key, cursor) < 0 ? new Meter(range, cursor, amount.plus(more), rest)
        : new Meter(range, cursor, amount, rest.plus(more).atLeast(Amount.NONE));
  }

  Meter advanced(byte[] nextCursor, Amount passed) {
    Amount left = Arrays.equals(nextCursor, range.end()) ? Amount.NONE : rest.minus(passed);
    return new Meter(range, nextCursor, amount.plus(passed), left.atLeast(Amount.NONE));
  }

  boolean hasCountedAll(Span span) {
    return span.without(countedRange().span()).isEmpty();
  }

  boolean hasCountedNothing(Span span) {
    return countedRange().span().from(span.start()).before(span.end()).isEmpty();
  }
}
