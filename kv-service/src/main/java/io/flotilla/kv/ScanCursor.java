package io.flotilla.kv;

import java.util.Optional;

/** The first possible key of the next page, as URL-safe text. It refers to no state on a node, so it never expires. */
public final class ScanCursor {
  private static final String PURPOSE = "scan";

  private ScanCursor() {}

  public static String of(byte[] nextKey) {
    return OpaqueText.encode(PURPOSE, nextKey);
  }

  /** The first possible key of the next page, or empty if the cursor is invalid. */
  public static Optional<byte[]> nextKey(String cursor) {
    return OpaqueText.decode(PURPOSE, cursor).filter(key -> key.length >= KvLimits.MIN_KEY_BYTES && key.length <= KvLimits.MAX_KEY_BYTES + 1);
  }
}
