package io.flotilla.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Marker;

/**
 * Logs the same warning or error at most once a minute, and at most ten that differ only in their numbers. Otherwise a foreign node or a
 * failing disk would fill the log with many lines a second. Thread-safe.
 */
public final class RepeatedWarnings extends TurboFilter {
  private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();
  private static final int MAX_KEPT = 256;
  private static final int MAX_OF_A_KIND = 10;
  private static final Pattern NUMBERS = Pattern.compile("\\d+");

  /** The texts of one kind that were logged in the minute from {@code sinceNanos} on. */
  private record Logged(long sinceNanos, Set<String> texts) {}

  private final LongSupplier nanos;
  /** By their text without numbers, oldest first. */
  private final SequencedMap<String, Logged> kinds = new LinkedHashMap<>();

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
    String text = format + Arrays.toString(values) + cause;
    return isDue(text) ? FilterReply.NEUTRAL : FilterReply.DENY;
  }

  private synchronized boolean isDue(String text) {
    long now = nanos.getAsLong();
    String kind = NUMBERS.matcher(text).replaceAll("");
    Logged logged = kinds.get(kind);
    if (logged == null || now - logged.sinceNanos >= QUIET_NANOS) {
      logged = new Logged(now, new HashSet<>());
      kinds.putLast(kind, logged);
    }
    if (kinds.size() > MAX_KEPT) {
      kinds.pollFirstEntry();
    }
    return logged.texts.size() < MAX_OF_A_KIND && logged.texts.add(text);
  }
}
