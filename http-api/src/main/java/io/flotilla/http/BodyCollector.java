package io.flotilla.http;

import io.flotilla.port.budget.Share;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Collects one body within its limit and its share of the memory. Only the connection's thread uses it. */
final class BodyCollector {
  private final BodyLimit limit;
  /** The most that the body can have. */
  private final long finalBytes;
  private final Share share;
  private ByteBuffer collected = ByteBuffer.allocate(0);

  /**
   * Creates a collector for one body. Throws a {@link RefusedException} if the budget has no room now, so that the client
   * does not send the body in vain.
   *
   * @param declaredBytes its length, or 0 if that is unknown
   * @param share an empty one, which grows as the bytes arrive
   */
  BodyCollector(BodyLimit limit, long declaredBytes, Share share) {
    this.limit = limit;
    this.share = share;
    finalBytes = declaredBytes == 0 ? limit.maxBytes() : declaredBytes;
    if (declaredBytes > CallMemory.SMALL_BYTES) {
      CallMemory.throwUnless(share.tryGrow(declaredBytes), declaredBytes);
      share.shrink(declaredBytes);
    }
  }

  /** Throws a {@link RefusedException} if the body is too large, or the budget is exhausted. */
  void append(ByteBuffer bytes) {
    long receivedBytes = (long) collected.position() + bytes.remaining();
    if (receivedBytes > limit.maxBytes()) {
      throw limit.refused("already %d bytes, but at most %d are allowed".formatted(receivedBytes, limit.maxBytes()));
    }
    if (receivedBytes > collected.capacity()) {
      growTo(receivedBytes);
    }
    if (receivedBytes > CallMemory.SMALL_BYTES) {
      share.onMoved(bytes.remaining());
    }
    collected.put(bytes);
  }

  private void growTo(long neededBytes) {
    long mostBytes = neededBytes <= CallMemory.SMALL_BYTES ? Math.min(finalBytes, CallMemory.SMALL_BYTES) : finalBytes;
    int capacity = (int) Math.min(mostBytes, Math.max(neededBytes, 2L * collected.capacity()));
    CallMemory.throwUnless(share.tryGrowTo(capacity, finalBytes), capacity);
    if (capacity > CallMemory.SMALL_BYTES) {
      share.setAwaitsClient(true);
    }
    collected = ByteBuffer.allocate(capacity).put(collected.flip());
  }

  /** Returns the whole body. */
  byte[] finish() {
    if (collected.capacity() > CallMemory.SMALL_BYTES) {
      share.setAwaitsClient(false);
      share.shrink(Math.max(0, share.bytes() - collected.position()));
    }
    return collected.hasRemaining() ? Arrays.copyOf(collected.array(), collected.position()) : collected.array();
  }
}
