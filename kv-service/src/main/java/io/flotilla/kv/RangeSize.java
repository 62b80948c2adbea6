package io.flotilla.kv;

import io.flotilla.codec.RecordCodec;
import java.util.Optional;

/**
 * What a range of keys contains. If there are many keys, these are estimates.
 *
 * @param sizeBytes the size of its keys and values
 * @param middle a key that divides the range into two halves of about equal size; empty if there are fewer than two keys
 */
public record RangeSize(long keys, long sizeBytes, Optional<Key> middle) {
  public static final RecordCodec<RangeSize> CODEC = RecordCodec.of(RangeSize.class);
}
