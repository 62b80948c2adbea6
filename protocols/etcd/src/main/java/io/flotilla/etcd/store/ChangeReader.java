package io.flotilla.etcd.store;

import io.flotilla.raft.machine.layers.LayeredRecords;
import io.flotilla.raft.machine.layers.MergedScan;
import io.flotilla.raft.machine.layers.RecordsView;
import io.flotilla.raft.machine.layers.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the changes that {@link Versions} has written, in their order and without values. */
record ChangeReader(LayeredRecords<byte[]> rows) {
  /**
   * Offers the changes from one position to before another to the visitor.
   *
   * @return the position of the change that the visitor has refused, or else {@code to}
   */
  Position visit(Position from, Position to, Predicate<Change> takes) {
    Span span = new Span(Rows.log(from), Rows.log(to));
    try (RecordsView<byte[]> view = isInTopLayerFrom(from) ? rows.readTopLayer() : rows.read(span)) {
      for (MergedScan<byte[]> scan = view.open(span, MergedScan.Direction.UP); scan.key() != null; scan.next()) {
        Position position = Rows.positionInLog(scan.key());
        if (!takes.test(Rows.changeOf(position, scan.record()))) {
          return position;
        }
      }
      return to;
    }
  }

  /** The positions of these keys' changes in that part of the log. Empty if it would take more than so many rows of the index. */
  Optional<List<Position>> positionsOf(KeySpan keys, Position from, Position to, int maxRows) {
    Span span = Rows.index(keys);
    boolean isInTopLayer = isInTopLayerFrom(from);
    if (isInTopLayer && rows.exceedsInTopLayer(span, maxRows)) { // The markers that a sweep leaves could hold an event loop.
      return Optional.empty();
    }
    List<Position> found = new ArrayList<>();
    try (RecordsView<byte[]> view = isInTopLayer ? rows.readTopLayer() : rows.readAndCache(span)) {
      MergedScan<byte[]> scan = view.open(span, MergedScan.Direction.UP);
      for (int visits = 0; scan.key() != null; visits++) {
        if (visits == maxRows) {
          return Optional.empty();
        }
        Position position = Rows.positionInIndex(scan.key());
        if (position.isBefore(from)) {
          scan.skipTo(Rows.afterKeyOf(scan.key()));
        } else if (position.isBefore(to)) {
          found.add(position);
          scan.next();
        } else {
          scan.skipTo(Rows.indexBefore(Rows.keyInIndex(scan.key()), to).start());
        }
      }
    }
    Collections.sort(found);
    return Optional.of(found);
  }

  /** The change must exist. */
  Change at(Position position) {
    return Rows.changeOf(position, rows.get(Rows.log(position)));
  }

  private boolean isInTopLayerFrom(Position position) {
    return rows.isOnDisk() && isRecent(position);
  }

  /**
   * Whether there is a change at this position, and it was made after the latest spill. Then so were all later ones.
   * Its row in the log does not prove that, because {@link Versions#dropPrevious} rewrites old rows.
   */
  boolean isRecent(Position position) {
    return isInTopLayer(Rows.log(position)) && isInTopLayer(Rows.index(at(position).entry().key(), position));
  }

  private boolean isInTopLayer(byte[] row) {
    return rows.firstKeyInTopLayer(Span.only(row)) != null;
  }
}
