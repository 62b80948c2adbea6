package io.flotilla.files.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raft.machine.layers.Span;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class GapsTest {
  @Test
  void aKnownGapNeverHasARow() {
    Random random = new Random(1);
    Gaps gaps = new Gaps();
    NavigableSet<Long> rows = new TreeSet<>(Set.of(200L));
    int hits = 0;
    for (int turn = 0; turn < 20_000; turn++) {
      long key = random.nextInt(200);
      if (random.nextInt(20) == 0) {
        rows.add(key);
        gaps.onAdded(KeyBytes.of(key));
      } else if (random.nextBoolean()) {
        rows.remove(key);
      } else {
        Span known = gaps.take(KeyBytes.of(key));
        assertThat(rows).noneMatch(row -> known.contains(KeyBytes.of(row)));
        hits += known.isEmpty() ? 0 : 1;
        gaps.add(new Span(known.start(), KeyBytes.of(rows.ceiling(key))));
      }
    }
    assertThat(hits).isGreaterThan(1_000);
  }
}
