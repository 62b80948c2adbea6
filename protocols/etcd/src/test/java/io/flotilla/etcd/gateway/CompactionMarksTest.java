package io.flotilla.etcd.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.etcd.store.Condition;
import io.flotilla.etcd.store.Operation;
import io.flotilla.etcd.store.Transaction;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompactionMarksTest {
  private final CompactionMarks marks = new CompactionMarks();

  @ParameterizedTest
  @CsvSource({"compact_rev_key, 19, false, true", "compact_rev_key, 20, false, false", "compact_rev_key2, 1, false, false",
      "compact_rev_key, 1, true, false"})
  void aMarkPutsOnlyARevision(String key, int valueBytes, boolean putsOtherwise, boolean isMark) {
    Operation.Put put = new Operation.Put(key.getBytes(UTF_8), new byte[valueBytes], 0);
    Transaction transaction =
        new Transaction(List.of(Condition.createdAt(put.key(), 0)), List.of(put), List.of(putsOtherwise ? put : new Operation.Read(0)));

    assertThat(CompactionMarks.isMark(transaction)).isEqualTo(isMark);
  }

  @Test
  void onlyTheCompactionOfAMarkMakesRoomForAnother() {
    assertThat(admitManyFrom(1, -1)).isEqualTo(CompactionMarks.MAX_ABOVE_FLOOR);
    assertThat(admitManyFrom(5_000, 4)).isEqualTo(3);
    assertThat(admitManyFrom(10_000, 9_000)).isEqualTo(CompactionMarks.MAX_ABOVE_FLOOR);
  }

  private long admitManyFrom(long revision, long floor) {
    return LongStream.range(revision, revision + 2L * CompactionMarks.MAX_ABOVE_FLOOR).filter(at -> marks.maybeAdmit(at, floor)).count();
  }
}
