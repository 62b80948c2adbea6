package io.flotilla.etcd.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyFilterTest {
  /** Keys come and go, so the filter is full many times. It is too small for the larger index. */
  @ParameterizedTest
  @CsvSource({"20, 3000", "200, 100"})
  void aStoredKeyIsNeverAbsentButManyNewOnesAre(int size, int leastSavedSeeks) {
    Random random = new Random(1);
    KeyFilter filter = new KeyFilter(128);
    NavigableSet<byte[]> index = new TreeSet<>(Arrays::compareUnsigned);
    List<byte[]> byAge = new ArrayList<>();
    int savedSeeks = 0;
    for (int step = 0; step < 4_000; step++) {
      byte[] key = new byte[8];
      random.nextBytes(key);
      savedSeeks += filter.isSurelyAbsent(key) ? 1 : 0;
      filter.wanted().map(wanted -> index.tailSet(wanted.start()))
          .ifPresent(rest -> filter.learn(rest.stream().limit(4).toList(), rest.stream().skip(4).findFirst()));
      filter.onStored(key);
      index.add(key);
      byAge.add(key);
      if (byAge.size() > size) {
        index.remove(byAge.removeFirst());
      }
      assertThat(byAge).noneMatch(filter::isSurelyAbsent);
    }
    assertThat(savedSeeks).isGreaterThan(leastSavedSeeks);
  }
}
