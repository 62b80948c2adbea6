package io.flotilla.raft.machine.layers;

import io.flotilla.persistence.KeyCursor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** One scan over layers and a database. It jumps over cleared spans, so their size costs no time. */
public final class MergedScan<V> {
  public enum Direction { UP, DOWN }

  private final RecordForm<V> form;
  private final Direction direction;
  /** The newest first. */
  private final List<Source> sources = new ArrayList<>();
  /** Null at the end. */
  private byte[] currentKey;
  private V currentRecord;

  /** The layers are ordered from the newest to the oldest. */
  MergedScan(RecordForm<V> form, List<Layer<V>> layers, Optional<? extends KeyCursor<byte[]>> database, Span span,
      Direction direction) {
    this.form = form;
    this.direction = direction;
    List<Span> visible = span.isEmpty() ? List.of() : List.of(span);
    for (Layer<V> layer : layers) {
      KeyCursor<V> cursor = layer.tree().cursor();
      sources.add(new Source(cursor, cursor::value, visible));
      visible = layer.cleared().cutOutOf(visible);
    }
    if (database.isPresent()) {
      sources.add(new Source(database.get(), () -> DiskRecords.decode(form, database.get().value()), visible));
    }
    findRecord();
  }

  /** The current key, or null at the end. */
  public byte[] key() {
    return currentKey;
  }

  public V record() {
    return currentRecord;
  }

  public void next() {
    passCurrentKey();
    findRecord();
  }

  /** Moves a scan upwards to the first record that is not below the target. The records in between cost no time. */
  public void skipTo(byte[] target) {
    for (Source source : sources) {
      source.skipTo(target);
    }
    findRecord();
  }

  private void findRecord() {
    for (Source first = first(); first != null; first = first()) {
      currentKey = first.key;
      currentRecord = first.record.get();
      if (!form.isMarker(currentRecord)) {
        return;
      }
      passCurrentKey();
    }
    currentKey = null;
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
    /** The cursor is in the first one. */
    private final Deque<Span> spans;
    /** Null at the end. */
    private byte[] key;

    Source(KeyCursor<?> cursor, Supplier<V> record, List<Span> visible) {
      this.cursor = cursor;
      this.record = record;
      this.spans = new ArrayDeque<>(direction == Direction.UP ? visible : visible.reversed());
      enterSpan();
    }

    void advance() {
      switch (direction) {
        case UP -> cursor.next();
        case DOWN -> cursor.previous();
      }
      if (!takeKey()) {
        enterSpan();
      }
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
        switch (direction) {
          case UP -> cursor.seek(spans.getFirst().start());
          case DOWN -> cursor.seekBefore(spans.getFirst().end());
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
