package io.flotilla.etcd.gateway;

import io.flotilla.net.Allowance;
import java.time.Duration;
import java.util.Optional;

/**
 * The gateway's part of {@code flotilla.etcd}. {@code application.conf} explains each value.
 *
 * @param sweepDelay how long reads in progress can go on after a compaction
 * @param retention empty if only clients compact the history
 */
public record GatewaySettings(Duration requestTimeout, int maxOperations, Allowance watchers, long maxAnswerBytes,
    Duration sweepDelay, Optional<Duration> retention) {
  private static final int MAX_ALLOWANCE_BYTES = 8 * 1024;
  private static final int ALLOWANCE_FRACTION = 16;

  /** What a connection may hold of answers, whatever the others hold. */
  public long answerAllowanceBytes() {
    return Math.min(MAX_ALLOWANCE_BYTES, maxAnswerBytes / ALLOWANCE_FRACTION);
  }
}
