package io.flotilla.kv;

import java.util.Arrays;
import java.util.Optional;

/** The end of the next page of a reverse scan, as URL-safe text. A {@link ScanCursor} is not valid in its place. */
public final class ReverseCursor {
  private static final String PURPOSE = "reverse scan";
  /** Above all bytes of UTF-8. */
  private static final byte TOP = (byte) 0xFF;

  private ReverseCursor() {}

  /** The next page has only keys below {@code end}. */
  public static String of(byte[] end) {
    return OpaqueText.encode(PURPOSE, end);
  }

  /** Whether the scan has no cursor, or one that an earlier page in this direction can have returned. */
  public static boolean isValidIn(KvRequest.Scan scan) {
    return scan.cursor().isEmpty() || decode(scan).isPresent();
  }

  /** All keys of the page are below these bytes. An invalid cursor counts as none. */
  public static byte[] endOfPage(KvRequest.Scan scan) {
    return decode(scan).orElseGet(() -> endOfAll(scan));
  }

  private static Optional<byte[]> decode(KvRequest.Scan scan) {
    return scan.cursor().flatMap(cursor -> OpaqueText.decode(PURPOSE, cursor))
        .filter(end -> scan.reaches(end) && Arrays.compareUnsigned(end, scan.firstKeyOfAll()) > 0);
  }

  private static byte[] endOfAll(KvRequest.Scan scan) {
    byte[] afterPrefix = withTop(scan.prefix());
    return scan.end().filter(end -> Arrays.compareUnsigned(end, afterPrefix) < 0).orElse(afterPrefix);
  }

  /** Bytes that are not above {@code end}, and not below any text that is below it. So no shard starts in between. */
  static byte[] justBelow(byte[] end) {
    int last = end.length - 1;
    if (last < 0 || end[last] == 0) {
      return Arrays.copyOf(end, Math.max(0, last));
    }
    byte[] below = withTop(end);
    below[last]--;
    return below;
  }

  private static byte[] withTop(byte[] bytes) {
    byte[] longer = Arrays.copyOf(bytes, bytes.length + 1);
    longer[bytes.length] = TOP;
    return longer;
  }
}
