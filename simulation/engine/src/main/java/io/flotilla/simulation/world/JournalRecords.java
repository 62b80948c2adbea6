package io.flotilla.simulation.world;

import java.util.SortedMap;
import java.util.TreeMap;

/** One journal on a disk. Its last record may be incomplete. The next reader removes it. */
final class JournalRecords {
  private final TreeMap<Long, Records.Stored> records = new TreeMap<>();
  private long highestSequenceNr;
  private long deletedUpTo;
  private long bytes;

  void append(long sequenceNr, Records.Stored record) {
    cutOffTornEnd();
    records.put(sequenceNr, record);
    highestSequenceNr = Math.max(highestSequenceNr, sequenceNr);
    bytes += record.bytes().length;
  }

  /** Stores only a part of the write that was in progress. */
  void tear(long sequenceNr, Records.Stored record) {
    records.put(sequenceNr, record.torn());
  }

  /** The highest sequence number ever written. Deletions do not lower it. */
  long highestSequenceNr() {
    cutOffTornEnd();
    return highestSequenceNr;
  }

  void deleteUpTo(long sequenceNr) {
    deletedUpTo = Math.max(deletedUpTo, sequenceNr);
    SortedMap<Long, Records.Stored> gone = records.headMap(sequenceNr, true);
    gone.values().forEach(record -> bytes -= record.bytes().length);
    gone.clear();
  }

  SortedMap<Long, Records.Stored> between(long from, long to) {
    cutOffTornEnd();
    return from > to ? new TreeMap<>() : records.subMap(from, true, to, true);
  }

  JournalRecords copy() {
    JournalRecords copy = new JournalRecords();
    copy.records.putAll(records);
    copy.highestSequenceNr = highestSequenceNr;
    copy.deletedUpTo = deletedUpTo;
    copy.bytes = bytes;
    return copy;
  }

  long bytes() {
    return bytes;
  }

  private void cutOffTornEnd() {
    while (!records.isEmpty() && !records.lastEntry().getValue().isWhole()) {
      records.pollLastEntry();
    }
  }
}
