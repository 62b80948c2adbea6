package io.flotilla.raft.actor;

import io.flotilla.raft.LogEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the journal events that hold given log entries. Not thread-safe. */
final class JournalIndex {
  /** Consecutive events with consecutive entries. Any entries after {@code lastIndex} were replaced by later events. */
  record Section(long firstSequenceNr, long lastSequenceNr, long firstIndex, long lastIndex, long bytes) {
    private Section with(Section next) {
      return new Section(firstSequenceNr, next.lastSequenceNr, firstIndex, next.lastIndex, bytes + next.bytes);
    }

    private Section before(long index) {
      return new Section(firstSequenceNr, lastSequenceNr, firstIndex, Math.min(lastIndex, index - 1), bytes);
    }
  }

  private static final int SECTIONS = 1000;

  private final long maxBytes;
  private final TreeMap<Long, Section> byFirstIndex = new TreeMap<>();

  /**
   * An index without events.
   *
   * @param maxBytes size of the entries to keep in the journal although a snapshot covers them
   */
  JournalIndex(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Adds an event with these entries. They replace all log entries from the first one's index on. */
  void onAppended(long sequenceNr, List<LogEntry> entries) {
    if (entries.isEmpty()) {
      return;
    }
    long firstIndex = entries.getFirst().index();
    while (!byFirstIndex.isEmpty() && byFirstIndex.lastKey() >= firstIndex) {
      byFirstIndex.pollLastEntry();
    }
    Section event = new Section(sequenceNr, sequenceNr, firstIndex, entries.getLast().index(), LogEntry.sizeOf(entries));
    Map.Entry<Long, Section> last = byFirstIndex.lastEntry();
    if (last == null || last.getValue().bytes >= maxBytes / SECTIONS) {
      cutLast(firstIndex);
      byFirstIndex.put(firstIndex, event);
    } else {
      byFirstIndex.put(last.getKey(), last.getValue().with(event));
    }
  }

  private void cutLast(long firstIndex) {
    Map.Entry<Long, Section> last = byFirstIndex.lastEntry();
    if (last != null) {
      byFirstIndex.put(last.getKey(), last.getValue().before(firstIndex));
    }
  }

  /** Adds the events before those that this index knows. Its own entries replace theirs. */
  void addOlder(JournalIndex older) {
    long firstIndex = firstIndex();
    for (Section section : older.byFirstIndex.headMap(firstIndex).values()) {
      byFirstIndex.put(section.firstIndex, section.before(firstIndex));
    }
  }

  /** Called when a leader's snapshot replaces the whole log. */
  void clear() {
    byFirstIndex.clear();
  }

  /**
   * Forgets old events, because a snapshot covers the log up to {@code snapshotIndex}.
   *
   * @param neededAfter entries after this index are always kept
   * @return the sequence number of the first event to keep
   */
  long forget(long snapshotIndex, long neededAfter) {
    long covered = bytesUpTo(snapshotIndex);
    while (covered > maxBytes && byFirstIndex.firstEntry().getValue().lastIndex <= neededAfter) {
      covered -= byFirstIndex.pollFirstEntry().getValue().bytes;
    }
    return byFirstIndex.isEmpty() ? Long.MAX_VALUE : byFirstIndex.firstEntry().getValue().firstSequenceNr;
  }

  /** Forgets about this many bytes of the oldest events, but only events whose entries are all before this index. */
  void forgetBefore(long index, long bytes) {
    long leftBytes = Math.min(bytes, bytesUpTo(index - 1));
    while (leftBytes > 0) {
      leftBytes -= byFirstIndex.pollFirstEntry().getValue().bytes;
    }
  }

  /** The index of the first entry in the journal, or {@link Long#MAX_VALUE} if no entry is known. */
  long firstIndex() {
    return byFirstIndex.isEmpty() ? Long.MAX_VALUE : byFirstIndex.firstKey();
  }

  /** Approximate size of the entries up to {@code index}. */
  long bytesUpTo(long index) {
    return byFirstIndex.values().stream().filter(section -> section.lastIndex <= index).mapToLong(Section::bytes).sum();
  }

  List<Section> sections() {
    return List.copyOf(byFirstIndex.values());
  }

  /**
   * Finds consecutive events that contain the entry at {@code index} and the entries after it. They hold at least {@code minBytes}, if the
   * journal has that much.
   */
  Optional<Section> find(long index, long minBytes) {
    Map.Entry<Long, Section> first = byFirstIndex.floorEntry(index);
    if (first == null || first.getValue().lastIndex < index) {
      return Optional.empty();
    }
    Section found = first.getValue();
    for (Section next : byFirstIndex.tailMap(first.getKey(), false).values()) {
      if (found.bytes >= minBytes && found.lastIndex > index) {
        break;
      }
      found = found.with(next);
    }
    return Optional.of(found);
  }
}
