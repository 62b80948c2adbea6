package io.flotilla.traffic;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Logs the slow requests of one port: ten at once, and then one per second. Thread-safe. */
final class SlowRequestLog {
  private final Delays disk;
  private final Delays loops;
  private final Consumer<String> log;
  private final LogLimiter limiter = new LogLimiter(10, Duration.ofSeconds(1));
  private final AtomicLong count = new AtomicLong();

  SlowRequestLog(Delays disk, Delays loops, Consumer<String> log) {
    this.disk = disk;
    this.loops = loops;
    this.log = log;
  }

  void onSlow(ServedRequest request, long uptimeNanos) {
    count.incrementAndGet();
    limiter.maybeAdmit(uptimeNanos).ifPresent(skipped ->
        log.accept(lineOf(request, uptimeNanos) + (skipped == 0 ? "" : " suppressed=" + skipped)));
  }

  long count() {
    return count.get();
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

  private static String quote(String text) {
    return Names.quote(text, ServedRequest.MAX_KEY_LENGTH);
  }
}
