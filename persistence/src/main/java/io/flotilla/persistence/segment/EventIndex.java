package io.flotilla.persistence.segment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/** Where the live events of the segments are. It also keeps each segment's {@code liveBytes}. Thread-safe. */
final class EventIndex {
  /** The objects of a persistence id take as much memory as this many stretches. */
  private static final int SIZE_OF_ID = 8;

  /**
   * Stretches of one persistence id.
   *
   * @param floor the events up to this number are deleted or in the lower tier, although a stretch may still have them
   */
  record Section(String persistenceId, long floor, List<Stretch> stretches) {}

  private static final class History {
    Stretches stretches = new Stretches();
    long floor;

    History(long floor) {
      this.floor = floor;
    }
  }

  private final Map<String, History> histories = new HashMap<>();
  private long size;

  /** The memory in use, as a number of stretches. */
  synchronized long size() {
    return size;
  }

  /** Empty if no segment has a live event of this id. */
  synchronized OptionalLong lastSequenceNr(String persistenceId) {
    History history = histories.get(persistenceId);
    return history == null ? OptionalLong.empty() : OptionalLong.of(history.stretches.lastSequenceNr());
  }

  /** {@code floor} counts only for an id's first frame. */
  synchronized void add(String persistenceId, long floor, Stretch frame) {
    History history = histories.get(persistenceId);
    if (history == null) {
      history = new History(floor);
      histories.put(persistenceId, history);
      size += SIZE_OF_ID;
    }
    size -= history.stretches.size();
    history.stretches.add(frame);
    size += history.stretches.size();
    frame.segment().liveBytes += frame.ownBytes();
  }

  /** Call this after segments were added in any order. */
  synchronized void sort() {
    histories.values().forEach(history -> history.stretches = history.stretches.sorted());
  }

  /** The events up to this number have been deleted, or have moved to the lower tier. */
  synchronized void forgetUpTo(String persistenceId, long sequenceNr) {
    History history = histories.get(persistenceId);
    if (history == null) {
      return;
    }
    history.floor = Math.max(history.floor, sequenceNr);
    while (history.stretches.size() > 0 && history.stretches.get(0).lastSequenceNr() <= sequenceNr) {
      Stretch removed = history.stretches.removeFirst();
      removed.segment().liveBytes -= removed.ownBytes();
      size--;
    }
    if (history.stretches.size() == 0) {
      histories.remove(persistenceId);
      size -= SIZE_OF_ID;
    }
  }

  /** The stretches with this range, each of which pins its segment. For an id without any, all events count as below the floor. */
  synchronized Section pin(String persistenceId, long fromSequenceNr, long toSequenceNr) {
    History history = histories.get(persistenceId);
    if (history == null) {
      return new Section(persistenceId, Long.MAX_VALUE, List.of());
    }
    List<Stretch> pinned = new ArrayList<>();
    int last = Math.min(history.stretches.positionOf(toSequenceNr), history.stretches.size() - 1);
    for (int position = history.stretches.positionOf(fromSequenceNr); position <= last; position++) {
      pinned.add(history.stretches.get(position));
      pinned.getLast().segment().pins.incrementAndGet();
    }
    return new Section(persistenceId, history.floor, pinned);
  }

  /** The first stretches of each id that begins in these segments, until they span {@code minBytes}. */
  synchronized List<Section> beginningsIn(Set<Segment> segments, long minBytes) {
    List<Section> sections = new ArrayList<>();
    long bytes = 0;
    for (Map.Entry<String, History> entry : histories.entrySet()) {
      Stretches all = entry.getValue().stretches;
      List<Stretch> taken = new ArrayList<>();
      while (bytes < minBytes && taken.size() < all.size() && segments.contains(all.get(taken.size()).segment())) {
        taken.add(all.get(taken.size()));
        bytes += taken.getLast().end() - taken.getLast().start();
      }
      if (!taken.isEmpty()) {
        sections.add(new Section(entry.getKey(), entry.getValue().floor, taken));
      }
    }
    return sections;
  }
}
