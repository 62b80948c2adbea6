package io.flotilla.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaceTest {
  private static final RaftSettings SETTINGS = new RaftSettings(Duration.ofMillis(50), Duration.ofMillis(300), Duration.ofMillis(600),
      1 << 20, 100, 64, Duration.ofMillis(200));
  private static final long MILLI = 1_000_000;

  /** Sends one window after another over a link, and returns the last pace. */
  private static Pace after(Pace first, int rounds, long bytesPerSecond, long roundTripMillis) {
    Pace pace = first;
    for (int round = 1; round <= rounds; round++) {
      long bytes = pace.windowBytes(SETTINGS);
      pace = pace.sent(round, bytes, 0).answered(round, roundTripMillis * MILLI + 1000 * MILLI * bytes / bytesPerSecond, 0, SETTINGS);
    }
    return pace;
  }

  @ParameterizedTest
  @CsvSource({"2500000, 1, 250000, 400000", "2500000, 200, 250000, 500000", "1000000000, 1, 16777216, 16777216", "50000, 1, 65536, 65536"})
  void theWindowFitsTheLink(long bytesPerSecond, long roundTripMillis, long leastBytes, long mostBytes) {
    assertThat(after(Pace.FIRST, 30, bytesPerSecond, roundTripMillis).windowBytes(SETTINGS)).isBetween(leastBytes, mostBytes);
  }

  @Test
  void theWindowShrinksWhenTheLinkBecomesSlow() {
    assertThat(after(after(Pace.FIRST, 30, 1_000_000_000, 1), 10, 2_500_000, 1).windowBytes(SETTINGS)).isLessThan(300_000);
  }

  @Test
  void smallMessagesChangeNeitherTheRateNorTheTimeout() {
    Pace sent = Pace.FIRST.sent(1, 100, 0);

    assertThat(sent.extraNanos()).isZero();
    assertThat(sent.timedOut()).isEqualTo(Pace.FIRST);
    assertThat(sent.answered(1, 5_000 * MILLI, 0, SETTINGS).bytesPerSecond()).isEqualTo(Pace.FIRST.bytesPerSecond());
  }

  @Test
  void aLargeMessageFillsTheWindowAndGetsMoreTimeAfterEachTimeout() {
    Pace sent = Pace.FIRST.sent(1, 1 << 20, 0);

    assertThat(sent.hasRoom(SETTINGS)).isFalse();
    assertThat(sent.timedOut().sent(1, 1 << 20, 0).extraNanos()).isEqualTo(2 * sent.extraNanos()).isPositive();
  }
}
