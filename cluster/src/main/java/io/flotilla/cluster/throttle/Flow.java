package io.flotilla.cluster.throttle;

import io.flotilla.traffic.Tenant;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;

/** One user's requests of one kind: those that wait, and the cost of those in flight. Not thread-safe. */
final class Flow {
  /** What a request costs in addition to its bytes. */
  private static final long REQUEST_BYTES = 2 << 10;
  private static final long EXPIRY_NANOS_PER_SMALL = Duration.ofMillis(100).toNanos();

  record Key(Tenant tenant, Demand.Kind kind) {}

  final Demand.Kind kind;
  final SequencedSet<Ticket> waiting = new LinkedHashSet<>();
  private final Set<Ticket> inFlight = new LinkedHashSet<>();
  long usedNanos;
  private long costInFlight;
  /** A moving average. */
  private long responseBytes;

  Flow(Demand.Kind kind) {
    this.kind = kind;
    responseBytes = kind == Demand.Kind.SCAN ? Demand.SMALL_BYTES : 0;
  }

  /** The last request may exceed the limit, so one of any size can pass. */
  boolean isBelow(long limitBytes) {
    return inFlight.isEmpty() || costInFlight < limitBytes;
  }

  void charge(Ticket ticket, long writtenBytes) {
    ticket.cost = REQUEST_BYTES + (kind.isWrite() ? writtenBytes : responseBytes);
    costInFlight += ticket.cost;
    inFlight.add(ticket);
  }

  boolean maybeRelease(Ticket ticket) {
    boolean wasInFlight = inFlight.remove(ticket);
    if (wasInFlight) {
      costInFlight -= ticket.cost;
    }
    return wasInFlight;
  }

  void onResponse(long bytes) {
    responseBytes = (3 * responseBytes + bytes) / 4;
  }

  /** Otherwise requests for a locked key, or for a group without a leader, would block the user's other requests. */
  void expireTickets(long nowNanos) {
    for (Ticket ticket : List.copyOf(inFlight)) {
      if (nowNanos - ticket.leftNanos >= Math.ceilDiv(ticket.cost, Demand.SMALL_BYTES) * EXPIRY_NANOS_PER_SMALL) {
        boolean _ = maybeRelease(ticket);
      }
    }
  }
}
