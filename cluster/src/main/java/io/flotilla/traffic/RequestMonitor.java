package io.flotilla.traffic;

import com.typesafe.config.Config;
import io.flotilla.settings.SettingsReader;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;

/** Receives the requests of all ports of a node. It counts them by client and key, and logs the slow and refused ones. Thread-safe. */
public final class RequestMonitor implements RequestListener {
  public static final String LOGGER = "flotilla.slow-requests";
  public static final String REFUSALS_LOGGER = "flotilla.refusals";

  /** A node's traffic, in no order. It has one total for each port with traffic. */
  public record Report(Duration window, List<Usage> rows) {}

  private final long thresholdNanos;
  private final LongSupplier uptimeNanos;
  private final Delays disk = new Delays();
  private final Delays loops = new Delays();
  private final Map<ClientPort, RecentUsage> usage = new EnumMap<>(ClientPort.class);
  private final Map<ClientPort, SlowRequestLog> slow = new EnumMap<>(ClientPort.class);
  private final Map<ClientPort, Map<Refusal.Kind, RefusalLog>> refusals = new EnumMap<>(ClientPort.class);

  /** The lines are no warnings, because the first requests of a healthy JVM are slow too, and a refusal is no fault of the node. */
  public RequestMonitor(Duration threshold, LongSupplier clockNanos) {
    this(threshold, clockNanos, line -> LoggerFactory.getLogger(LOGGER).info("{}", line),
        line -> LoggerFactory.getLogger(REFUSALS_LOGGER).info("{}", line));
  }

  RequestMonitor(Duration threshold, LongSupplier clockNanos, Consumer<String> slowLog, Consumer<String> refusalLog) {
    long startNanos = clockNanos.getAsLong();
    this.uptimeNanos = () -> clockNanos.getAsLong() - startNanos;
    this.thresholdNanos = threshold.isZero() ? Long.MAX_VALUE : threshold.toNanos();
    for (ClientPort port : ClientPort.values()) {
      usage.put(port, new RecentUsage(port));
      slow.put(port, new SlowRequestLog(disk, loops, slowLog));
      refusals.put(port, new EnumMap<>(Refusal.Kind.class));
      for (Refusal.Kind kind : Refusal.Kind.values()) {
        refusals.get(port).put(kind, new RefusalLog(refusalLog));
      }
    }
  }

  /** Reads the duration from which a request is slow. Zero turns the log off. */
  public static Duration thresholdOf(Config root) {
    return SettingsReader.of(root).duration("flotilla.slow-requests.threshold", Duration.ZERO, Duration.ofHours(1));
  }

  @Override
  public void onServed(ServedRequest request) {
    long nowNanos = uptimeNanos.getAsLong();
    usage.get(request.port()).add(request, nowNanos);
    if (request.kind() == ServedRequest.Kind.TIMED && request.durationNanos() >= thresholdNanos) {
      slow.get(request.port()).onSlow(request, nowNanos);
    }
  }

  @Override
  public void onRefused(Refusal refusal) {
    refusals.get(refusal.port()).get(refusal.kind()).onRefused(refusal, uptimeNanos.getAsLong());
  }

  /** An operation of a disk has taken this long, and may still be in progress. */
  public void onDiskDelay(long nanos) {
    disk.onSample(nanos, uptimeNanos.getAsLong());
  }

  /** A task has been waiting this long for its event loop. */
  public void onLoopLag(long nanos) {
    loops.onSample(nanos, uptimeNanos.getAsLong());
  }

  /** Includes the requests that the rate limit has kept out of the log. */
  public long slowRequests(ClientPort port) {
    return slow.get(port).count();
  }

  /** This can take milliseconds, so do not call it on an event loop. */
  public Report lastMinute() {
    long nowNanos = uptimeNanos.getAsLong();
    List<Usage> rows = usage.values().stream().flatMap(port -> port.rows(nowNanos).stream()).toList();
    return new Report(LastMinute.window(nowNanos), Usage.sum(rows));
  }
}
