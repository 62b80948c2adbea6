package io.flotilla.persistence.segment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** A lower tier in memory. A crash can come before or after each change. Like the real one, it never deletes a range twice. */
final class FakeTier implements LowerTier {
  Optional<SegmentList> list = Optional.empty();
  long takenEvents;
  private final Map<String, NavigableMap<Long, SerializedEvent>> events = new HashMap<>();
  private final Map<String, Long> deletions = new HashMap<>();
  private final Power power;

  FakeTier(Power power) {
    this.power = power;
  }

  NavigableMap<Long, SerializedEvent> eventsOf(String persistenceId) {
    return events.computeIfAbsent(persistenceId, _ -> new TreeMap<>());
  }

  void delete(String persistenceId, long upTo) {
    long before = deletions.getOrDefault(persistenceId, 0L);
    if (upTo > before) {
      change(() -> {
        eventsOf(persistenceId).subMap(before, false, upTo, true).clear();
        deletions.put(persistenceId, upTo);
      });
    }
  }

  @Override
  public Optional<SegmentList> segmentList() {
    return list;
  }

  @Override
  public void save(SegmentList next) {
    change(() -> list = Optional.of(next));
  }

  @Override
  public long floorOf(String persistenceId) {
    return Math.max(deletions.getOrDefault(persistenceId, 0L), eventsOf(persistenceId).isEmpty() ? 0 : eventsOf(persistenceId).lastKey());
  }

  @Override
  public void take(List<EventWrite> writes) {
    change(() -> writes.forEach(write -> write.events().forEach(event -> {
      takenEvents++;
      eventsOf(write.persistenceId()).put(event.sequenceNr(), event);
    })));
  }

  private void change(Runnable change) {
    power.step();
    change.run();
    power.step();
  }
}
