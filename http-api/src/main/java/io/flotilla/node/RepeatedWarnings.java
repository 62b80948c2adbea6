package io.flotilla.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.flotilla.persistence.kryo.MessageRefusal;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import org.slf4j.Marker;

/**
 * Logs the same warning or error at most once a minute. Otherwise a foreign node, whose messages are all refused, would
 * fill the log with many lines a second. An expected {@link MessageRefusal} is not logged at all. Thread-safe.
 */
public final class RepeatedWarnings extends TurboFilter {
  private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();
  private static final int MAX_KEPT = 256;

  private final LongSupplier nanos;
  /** When each text was last logged, oldest first. */
  private final SequencedMap<String, Long> loggedNanos = new LinkedHashMap<>();

  /** Called by Logback. */
  public RepeatedWarnings() {
    this(System::nanoTime);
  }

  RepeatedWarnings(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Logback also calls this without a format, to ask whether a level is enabled. */
  @Override
  public FilterReply decide(Marker marker, Logger logger, Level level, String format, Object[] values, Throwable cause) {
    if (format == null || !level.isGreaterOrEqual(Level.WARN)) {
      return FilterReply.NEUTRAL;
    }
    boolean isExpected = cause instanceof MessageRefusal refusal && refusal.isExpected();
    return !isExpected && isDue(format + Arrays.toString(values) + cause) ? FilterReply.NEUTRAL : FilterReply.DENY;
  }

  private synchronized boolean isDue(String text) {
    long now = nanos.getAsLong();
    Long last = loggedNanos.get(text);
    if (last != null && now - last < QUIET_NANOS) {
      return false;
    }
    loggedNanos.putLast(text, now);
    if (loggedNanos.size() > MAX_KEPT) {
      loggedNanos.pollFirstEntry();
    }
    return true;
  }
}
