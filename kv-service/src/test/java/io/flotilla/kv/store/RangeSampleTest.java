package io.flotilla.kv.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.ShardLoad;
import io.flotilla.kv.Key;
import io.flotilla.kv.MoveQuery;
import io.flotilla.kv.RangeSize;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RangeSampleTest {
  private final TreeStore store = new TreeStore();

  @Test
  void fewKeysAreCounted() {
    fill(100);
    assertThat(RangeSample.of(store, new KeyRange("", "")).size()).isEqualTo(new RangeSize(100, 1_600, Optional.of(key(50))));
    assertThat(RangeSample.of(store, new KeyRange("000010", "000020")).size()).isEqualTo(new RangeSize(10, 160, Optional.of(key(15))));
    assertThat(RangeSample.of(store, new KeyRange("000010", "000011")).size()).isEqualTo(new RangeSize(1, 16, Optional.empty()));
    assertThat(RangeSample.of(store, new KeyRange("a", "")).size()).isEqualTo(new RangeSize(0, 0, Optional.empty()));
  }

  @Test
  void manyKeysAreEstimated() {
    fill(100_000);
    RangeSize size = RangeSample.of(store, new KeyRange("010000", "060000")).size();
    assertThat(size.keys()).isCloseTo(50_000, within(100L));
    assertThat(size.sizeBytes()).isCloseTo(800_000, within(2_000L));
    assertThat(Integer.parseInt(size.middle().orElseThrow().toString())).isCloseTo(35_000, within(100));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({"apple apricot banana berry, b", "aa-long ab-long, ab", "a ab, ab", "xä1 xö1, xö", "{a}1 {a}2 {a}3 {a}4 {b}1, {b", "{a} {a}1 {a}2,", "alone,"})
  void theSplitPointIsShortAndKeepsUnitsWhole(String keys, String point) {
    Arrays.stream(keys.split(" ")).forEach(key -> store.put(Key.of(key).utf8(), new Versioned(new byte[100], 1, 1, 1, Optional.empty())));

    assertThat(RangeSample.of(store, new KeyRange("", "")).splitPoint(0)).isEqualTo(Optional.ofNullable(point));
  }

  @Test
  void aBusyShardHasAMiddleUnlessOneKeyGetsTheLoad() {
    UsedKeys used = new UsedKeys();
    for (int i = 0; i < 30_000; i++) {
      used.add(Key.of(List.of("a", "b", "x").get(i % 3)).utf8());
    }

    List<ShardLoad> loads = used.loadOf(
        new MoveQuery.MeasureShards(List.of(new KeyRange("", "m"), new KeyRange("m", "")), 0, Duration.ofSeconds(2)), store).shards();

    assertThat(loads.getFirst().operationsPerSecond()).isCloseTo(10_000, within(100L));
    assertThat(loads).extracting(ShardLoad::busyMiddle).containsExactly(Optional.of("b"), Optional.empty());
  }

  private void fill(int count) {
    for (int i = 0; i < count; i++) {
      store.put(key(i).utf8(), new Versioned(new byte[10], 1, 1, 1, Optional.empty()));
    }
  }

  private static Key key(int number) {
    return Key.of("%06d".formatted(number));
  }
}
