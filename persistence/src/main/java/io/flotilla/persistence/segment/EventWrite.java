package io.flotilla.persistence.segment;

import java.util.List;

/** Events of one persistence id, at least one, in ascending order. A crash keeps all of them or none. */
public record EventWrite(String persistenceId, List<SerializedEvent> events) {
  public EventWrite {
    events = List.copyOf(events);
  }

  long lastSequenceNr() {
    return events.getLast().sequenceNr();
  }

  /** The size of the payloads. */
  public long sizeBytes() {
    long bytes = 0;
    for (SerializedEvent event : events) {
      bytes += event.payloadBytes();
    }
    return bytes;
  }

  boolean risesFrom(long sequenceNr) {
    long previous = sequenceNr;
    for (SerializedEvent event : events) {
      if (event.sequenceNr() <= previous) {
        return false;
      }
      previous = event.sequenceNr();
    }
    return true;
  }
}
