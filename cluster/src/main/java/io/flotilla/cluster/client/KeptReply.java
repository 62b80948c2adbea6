package io.flotilla.cluster.client;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalInt;

/**
 * The form in which a session keeps a reply, in memory, in snapshots and in moves. From level 8 on, it is the byte 0, the checksum of the
 * request as four bytes, and the reply. Below it, it is the bare reply. That never begins with 0, because it begins with the length of a name.
 */
public final class KeptReply {
  /** The level from which sessions keep checksums. */
  public static final int LEVEL = 8;

  private static final byte MARK = 0;
  private static final int HEADER_BYTES = 1 + Integer.BYTES;

  private KeptReply() {}

  public static byte[] of(OptionalInt checksum, byte[] reply) {
    return checksum.isEmpty() ? reply
        : ByteBuffer.allocate(HEADER_BYTES + reply.length).put(MARK).putInt(checksum.getAsInt()).put(reply).array();
  }

  public static byte[] replyOf(byte[] kept) {
    return kept[0] == MARK ? Arrays.copyOfRange(kept, HEADER_BYTES, kept.length) : kept;
  }

  public static int startOfReply(byte[] kept) {
    return kept[0] == MARK ? HEADER_BYTES : 0;
  }

  public static OptionalInt checksumOf(byte[] kept) {
    return kept[0] == MARK ? OptionalInt.of(ByteBuffer.wrap(kept).getInt(1)) : OptionalInt.empty();
  }

  /** False if one of the two checksums is unknown. */
  public static boolean isOfOtherRequest(byte[] kept, OptionalInt checksum) {
    return checksum.isPresent() && checksumOf(kept).orElse(checksum.getAsInt()) != checksum.getAsInt();
  }
}
