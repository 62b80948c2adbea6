package io.flotilla.kv.store;

import io.flotilla.kv.HistoryEntry;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.WatchId;
import io.flotilla.raft.machine.layers.Span;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The latest changes of the group's keys and locks, for watchers. A range that has come from another group brings its own history, with that
 * group's revisions. So the history has one segment for each such range.
 */
final class History {
  /** When the history is full, it drops this fraction (1/16) at once. Dropping at each write would copy the list each time. */
  private static final int DROPPED_SHARE = 16;
  private static final Comparator<HistoryEntry> ORDER = Comparator.comparingLong(HistoryEntry::revision).thenComparing(entry -> entry.change().key());

  /** A segment in a snapshot. */
  record Saved(byte[] start, long droppedRevision, List<HistoryEntry> entries) {}

  private static final class Segment {
    /** Ordered by revision. */
    private final List<HistoryEntry> entries = new ArrayList<>();
    /** The segment has all changes after this revision. */
    private long droppedRevision;
    /** Idle watchers must advance to this revision. It is set again each time a third of the segment is new. */
    private long markedRevision;
    private long bytesSinceMark;
    private long sizeBytes;
  }

  private final NavigableMap<byte[], Segment> byStart = new TreeMap<>(Arrays::compareUnsigned);
  private long sizeBytes;

  History() {
    beginSegment(Spans.ALL.start(), 0);
  }

  void beginSegment(byte[] start, long droppedRevision) {
    byStart.computeIfAbsent(start, _ -> new Segment()).droppedRevision = droppedRevision;
  }

  void add(HistoryEntry entry) {
    Segment segment = byStart.floorEntry(entry.change().key().utf8()).getValue();
    long bytes = entry.sizeBytes();
    segment.entries.add(entry);
    segment.sizeBytes += bytes;
    sizeBytes += bytes;
    segment.bytesSinceMark += bytes;
    if (segment.bytesSinceMark > segment.sizeBytes / 3) {
      segment.markedRevision = entry.revision();
      segment.bytesSinceMark = 0;
    }
  }

  /** Drops the oldest changes of the largest segments. The latest revision always stays, so that watchers get even a very large one. */
  void trim(long maxBytes, long latestRevision) {
    while (sizeBytes > maxBytes) {
      Optional<Segment> largest = byStart.values().stream()
          .filter(segment -> !segment.entries.isEmpty() && segment.entries.getFirst().revision() != latestRevision)
          .max(Comparator.comparingLong(segment -> segment.sizeBytes));
      if (largest.isEmpty()) {
        return;
      }
      dropOldest(largest.get(), latestRevision);
    }
  }

  private void dropOldest(Segment segment, long latestRevision) {
    int count = 0;
    while (count <= segment.entries.size() / DROPPED_SHARE && segment.entries.get(count).revision() != latestRevision) {
      count++;
    }
    segment.droppedRevision = Math.max(segment.droppedRevision, segment.entries.get(count - 1).revision());
    removeFirst(segment, count);
  }

  private void removeFirst(Segment segment, int count) {
    List<HistoryEntry> first = segment.entries.subList(0, count);
    long bytes = first.stream().mapToLong(HistoryEntry::sizeBytes).sum();
    first.clear();
    segment.sizeBytes -= bytes;
    sizeBytes -= bytes;
  }

  /** Gives the span an empty segment of its own. */
  void clear(Span span) {
    divideAt(span.start());
    divideAt(span.end());
    segmentsOf(span).forEach(segment -> sizeBytes -= segment.sizeBytes);
    segmentsOf(span).clear();
    beginSegment(span.start(), 0);
  }

  private void divideAt(byte[] key) {
    Segment whole = byStart.floorEntry(key).getValue();
    List<HistoryEntry> entries = List.copyOf(whole.entries);
    removeFirst(whole, entries.size());
    whole.markedRevision = 0;
    beginSegment(key, whole.droppedRevision);
    entries.forEach(this::add);
  }

  private Collection<Segment> segmentsOf(Span span) {
    return byStart.subMap(byStart.floorKey(span.start()), span.end()).values();
  }

  /** The history has all changes of the span after this revision. */
  long droppedRevision(Span span) {
    return segmentsOf(span).stream().mapToLong(segment -> segment.droppedRevision).max().orElse(0);
  }

  void raiseDroppedRevision(Span span, long revision) {
    segmentsOf(span).forEach(segment -> segment.droppedRevision = Math.max(segment.droppedRevision, revision));
  }

  /** The refusal if changes after the id are missing, or if the id is from the future. */
  Optional<KvReply.HistoryLost> refusalOf(WatchId id, long latestRevision) {
    for (WatchId.Part part : id.parts()) {
      long dropped = droppedRevision(Spans.of(part.range()));
      if (part.revision() < dropped || part.revision() > latestRevision) {
        return Optional.of(new KvReply.HistoryLost(dropped + 1, latestRevision));
      }
    }
    return Optional.empty();
  }

  /** Whether a watcher at this revision must advance to stay in the history. Segments that are being copied may be ahead, and do not count. */
  boolean isFallingBehind(long revision, long latestRevision) {
    for (Segment segment : byStart.values()) {
      long mark = Math.max(segment.droppedRevision, segment.markedRevision);
      if (revision < mark && mark <= latestRevision) {
        return true;
      }
    }
    return false;
  }

  /** The changes of the wanted keys between two revisions, ordered by revision and key. */
  List<HistoryEntry> between(long after, long upTo, Predicate<byte[]> wanted) {
    List<HistoryEntry> found = new ArrayList<>();
    for (Segment segment : byStart.values()) {
      for (int i = firstAfter(segment.entries, after); i < segment.entries.size() && segment.entries.get(i).revision() <= upTo; i++) {
        if (wanted.test(segment.entries.get(i).change().key().utf8())) {
          found.add(segment.entries.get(i));
        }
      }
    }
    found.sort(ORDER);
    return found;
  }

  /** Whether a key in these spans has changed after the revision, or the history no longer tells. */
  boolean mayHaveChanged(List<Span> spans, long revision) {
    return spans.stream().anyMatch(span -> droppedRevision(span) > revision)
        || !between(revision, Long.MAX_VALUE, key -> spans.stream().anyMatch(span -> span.contains(key))).isEmpty();
  }

  /** The index of the first entry after the revision, in a list that is ordered by revision. */
  static int firstAfter(List<HistoryEntry> entries, long revision) {
    int low = 0;
    int high = entries.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (entries.get(middle).revision() <= revision) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  OptionalLong oldestMillis() {
    return byStart.values().stream().flatMap(segment -> segment.entries.stream().limit(1)).mapToLong(HistoryEntry::timeMillis).min();
  }

  /** A copy for another thread. It shares the entries. */
  List<Saved> view() {
    return byStart.entrySet().stream().map(at -> new Saved(at.getKey(), at.getValue().droppedRevision, List.copyOf(at.getValue().entries))).toList();
  }

  long sizeBytes() {
    return sizeBytes;
  }
}
