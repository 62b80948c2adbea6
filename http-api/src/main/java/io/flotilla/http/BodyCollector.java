package io.flotilla.http;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Collects one body within its limit and its share of the memory. Only the connection's thread uses it. */
final class BodyCollector {
  private static final int FIRST_CAPACITY_BYTES = 4096;

  private final String what;
  private final long maxBytes;
  private final ByteBudget.Share share;
  private ByteBuffer collected;

  /**
   * Creates a collector for one body.
   *
   * @param what names the body in error messages
   * @param declaredBytes its length, or 0 if that is unknown. The share already covers these bytes, and grows with further ones
   */
  BodyCollector(String what, long declaredBytes, long maxBytes, ByteBudget.Share share) {
    this.what = what;
    this.maxBytes = maxBytes;
    this.share = share;
    this.collected = ByteBuffer.allocate((int) declaredBytes);
  }

  /** Throws a {@link RefusedException} if the body is too large, or the budget is exhausted. */
  void append(ByteBuffer bytes) {
    long receivedBytes = (long) collected.position() + bytes.remaining();
    if (receivedBytes > maxBytes) {
      throw Problem.of(Problem.Kind.TOO_LARGE, "%s: already %d bytes, but at most %d are allowed"
          .formatted(what, receivedBytes, maxBytes)).refused();
    }
    if (receivedBytes > collected.capacity()) {
      growTo(receivedBytes);
    }
    collected.put(bytes);
  }

  private void growTo(long neededBytes) {
    long doubled = Math.max(FIRST_CAPACITY_BYTES, 2L * collected.capacity());
    int capacity = (int) Math.min(maxBytes, Math.max(neededBytes, doubled));
    share.grow(capacity - collected.capacity());
    collected = ByteBuffer.allocate(capacity).put(collected.flip());
  }

  byte[] bytes() {
    return collected.hasRemaining() ? Arrays.copyOf(collected.array(), collected.position()) : collected.array();
  }
}
