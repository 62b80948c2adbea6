package io.flotilla.traffic;

import io.flotilla.text.Printable;
import java.time.Duration;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Logs the slow requests of one port: ten at once, and then one per second. Thread-safe. */
final class SlowRequestLog {
  private static final int BURST = 10;
  private static final long NANOS_PER_LINE = Duration.ofSeconds(1).toNanos();

  private final Delays disk;
  private final Delays loops;
  private final Consumer<String> log;
  /** The uptime at which the lines so far no longer count against the limit. */
  private long paidNanos;
  private long suppressed;
  private long count;

  SlowRequestLog(Delays disk, Delays loops, Consumer<String> log) {
    this.disk = disk;
    this.loops = loops;
    this.log = log;
  }

  void onSlow(ServedRequest request, long uptimeNanos) {
    maybeAdmit(uptimeNanos).ifPresent(skipped ->
        log.accept(lineOf(request, uptimeNanos) + (skipped == 0 ? "" : " suppressed=" + skipped)));
  }

  synchronized long count() {
    return count;
  }

  /** If a line is due, returns the number of requests that got none since the last line. */
  private synchronized OptionalLong maybeAdmit(long uptimeNanos) {
    count++;
    if (paidNanos - uptimeNanos > (BURST - 1) * NANOS_PER_LINE) {
      suppressed++;
      return OptionalLong.empty();
    }
    paidNanos = Math.max(paidNanos, uptimeNanos) + NANOS_PER_LINE;
    long skipped = suppressed;
    suppressed = 0;
    return OptionalLong.of(skipped);
  }

  private String lineOf(ServedRequest request, long uptimeNanos) {
    long beganNanos = uptimeNanos - request.durationNanos();
    long throttledMillis = Duration.ofNanos(request.throttledNanos()).toMillis();
    return String.join(" ", "slow request:",
        "duration=" + Duration.ofNanos(request.durationNanos()).toMillis() + "ms",
        "port=" + request.port().label(),
        "operation=" + quote(request.operation()),
        "key=" + quote(request.key()),
        "user=" + quote(request.user()),
        "address=" + request.address().hostAndPort(),
        "request_bytes=" + request.requestBytes(),
        "response_bytes=" + request.responseBytes(),
        "status=" + quote(request.status().toLowerCase(Locale.ROOT)), // A search for ERROR must find only that level.
        "disk=" + describe(disk, beganNanos),
        "loop=" + describe(loops, beganNanos)) + (throttledMillis == 0 ? "" : " throttled=" + throttledMillis + "ms");
  }

  private static String describe(Delays delays, long sinceNanos) {
    return delays.longestSince(sinceNanos).map(longest -> "slow(" + longest.toMillis() + "ms)").orElse("ok");
  }

  /** A key must forge neither a field nor a line, also with the logging backend of an application. */
  private static String quote(String text) {
    String escaped = Names.cut(text, ServedRequest.MAX_KEY_LENGTH).replace("\\", "\\\\").replace("\"", "\\\"");
    return '"' + Printable.line(escaped) + '"';
  }
}
