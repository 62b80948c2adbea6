package io.flotilla.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RankedSetTest {
  private int comparisons;
  private final RankedSet<Integer> set = new RankedSet<>((one, other) -> {
    comparisons++;
    return Integer.compare(one, other);
  });

  @Test
  void itAgreesWithATreeSet() {
    Random random = new Random(1);
    NavigableSet<Integer> model = new TreeSet<>();
    for (int step = 0; step < 5_000; step++) {
      int element = random.nextInt(200);
      boolean isGrowing = step / 500 % 2 == 0;
      if (random.nextInt(10) < (isGrowing ? 8 : 1)) {
        set.put(element);
        model.add(element);
      } else {
        set.delete(element);
        model.remove(element);
      }
      assertThat(set.stream().toList()).isEqualTo(List.copyOf(model));
      assertThat(set.rankOf(element)).isEqualTo(model.headSet(element).size());
      if (!model.isEmpty()) {
        assertThat(List.of(set.first(), set.last())).containsExactly(model.first(), model.last());
      }
    }
  }

  /** Each level of a balanced tree has at most three quarters of the weight above it. */
  @ParameterizedTest
  @ValueSource(ints = {1, -1})
  void eachRankInALongQueueTakesFewSteps(int direction) {
    IntStream.range(0, 72_000).forEach(ticket -> set.put(direction * ticket));
    IntStream.range(0, 36_000).forEach(ticket -> set.delete(direction * ticket));

    int rank = 0;
    for (int element : set) {
      comparisons = 0;
      assertThat(set.rankOf(element)).isEqualTo(rank++);
      assertThat(comparisons).isLessThan(37);
    }
    assertThat(rank).isEqualTo(36_000);
  }
}
