package io.flotilla.etcd.gateway;

import java.time.Duration;
import java.util.Optional;

/**
 * The gateway's part of {@code flotilla.etcd}. {@code application.conf} explains each value.
 *
 * @param sweepDelay how long reads in progress can go on after a compaction
 * @param retention empty if only clients compact the history
 */
public record GatewaySettings(Duration requestTimeout, int maxOperations, int maxWatchers, long maxAnswerBytes,
    Duration sweepDelay, Optional<Duration> retention) {}
