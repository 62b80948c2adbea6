package io.flotilla.kv;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.codec.RecordCodec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How far a watcher is: for each key of its topic, the revision up to which it has received the changes. The id names neither shards nor groups,
 * and the revisions of a key never fall. So it stays valid after splits, merges and moves.
 *
 * @param parts in the order of their keys
 */
public record WatchId(List<Part> parts) {
  private static final RecordCodec<Marks> CODEC = RecordCodec.of(Marks.class);
  private static final long PART_BYTES = 40;

  /** Adjacent keys with the same revision. */
  public record Part(KeyRange range, long revision) {}

  /** The short form for text. It leaves out the start and the end of the topic. */
  private record Marks(List<String> borders, List<Long> revisions) {}

  public WatchId {
    parts = List.copyOf(parts);
  }

  public static WatchId of(Topic topic, long revision) {
    return new WatchId(List.of(new Part(topic.range(), revision)));
  }

  /** The parts of this id in these ranges, which are in order. */
  public WatchId within(List<KeyRange> ranges) {
    List<Part> inside = new ArrayList<>();
    ranges.forEach(range -> parts.forEach(part -> part.range.intersect(range).ifPresent(common -> inside.add(new Part(common, part.revision)))));
    return new WatchId(inside);
  }

  /** The id after all changes in these ranges up to the revision. The ranges must be inside the topic. */
  public WatchId advance(List<KeyRange> ranges, long revision) {
    String end = parts.getLast().range.end();
    NavigableMap<String, Long> byStart = new TreeMap<>(KeyRange.ORDER);
    parts.forEach(part -> byStart.put(part.range.start(), part.revision));
    for (KeyRange range : ranges) {
      byStart.put(range.start(), byStart.floorEntry(range.start()).getValue());
      SortedMap<String, Long> inside = byStart.tailMap(range.start());
      if (!range.end().equals(end)) {
        byStart.put(range.end(), byStart.floorEntry(range.end()).getValue());
        inside = inside.headMap(range.end());
      }
      inside.replaceAll((_, before) -> Math.max(before, revision));
    }
    return fromStarts(byStart, end);
  }

  private static WatchId fromStarts(NavigableMap<String, Long> byStart, String end) {
    List<Part> parts = new ArrayList<>();
    byStart.forEach((start, revision) -> {
      String first = !parts.isEmpty() && parts.getLast().revision == revision ? parts.removeLast().range.start() : start;
      parts.add(new Part(new KeyRange(first, Objects.requireNonNullElse(byStart.higherKey(start), end)), revision));
    });
    return new WatchId(parts);
  }

  /** Reads the text of an id. Empty if it is malformed or belongs to another topic. */
  public static Optional<WatchId> parse(Topic topic, String text) {
    KeyRange range = topic.range();
    return OpaqueText.decode(range.start() + range.end(), text, CODEC).filter(marks -> marks.revisions.size() == marks.borders.size() + 1
        && marks.borders.size() < 2 * KvLimits.MAX_WATCH_SHARDS
        && marks.borders.stream().allMatch(border -> range.contains(border.getBytes(StandardCharsets.UTF_8)))).map(marks -> {
          NavigableMap<String, Long> byStart = new TreeMap<>(KeyRange.ORDER);
          for (int i = 0; i < marks.revisions.size(); i++) {
            byStart.put(i == 0 ? range.start() : marks.borders.get(i - 1), marks.revisions.get(i));
          }
          return fromStarts(byStart, range.end());
        });
  }

  /** The approximate size in memory. */
  public long sizeBytes() {
    return parts.stream().mapToLong(part -> PART_BYTES + part.range.start().length() + part.range.end().length()).sum();
  }

  /** The id as opaque, URL-safe text. */
  public String text() {
    Marks marks = new Marks(parts.stream().skip(1).map(part -> part.range.start()).toList(), parts.stream().map(Part::revision).toList());
    return OpaqueText.encode(parts.getFirst().range.start() + parts.getLast().range.end(), CODEC.encode(marks));
  }
}
