package io.flotilla.kv.store;

import io.flotilla.persistence.KeyCursor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/** One scan over layers and a database. It jumps over cleared spans, so their size costs no time. */
final class MergedScan {
  enum Direction { UP, DOWN }

  private final Direction direction;
  /** The newest first. */
  private final List<Source> sources = new ArrayList<>();

  /** The layers are ordered from the newest to the oldest. */
  MergedScan(List<Layer> layers, Optional<? extends KeyCursor<byte[]>> database, Span span, Direction direction) {
    this.direction = direction;
    List<Span> visible = span.isEmpty() ? List.of() : List.of(span);
    for (Layer layer : layers) {
      KeyCursor<Versioned> cursor = layer.tree().cursor();
      sources.add(new Source(cursor, cursor::value, visible));
      visible = layer.cleared().cutOutOf(visible);
    }
    if (database.isPresent()) {
      sources.add(new Source(database.get(), () -> DiskRecords.decode(database.get().value()), visible));
    }
  }

  /** Passes the records to the visitor, until it returns false. */
  void run(BiPredicate<byte[], Versioned> visitor) {
    for (Source first = first(); first != null; first = first()) {
      byte[] key = first.key;
      Versioned record = first.record.get();
      if (record.exists() && !visitor.test(key, record)) {
        return;
      }
      for (Source source : sources) {
        if (Arrays.equals(source.key, key)) {
          source.advance();
        }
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
    private final Supplier<Versioned> record;
    /** The cursor is in the first one. */
    private final Deque<Span> spans;
    /** Null at the end. */
    private byte[] key;

    Source(KeyCursor<?> cursor, Supplier<Versioned> record, List<Span> visible) {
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
      key = cursor.key() != null && spans.getFirst().contains(cursor.key()) ? cursor.key() : null;
      if (key == null) {
        spans.removeFirst();
      }
      return key != null;
    }
  }
}
