package io.flotilla.persistence;

import java.util.List;
import java.util.function.ObjLongConsumer;

/** Read access to events that are in the journal, for sending them elsewhere. Thread-safe. */
public interface JournalArchive {
  /**
   * Reads events with these sequence numbers, in order. Blocks.
   *
   * @return the events that have not been deleted
   */
  List<Object> read(String persistenceId, long fromSequenceNr, long toSequenceNr);

  /**
   * Passes each event of this range to the visitor, with its sequence number, in order. Deleted events are left out. Blocks. The
   * default reads all of them at once, and expects consecutive numbers.
   *
   * @param toSequenceNr that of an event that has been written
   */
  default void forEach(String persistenceId, long fromSequenceNr, long toSequenceNr, ObjLongConsumer<Object> visitor) {
    List<Object> events = read(persistenceId, fromSequenceNr, toSequenceNr);
    for (int i = 0; i < events.size(); i++) {
      visitor.accept(events.get(i), toSequenceNr - events.size() + 1 + i);
    }
  }
}
