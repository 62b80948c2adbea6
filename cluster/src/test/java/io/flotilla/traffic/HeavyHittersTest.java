package io.flotilla.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeavyHittersTest {
  private final HeavyHitters counted = new HeavyHitters();
  private final List<Usage> added = new ArrayList<>();

  @Test
  void countsAreExactUpToTheCapacity() {
    for (int i = 0; i < 1000; i++) {
      add("n" + i % HeavyHitters.CAPACITY, i);
    }
    assertThat(rows()).containsExactlyInAnyOrderElementsOf(Usage.sum(added));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void amongManyNamesEachCountIsTooLowByAtMostA33rdOfItsTotal(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < 20_000; i++) {
      int draw = random.nextInt(1000);
      if (draw < 2) {
        add("large", 50_000);
      } else if (draw < 200 && i > 10_000) {
        add("late", 1);
      } else {
        add("n" + random.nextInt(1 << random.nextInt(20)), random.nextInt(1000));
      }
    }
    long bytes = added.stream().mapToLong(Usage::bytes).sum();
    Map<String, Usage> found = rows().stream().collect(Collectors.toMap(Usage::name, row -> row));
    assertThat(found).containsKeys("large", "late").hasSizeLessThanOrEqualTo(HeavyHitters.CAPACITY);
    for (Usage exact : Usage.sum(added)) {
      Usage row = found.getOrDefault(exact.name(), usage("", 0, 0));
      assertThat(exact.requests() - row.requests()).isBetween(0L, added.size() / 33L);
      assertThat(exact.bytes() - row.bytes()).isBetween(0L, bytes / 33);
    }
  }

  private void add(String name, long bytes) {
    counted.add(name, 1, bytes);
    added.add(usage(name, 1, bytes));
  }

  private List<Usage> rows() {
    return counted.rows(ClientPort.REST, Usage.Dimension.USER);
  }

  private static Usage usage(String name, long requests, long bytes) {
    return new Usage(ClientPort.REST, Usage.Dimension.USER, name, requests, bytes);
  }
}
