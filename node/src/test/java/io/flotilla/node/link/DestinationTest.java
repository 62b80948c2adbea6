package io.flotilla.node.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class DestinationTest {
  private final Destination destination = new Destination();
  private final long startNanos = System.nanoTime();

  @Test
  void noAttemptBeginsWhileAnotherIsInProgress() {
    assertThat(beginsAtSecond(0)).isTrue();
    assertThat(beginsAtSecond(60)).isFalse();

    destination.onAttemptEnded();

    assertThat(beginsAtSecond(60)).isTrue();
  }

  @Test
  void thePauseBetweenFailedAttemptsDoublesUpToEightSeconds() {
    int second = 0;
    assertThat(beginsAtSecond(second)).isTrue();
    for (int pause : new int[] {1, 2, 4, 8, 8}) {
      destination.onAttemptEnded();
      second += pause;
      assertThat(beginsAtSecond(second - 1)).isFalse();
      assertThat(beginsAtSecond(second)).isTrue();
    }
  }

  private boolean beginsAtSecond(int second) {
    return destination.maybeBeginAttempt(startNanos + Duration.ofSeconds(second).toNanos());
  }
}
