package io.flotilla.kv.client;

import com.typesafe.config.Config;
import io.flotilla.cluster.client.RoutingSettings;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.WriteCommand;
import io.flotilla.settings.SettingsReader;
import java.time.Duration;

/**
 * The block {@code flotilla.kv}. The comments in {@code application.conf} explain each key.
 *
 * @param bounds the limits that are part of each write
 */
public record KvSettings(WriteCommand.Bounds bounds, Duration requestTimeout, Duration attemptTimeout,
    Duration silenceTimeout, int maxPendingOperations, long maxPendingBytes, long maxPendingAnswerBytes) {
  private static final String BLOCK = "flotilla.kv";
  private static final long MIB = 1024 * 1024;

  /**
   * Reads the block.
   *
   * @throws IllegalArgumentException if a value is missing, malformed or out of range; the message contains the key, the value and the range
   */
  public static KvSettings from(Config config) {
    SettingsReader reader = SettingsReader.ofBlock(config, BLOCK);
    WriteCommand.Bounds bounds = new WriteCommand.Bounds(
        reader.size("max-value-size", 1, 64 * MIB),
        reader.duration("session-timeout", Duration.ofMinutes(1), Duration.ofDays(7)).toMillis(),
        reader.size("max-session-size", MIB, 64 * 1024 * MIB),
        reader.size("history-size", 0, 1024 * MIB));
    return new KvSettings(bounds,
        reader.duration("request-timeout", Duration.ofMillis(100), Duration.ofMinutes(1)),
        reader.duration("attempt-timeout", Duration.ofMillis(50), Duration.ofMinutes(1)),
        reader.duration("silence-timeout", Duration.ofMillis(50), Duration.ofMinutes(1)),
        reader.integer("max-pending-operations", 1, 1_000_000),
        reader.size("max-pending-size", MIB, 64 * 1024 * MIB),
        reader.size("max-pending-answer-size", MIB, 64 * 1024 * MIB));
  }

  public KvSettings {
    requireOrder("silence-timeout", silenceTimeout, "attempt-timeout", attemptTimeout);
    requireOrder("attempt-timeout", attemptTimeout, "request-timeout", requestTimeout);
    if (maxPendingBytes < bounds.maxValueBytes()) {
      throw new IllegalArgumentException("%s.max-pending-size (%d bytes) must hold a value of %s.max-value-size (%d bytes)"
          .formatted(BLOCK, maxPendingBytes, BLOCK, bounds.maxValueBytes()));
    }
  }

  /** A copy with another time limit for requests. */
  KvSettings withRequestTimeout(Duration limit) {
    return new KvSettings(bounds, limit, attemptTimeout, silenceTimeout, maxPendingOperations, maxPendingBytes, maxPendingAnswerBytes);
  }

  /** The settings of the router. */
  public RoutingSettings routing() {
    return new RoutingSettings(attemptTimeout, silenceTimeout, maxPendingAnswerBytes, Math.max(bounds.maxValueBytes(), KvLimits.MAX_PAGE_BYTES));
  }

  private static void requireOrder(String shorterKey, Duration shorter, String longerKey, Duration longer) {
    if (shorter.compareTo(longer) > 0) {
      throw new IllegalArgumentException("%s.%s (%d ms) must not be longer than %s.%s (%d ms)"
          .formatted(BLOCK, shorterKey, shorter.toMillis(), BLOCK, longerKey, longer.toMillis()));
    }
  }
}
