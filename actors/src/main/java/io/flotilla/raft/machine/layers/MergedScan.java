package io.flotilla.raft.machine.layers;

import io.flotilla.persistence.KeyCursor;
import io.flotilla.persistence.RecordDatabase;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** One scan over layers and a database. It jumps over cleared spans and known {@link Gaps}, so their size costs no time. */
public final class MergedScan<V> {
  public enum Direction { UP, DOWN }

  private final RecordForm<V> form;
  private final Span whole;
  private final Direction direction;
  private final ViewGaps gaps;
  private final long writesAtStart;
  /** The newest first. */
  private final List<Source> sources = new ArrayList<>();
  /** Null at the end. */
  private byte[] currentKey;
  private V currentRecord;

  /** The layers are ordered from the newest to the oldest. */
  MergedScan(RecordForm<V> form, List<Layer<V>> layers, Optional<RecordDatabase.Reader> database, Span span, Direction direction,
      ViewGaps gaps) {
    this.form = form;
    this.whole = span;
    this.direction = direction;
    this.gaps = gaps;
    this.writesAtStart = gaps.ofAll().writes();
    List<Span> visible = gaps.ofAll().cutOutOf(span.isEmpty() ? List.of() : List.of(span));
    for (Layer<V> layer : layers) {
      KeyCursor<V> cursor = layer.tree().cursor();
      sources.add(new Source(cursor, cursor::value, () -> false, visible));
      visible = layer.cleared().cutOutOf(visible);
    }
    if (database.isPresent()) {
      RecordDatabase.Reader reader = database.get();
      sources.add(new Source(reader, () -> DiskRecords.decode(form, reader.value()),
          () -> gaps.isDatabaseSettled() && reader.passedDeletions() >= Gaps.MIN_DELETIONS, gaps.ofDatabase().cutOutOf(visible)));
    }
    if (findRecordAfterGap()) {
      gaps.ofAll().add(upTo(currentKey, whole));
    }
  }

  /** The current key, or null at the end. */
  public byte[] key() {
    return currentKey;
  }

  public V record() {
    return currentRecord;
  }

  public void next() {
    byte[] former = currentKey;
    passCurrentKey();
    if (findRecordAfterGap()) {
      gaps.ofAll().add(upTo(currentKey, beyond(former)));
    }
  }

  /** Moves a scan upwards to the first record that is not below the target. The records in between cost no time. */
  public void skipTo(byte[] target) {
    for (Source source : sources) {
      source.skipTo(target);
    }
    if (findRecordAfterGap()) {
      gaps.ofAll().add(upTo(currentKey, whole.from(target)));
    }
  }

  /** Moves to the next record. Returns whether the keys before it are worth a gap. */
  private boolean findRecordAfterGap() {
    return findRecord() >= Gaps.MIN_DELETIONS && gaps.ofAll().writes() == writesAtStart;
  }

  /** Returns the number of markers that it has passed. */
  private int findRecord() {
    int markers = 0;
    for (Source first = first(); first != null; first = first()) {
      currentKey = first.key;
      currentRecord = first.record.get();
      if (!form.isMarker(currentRecord)) {
        return markers;
      }
      passCurrentKey();
      markers++;
    }
    currentKey = null;
    return markers;
  }

  /** What the scan has left once it has passed this key. */
  private Span beyond(byte[] key) {
    return direction == Direction.UP ? whole.after(key) : whole.before(key);
  }

  /** The part of the span that a scan passes before it reaches this key. Null stands for the end. */
  private Span upTo(byte[] key, Span span) {
    if (key == null) {
      return span;
    }
    return direction == Direction.UP ? span.before(key) : span.after(key);
  }

  private void passCurrentKey() {
    for (Source source : sources) {
      if (Arrays.equals(source.key, currentKey)) {
        source.advance();
      }
    }
  }

  /** The newest of the sources whose key comes next, or null at the end. */
  private Source first() {
    Source first = null;
    for (Source source : sources) {
      if (source.key != null && (first == null || comesBefore(source.key, first.key))) {
        first = source;
      }
    }
    return first;
  }

  private boolean comesBefore(byte[] key, byte[] other) {
    int order = Arrays.compareUnsigned(key, other);
    return direction == Direction.UP ? order < 0 : order > 0;
  }

  /** A layer or the database, within the spans that no newer layer has cleared. */
  private final class Source {
    private final KeyCursor<?> cursor;
    private final Supplier<V> record;
    /** Whether the cursor's latest move has found a gap of the database. */
    private final BooleanSupplier hasPassedGap;
    /** The cursor is in the first one. */
    private final Deque<Span> spans;
    /** Null at the end. */
    private byte[] key;

    Source(KeyCursor<?> cursor, Supplier<V> record, BooleanSupplier hasPassedGap, List<Span> visible) {
      this.cursor = cursor;
      this.record = record;
      this.hasPassedGap = hasPassedGap;
      this.spans = new ArrayDeque<>(direction == Direction.UP ? visible : visible.reversed());
      enterSpan();
    }

    /** A step from a span's last key could lead through a gap. */
    void advance() {
      if (direction == Direction.UP ? spans.getFirst().endsWith(key) : Arrays.equals(spans.getFirst().start(), key)) {
        spans.removeFirst();
        key = null;
      } else {
        step();
      }
      if (key == null) {
        enterSpan();
      }
    }

    private void step() {
      switch (direction) {
        case UP -> cursor.next();
        case DOWN -> cursor.previous();
      }
      if (hasPassedGap.getAsBoolean()) {
        gaps.ofDatabase().add(upTo(cursor.key(), beyond(key)));
      }
      boolean _ = takeKey();
    }

    /** Tries one step first, which costs much less than a seek. */
    void skipTo(byte[] target) {
      if (isBefore(target)) {
        advance();
      }
      while (isBefore(target)) {
        spans.addFirst(spans.removeFirst().from(target));
        enterSpan();
      }
    }

    private boolean isBefore(byte[] target) {
      return key != null && comesBefore(key, target);
    }

    private void enterSpan() {
      while (!spans.isEmpty()) {
        Span span = spans.getFirst();
        switch (direction) {
          case UP -> cursor.seek(span.start());
          case DOWN -> cursor.seekBefore(span.end());
        }
        if (hasPassedGap.getAsBoolean()) {
          gaps.ofDatabase().add(upTo(cursor.key(), direction == Direction.UP ? whole.from(span.start()) : whole.before(span.end())));
        }
        if (takeKey()) {
          return;
        }
      }
    }

    /** Takes the cursor's key if it is in the current span. Otherwise that span is done. */
    private boolean takeKey() {
      byte[] next = cursor.key();
      key = next == null || isBeyond(spans.getFirst(), next) ? null : next;
      if (key == null) {
        spans.removeFirst();
      }
      return key != null;
    }

    private boolean isBeyond(Span span, byte[] next) {
      return direction == Direction.UP ? Arrays.compareUnsigned(next, span.end()) >= 0 : Arrays.compareUnsigned(next, span.start()) < 0;
    }
  }
}
