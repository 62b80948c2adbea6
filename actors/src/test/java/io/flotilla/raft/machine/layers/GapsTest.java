package io.flotilla.raft.machine.layers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class GapsTest {
  private static final int KEYS = 100;
  private static final Span ALL = span(0, KEYS);

  private final Gaps gaps = new Gaps();

  @Test
  void gapsThatTouchAreUnited() {
    gaps.add(span(10, 20));
    gaps.add(span(30, 40));
    gaps.add(span(20, 30));

    assertThat(gaps.spans()).hasSize(1);
    assertThat(List.of(9, 10, 39, 40)).filteredOn(this::isVisible).containsExactly(9, 40);
  }

  @Test
  void newRecordsLeaveOnlyThePartsAroundThem() {
    gaps.add(ALL);

    List.of(50, 52, 54, 48).forEach(number -> gaps.onRecord(key(number)));

    assertThat(gaps.spans()).hasSize(2);
    assertThat(List.of(47, 48, 50, 52, 54, 55)).filteredOn(this::isVisible).containsExactly(48, 50, 52, 54);
  }

  @Test
  void theOldestGapsMakeRoom() {
    for (int start = 0; start < KEYS; start += 2) {
      gaps.add(span(start, start + 1));
    }

    assertThat(List.of(0, KEYS - 2)).filteredOn(this::isVisible).containsExactly(0);
  }

  @Test
  void noGapHasARecord() {
    Random random = new Random(1);
    TreeSet<Integer> records = new TreeSet<>(List.of(KEYS));
    for (int step = 0; step < 2000; step++) {
      int number = random.nextInt(KEYS);
      switch (random.nextInt(4)) {
        case 0 -> {
          records.add(number);
          gaps.onRecord(key(number));
        }
        case 1, 2 -> records.remove(number);
        default -> gaps.add(span(number, records.ceiling(number)));
      }
      assertThat(records.headSet(KEYS)).allMatch(this::isVisible);
    }
  }

  private boolean isVisible(int number) {
    return gaps.cutOutOf(List.of(ALL)).stream().anyMatch(span -> span.contains(key(number)));
  }

  private static Span span(int start, int end) {
    return new Span(key(start), key(end));
  }

  private static byte[] key(int number) {
    return new byte[] {(byte) number};
  }
}
