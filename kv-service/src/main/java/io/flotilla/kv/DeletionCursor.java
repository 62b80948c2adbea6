package io.flotilla.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cluster.sharding.KeyRange;
import java.util.Optional;

/** The start of the next page of a range deletion, as URL-safe text. The cursor of a scan is not valid in its place. */
public final class DeletionCursor {
  private static final String PURPOSE = "range deletion";

  private DeletionCursor() {}

  public static String of(KeyRange rest) {
    return OpaqueText.encode(PURPOSE, rest.start().getBytes(UTF_8));
  }

  /** The part of the range from the cursor on. Empty if the cursor is invalid, or outside the range. */
  public static Optional<KeyRange> restOf(KeyRange range, String cursor) {
    return OpaqueText.decode(PURPOSE, cursor).map(start -> new String(start, UTF_8))
        .filter(start -> start.getBytes(UTF_8).length <= KvLimits.MAX_KEY_BYTES && range.contains(start.getBytes(UTF_8)))
        .map(start -> new KeyRange(start, range.end()));
  }
}
