package io.flotilla.traffic;

import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Logs one kind of refusal of one port: twenty lines at once, and then one in ten seconds. A repeated refusal gets one
 * line per minute. Otherwise one client that retries would use up the lines of all others. Thread-safe.
 */
final class RefusalLog {
  private static final long REPEAT_NANOS = Duration.ofMinutes(1).toNanos();
  private static final int MAX_REASON_LENGTH = 300;
  /** A user may put a token where a name or an id belongs. */
  private static final Pattern SECRET = Pattern.compile("\\p{XDigit}{32,}");

  /** It has no port number, because a client that retries often reconnects. */
  private record Topic(String host, String user, String reason) {}

  private final Consumer<String> log;
  private final LogLimiter limiter = new LogLimiter(20, Duration.ofSeconds(10));
  /** When each topic of the last minute was logged. The limiter bounds its size. */
  private final Map<Topic, Long> loggedNanos = new HashMap<>();
  private long suppressed;

  RefusalLog(Consumer<String> log) {
    this.log = log;
  }

  void onRefused(Refusal refusal, long nowNanos) {
    String user = Names.cut(refusal.user(), ServedRequest.MAX_KEY_LENGTH);
    Topic topic = new Topic(refusal.address().host(), user, Names.cut(refusal.reason(), MAX_REASON_LENGTH));
    maybeAdmit(topic, nowNanos).ifPresent(skipped -> log.accept(lineOf(refusal, skipped)));
  }

  /** If a line is due, returns the number of refusals that got none since the last line. */
  private synchronized OptionalLong maybeAdmit(Topic topic, long nowNanos) {
    Long lastNanos = loggedNanos.get(topic);
    boolean isRepeated = lastNanos != null && nowNanos - lastNanos < REPEAT_NANOS;
    if (isRepeated || limiter.maybeAdmit(nowNanos).isEmpty()) {
      suppressed++;
      return OptionalLong.empty();
    }
    loggedNanos.values().removeIf(nanos -> nowNanos - nanos >= REPEAT_NANOS);
    loggedNanos.put(topic, nowNanos);
    long skipped = suppressed;
    suppressed = 0;
    return OptionalLong.of(skipped);
  }

  private static String lineOf(Refusal refusal, long skipped) {
    String line = String.join(" ", "refused:",
        "port=" + refusal.port().label(),
        "kind=" + refusal.kind().name().toLowerCase(Locale.ROOT),
        "address=" + refusal.address().hostAndPort(),
        "user=" + quote(refusal.user(), ServedRequest.MAX_KEY_LENGTH),
        "reason=" + quote(refusal.reason(), MAX_REASON_LENGTH));
    return line + (refusal.setting().isEmpty() ? "" : " setting=" + refusal.setting())
        + (skipped == 0 ? "" : " suppressed=" + skipped);
  }

  private static String quote(String text, int maxLength) {
    return Names.quote(SECRET.matcher(text).replaceAll("..."), maxLength);
  }
}
