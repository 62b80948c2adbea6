package io.flotilla.tls;

import io.flotilla.text.Printable;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the certificates that a port refuses, and logs up to ten different ones a minute. Otherwise a client that
 * retries would fill the log. Thread-safe.
 */
public final class Refusals {
  private static final Logger LOG = LoggerFactory.getLogger(Refusals.class);
  private static final Duration PERIOD = Duration.ofMinutes(1);
  private static final int MAX_LINES_PER_PERIOD = 10;
  /** The other side chooses the subject of its certificate. */
  private static final int MAX_TEXT_LENGTH = 300;
  /** By block of settings. Like the log, they belong to the whole JVM. */
  private static final Map<String, AtomicLong> COUNTS = new ConcurrentHashMap<>();

  private final String block;
  private final LongSupplier nanos;
  private final Consumer<String> log;
  private final Set<String> logged = new HashSet<>();
  private long periodStartNanos;

  Refusals(String block) {
    this(block, System::nanoTime, LOG::warn);
  }

  Refusals(String block, LongSupplier nanos, Consumer<String> log) {
    this.block = block;
    this.nanos = nanos;
    this.log = log;
  }

  /** The live count of all ports that use this block of settings, such as {@code flotilla.http.tls}. */
  public static Number countOf(String block) {
    return counterOf(block);
  }

  private static AtomicLong counterOf(String block) {
    return COUNTS.computeIfAbsent(block, _ -> new AtomicLong());
  }

  /** {@code host} is empty if it is unknown. */
  void report(String host, String subject, String reason) {
    counterOf(block).incrementAndGet();
    String line = "refused %s at %s: %s"
        .formatted(shown(subject), host.isEmpty() ? "an unknown address" : shown(host), shown(reason));
    if (isDue(line)) {
      log.accept(block + ": " + line);
    }
  }

  private synchronized boolean isDue(String line) {
    long nowNanos = nanos.getAsLong();
    if (logged.isEmpty() || nowNanos - periodStartNanos >= PERIOD.toNanos()) {
      periodStartNanos = nowNanos;
      logged.clear();
    }
    return logged.size() < MAX_LINES_PER_PERIOD && logged.add(line);
  }

  private static String shown(String text) {
    return Printable.line(text.length() > MAX_TEXT_LENGTH ? text.substring(0, MAX_TEXT_LENGTH) + "..." : text);
  }
}
