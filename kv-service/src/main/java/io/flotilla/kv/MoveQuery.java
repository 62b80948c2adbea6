package io.flotilla.kv;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.codec.Since;
import java.time.Duration;
import java.util.List;

/** A query about how a group holds keys. */
public sealed interface MoveQuery extends KvQuery {
  /** Asks how the group holds the range. The reply is a {@link MoveState}. */
  record GetState(KeyRange range) implements MoveQuery {}

  /** Waits while the group is taking over the key, given in UTF-8. The reply is a {@link MoveState}. */
  record AwaitOwner(byte[] key) implements MoveQuery {}

  /** Reads the next page of a copy. The reply is a {@link CopyPage}. If the group does not hand over the range in this move, the page is empty. */
  record ReadPage(long number, KeyRange range, CopyProgress progress) implements MoveQuery {}

  /** Asks how much the range contains. The reply is a {@link RangeSize}. */
  record Measure(KeyRange range) implements MoveQuery {}

  /**
   * Asks for the sizes and loads of shards. The reply is a {@link GroupLoad}.
   *
   * @param earlierOperations from an earlier reply of the same replica
   * @param elapsed the time since that reply
   */
  record MeasureShards(List<KeyRange> ranges, long earlierOperations, Duration elapsed) implements MoveQuery {
    /** Without an earlier reply, all loads are 0. */
    public MeasureShards(List<KeyRange> ranges) {
      this(ranges, Long.MAX_VALUE, Duration.ZERO);
    }
  }

  /** The same for only the reads that this replica has answered. Without any, the reply has no shards. */
  @Since(5)
  record MeasureReads(MeasureShards shards) implements MoveQuery {}
}
