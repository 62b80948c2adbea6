package io.flotilla.zookeeper.gateway;

import java.util.Collection;
import java.util.Comparator;

/** The memory for the events that have not yet gone to their sockets. An event counts once, however many connections hold it. */
final class EventMemory {
  private static final int REFERENCE_BYTES = 24;

  private final long limitBytes;
  private long usedBytes;

  EventMemory(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  void hold(Notice notice) {
    usedBytes += REFERENCE_BYTES + (notice.holders++ == 0 ? notice.sizeBytes() : 0);
  }

  void release(Notice notice) {
    usedBytes -= REFERENCE_BYTES + (--notice.holders == 0 ? notice.sizeBytes() : 0);
  }

  /** A connection that holds events then gets no more. The other half is for the connections that keep up. */
  boolean isScarce() {
    return usedBytes > limitBytes / 2;
  }

  /** Each connection may take one event, however large. So above the limit, the connections that hold the most are closed. */
  void enforceLimit(Collection<Connection> connections) {
    if (usedBytes <= limitBytes) {
      return;
    }
    for (Connection connection : connections.stream().sorted(Comparator.comparingLong(Connection::heldEventBytes).reversed()).toList()) {
      if (usedBytes > limitBytes) {
        connection.close(CloseReason.SLOW_READER);
      }
    }
  }
}
