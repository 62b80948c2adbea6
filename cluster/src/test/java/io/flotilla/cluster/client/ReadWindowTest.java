package io.flotilla.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The budget is 1,024 KiB, and the largest reply has 256 KiB. */
class ReadWindowTest {
  private static final long KIB = 1024;

  private final ReadWindow window = new ReadWindow(1024 * KIB, 256 * KIB);

  @ParameterizedTest(name = "after {1} answers of {0} KiB: {2} at a time")
  @CsvSource({
      "0, 0, 4",        // nothing is known yet, so each reply may have the maximum size
      "256, 100, 4",
      "100, 100, 10",
      "0, 100, 128",    // each reply counts as at least 8 KiB
      "0, 3, 4",        // three small replies lower the expected size only a little
      "512, 1, 2"})     // larger than the maximum: an item of a scan with a long key
  void recentAnswersDetermineTheNumberOfConcurrentReads(long kib, int answers, int expected) {
    IntStream.range(0, answers).forEach(_ -> window.onAnswer(kib * KIB));
    assertThat(IntStream.range(0, 1000).filter(_ -> window.enter(read())).count()).isEqualTo(expected);
  }

  @Test
  void aSingleLargeAnswerHasAnEffectForAWhile() {
    IntStream.range(0, 100).forEach(_ -> window.onAnswer(1));
    window.onAnswer(256 * KIB);
    IntStream.range(0, 5).forEach(_ -> window.onAnswer(1));
    assertThat(IntStream.range(0, 1000).filter(_ -> window.enter(read())).count()).isLessThan(8);
  }

  @Test
  void afterAPauseTheMaximumSizeIsExpected() {
    IntStream.range(0, 100).forEach(_ -> window.onAnswer(1));
    window.onPause();
    assertThat(IntStream.range(0, 1000).filter(_ -> window.enter(read())).count()).isEqualTo(4);
  }

  @Test
  void waitingReadsAreSentInOrderWhenOthersComplete() {
    List<PendingRequest> reads = new ArrayList<>();
    for (int i = 0; i < 7; i++) {
      reads.add(read());
      assertThat(window.enter(reads.get(i))).isEqualTo(i < 4);
    }
    assertThat(window.leave(reads.get(5))).as("it only waited").isEmpty();
    assertThat(window.leave(reads.get(0))).containsExactly(reads.get(4));
    assertThat(window.enter(read())).as("not before those that wait").isFalse();
    assertThat(window.leave(reads.get(1))).containsExactly(reads.get(6));
  }

  @Test
  void atLeastOneReadIsInProgress() {
    window.onAnswer(5000 * KIB);
    PendingRequest first = read();
    PendingRequest second = read();
    assertThat(window.enter(first)).isTrue();
    assertThat(window.enter(second)).isFalse();
    assertThat(window.leave(first)).containsExactly(second);
  }

  private PendingRequest read() {
    GroupRequest query = new GroupRequest("g1", GroupRequest.Kind.QUERY, new byte[0], Duration.ZERO, false);
    return new PendingRequest(query, new GroupState(window, window), 0, new CompletableFuture<>());
  }
}
