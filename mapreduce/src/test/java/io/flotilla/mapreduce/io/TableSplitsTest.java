package io.flotilla.mapreduce.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.row.TableKeys;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.TablePlace;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TableSplitsTest {
  private static final TablePlace WEB = TablePlace.of("table:web").orElseThrow();

  private static List<InputRange> rangesFor(String... firstKeys) {
    List<InputSplit> keySplits =
        Stream.of(firstKeys).map(key -> new InputSplit(List.of(new InputRange.KeyRange(key, "")))).toList();
    return TableSplits.of(WEB, keySplits).stream().flatMap(split -> split.ranges().stream()).toList();
  }

  private static InputRange rows(String first, String before) {
    return new InputRange.TableRange(WEB, first, before);
  }

  @Test
  void cutsLieBetweenRowsAndLeaveNoGap() {
    assertThat(rangesFor(WEB.keyPrefix(), TableKeys.ofColumn("web", "b}", "f:1"), TableKeys.ofColumn("web", "b}", "f:2"),
        TableKeys.ofRow("web", "c"), WEB.keyPrefix() + "~no column"))
        .containsExactly(rows("", "b}"), rows("b}", "c"), rows("c", ""));
  }

  @Test
  void theShortestBorderBetweenTwoRowsGivesACut() {
    assertThat(rangesFor(WEB.keyPrefix(), TableKeys.ofRowsFrom("web", "com.f")))
        .containsExactly(rows("", "com.f"), rows("com.f", ""));
  }

  @Test
  void aSmallOrEmptyTableIsOneSplit() {
    assertThat(rangesFor(WEB.keyPrefix())).containsExactly(rows("", ""));
  }
}
