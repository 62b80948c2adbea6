package io.flotilla.mapreduce.io;

import io.flotilla.kv.row.TableKeys;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.TablePlace;
import java.util.ArrayList;
import java.util.List;

/** Moves the cuts of {@link KeySplits} to the beginnings of rows. Otherwise two tasks would each get a part of a row. */
final class TableSplits {
  private TableSplits() {}

  /** Returns at least one split. {@code keySplits} cover the table's keys, in order. */
  static List<InputSplit> of(TablePlace place, List<InputSplit> keySplits) {
    List<String> cuts = keySplits.stream().flatMap(split -> split.ranges().stream())
        .flatMap(range -> TableKeys.rowAt(((InputRange.KeyRange) range).firstKey()).stream()).distinct().toList();
    List<InputSplit> splits = new ArrayList<>();
    for (int i = 0; i <= cuts.size(); i++) {
      String first = i == 0 ? "" : cuts.get(i - 1);
      String before = i == cuts.size() ? "" : cuts.get(i);
      splits.add(new InputSplit(List.of(new InputRange.TableRange(place, first, before))));
    }
    return splits;
  }
}
