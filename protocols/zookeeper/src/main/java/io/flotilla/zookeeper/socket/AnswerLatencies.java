package io.flotilla.zookeeper.socket;

import io.flotilla.zookeeper.gateway.GatewayEvents;
import io.flotilla.zookeeper.wire.Opcode;
import java.util.LongSummaryStatistics;

/** Sums up the gateway's latencies for the four-letter words, and passes them on. Thread-safe. */
public final class AnswerLatencies implements GatewayEvents {
  private static final long NANOS_PER_MICRO = 1_000;
  private static final long MICROS_PER_MILLI = 1_000;

  private final GatewayEvents next;
  /** A sum of nanoseconds could overflow within months. */
  private final LongSummaryStatistics micros = new LongSummaryStatistics();

  public AnswerLatencies(GatewayEvents next) {
    this.next = next;
  }

  @Override
  public void answered(Opcode opcode, long latencyNanos) {
    next.answered(opcode, latencyNanos);
    synchronized (this) {
      micros.accept(latencyNanos / NANOS_PER_MICRO);
    }
  }

  synchronized ServerState.Latency summary() {
    return micros.getCount() == 0 ? new ServerState.Latency(0, 0, 0) : new ServerState.Latency(
        micros.getMin() / MICROS_PER_MILLI, micros.getAverage() / MICROS_PER_MILLI, micros.getMax() / MICROS_PER_MILLI);
  }
}
