package io.flotilla.simulation.world;

import java.time.Duration;
import java.util.Optional;

/**
 * A link with a bandwidth and a queue. All messages wait in the one queue, also heartbeats. A message that does not fit into it is
 * lost.
 */
public final class NarrowLink {
  private static final double NANOS_PER_SECOND = 1e9;

  private final long bytesPerSecond;
  private final long maxQueuedBytes;
  /** When the last queued message will have passed. */
  private long freeNanos;
  private long carriedBytes;
  private long mostQueuedBytes;

  NarrowLink(long bytesPerSecond, long maxQueuedBytes) {
    this.bytesPerSecond = bytesPerSecond;
    this.maxQueuedBytes = maxQueuedBytes;
  }

  /** The time until the message has passed. Empty if the queue has no room for it. */
  Optional<Duration> enqueue(int bytes, long nowNanos) {
    long waitNanos = Math.max(0, freeNanos - nowNanos);
    long queuedBytes = bytes + (long) (waitNanos / NANOS_PER_SECOND * bytesPerSecond);
    if (queuedBytes > maxQueuedBytes) {
      return Optional.empty();
    }
    carriedBytes += bytes;
    mostQueuedBytes = Math.max(mostQueuedBytes, queuedBytes);
    freeNanos = nowNanos + waitNanos + (long) (NANOS_PER_SECOND * bytes / bytesPerSecond);
    return Optional.of(Duration.ofNanos(freeNanos - nowNanos));
  }

  public long carriedBytes() {
    return carriedBytes;
  }

  /** The longest that the queue has been. On a real node, these bytes are in the sender's memory. */
  public long mostQueuedBytes() {
    return mostQueuedBytes;
  }
}
