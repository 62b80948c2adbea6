package io.flotilla.kv;

import io.flotilla.cluster.sharding.KeyRange;
import java.nio.charset.StandardCharsets;

/** A condition of a whole {@link KvRequest.Batch}. It sees the state before the batch. */
public sealed interface Check {
  /** The first key or lock that it looks at. */
  Key key();

  record KeyIs(Key key, KvRequest.Condition condition) implements Check {}

  record ValueIs(Key key, byte[] value) implements Check {}

  /** This token holds the lock now. */
  record LockHeld(Key key, long token) implements Check {}

  /** The range has this many records, and none is newer than the revision. So it is as a scan at that revision found it. */
  record RangeIs(KeyRange range, int count, long revision) implements Check {
    public RangeIs {
      if (count < 0 || count > KvLimits.MAX_CHECKED_RECORDS) {
        throw new IllegalArgumentException("a check must count 0 to %d records, not %d".formatted(KvLimits.MAX_CHECKED_RECORDS, count));
      }
      if (range.intersect(KeyRange.ALL).isEmpty()) {
        throw new IllegalArgumentException("the range %s must end after its start".formatted(range));
      }
    }

    @Override
    public Key key() {
      return Key.atLeast(range.start().getBytes(StandardCharsets.UTF_8));
    }
  }
}
