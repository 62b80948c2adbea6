package io.flotilla.cluster.throttle;

import io.flotilla.traffic.Tenant;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * A request, as a {@link Throttle} sees it.
 *
 * @param bytes of a write. A read is charged by the recent responses of its flow instead
 * @param timeout for the wait and the work together
 * @param isWanted false once the client has gone. It is called on any thread, and must not block
 */
public record Demand(Tenant tenant, Kind kind, long bytes, Duration timeout, BooleanSupplier isWanted) {
  /** The charge for a write whose work does not follow from its size, such as a range deletion. */
  public static final long HEAVY_BYTES = 1 << 20;
  static final long SMALL_BYTES = 64 << 10;

  /** A user has a queue for each kind, so its small requests do not wait behind its large ones. */
  public enum Kind {
    READ, SCAN, SMALL_WRITE, LARGE_WRITE;

    public static Kind ofWrite(long bytes) {
      return bytes <= SMALL_BYTES ? SMALL_WRITE : LARGE_WRITE;
    }

    public boolean isWrite() {
      return this == SMALL_WRITE || this == LARGE_WRITE;
    }
  }
}
