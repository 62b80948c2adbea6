package io.flotilla.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import io.flotilla.http.Durations;
import io.flotilla.http.Problem;
import io.flotilla.http.access.AuditLog;
import io.flotilla.http.cluster.LogLevels;
import io.flotilla.traffic.RequestMonitor;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.event.EventStream;
import org.apache.pekko.event.Logging;
import org.slf4j.LoggerFactory;

/**
 * Changes Logback's levels for a limited time, and at most until the actor system stops. It accepts only loggers that
 * exist, because Logback never frees one. So its memory is bounded too. Thread-safe.
 */
final class LogbackLevels implements LogLevels {
  private static final String FLOTILLA = "io.flotilla";
  private static final String PEKKO = "org.apache.pekko";
  /** These loggers record what administrators do, so no change may silence them. */
  private static final List<String> PROTECTED = List.of(AuditLog.LOGGER, LogbackLevels.class.getName());

  private record Timed(Change change, CompletableFuture<?> timer) {}

  private final LoggerContext loggers;
  private final EventStream pekko;
  private final Function<Duration, CompletableFuture<?>> timers;
  private final Logger log;
  private final Level configuredRoot;
  private final int configuredPekko;
  private final SortedMap<String, Timed> inForce = new TreeMap<>();
  /** The level of each logger before its first change. Empty: inherited. */
  private final Map<String, Optional<Level>> originals = new HashMap<>();
  private boolean isClosed;

  LogbackLevels(LoggerContext loggers, ActorSystem system, Function<Duration, CompletableFuture<?>> timers) {
    this.loggers = loggers;
    this.pekko = system.eventStream();
    this.timers = timers;
    this.log = loggers.getLogger(LogbackLevels.class);
    this.configuredRoot = loggers.getLogger(Logger.ROOT_LOGGER_NAME).getLevel();
    this.configuredPekko = pekko.logLevel();
    // With a level of its own, a logger ignores the changes of its parents.
    log.setLevel(Level.INFO);
    loggers.getLogger(AuditLog.LOGGER).setLevel(Level.INFO);
    var _ = loggers.getLogger(RequestMonitor.LOGGER); // Otherwise it would be unknown until the first slow request.
    var _ = loggers.getLogger(RequestMonitor.REFUSALS_LOGGER);
    system.registerOnTermination((Runnable) this::close);
  }

  /** Empty if an application runs the node with another backend. */
  static Optional<LogLevels> of(ActorSystem system) {
    return LoggerFactory.getILoggerFactory() instanceof LoggerContext loggers
        ? Optional.of(new LogbackLevels(loggers, system, LogbackLevels::after)) : Optional.empty();
  }

  private static CompletableFuture<?> after(Duration time) {
    return new CompletableFuture<>().completeOnTimeout(null, time.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public String configured() {
    return configuredRoot.toString().toLowerCase(Locale.ROOT);
  }

  @Override
  public synchronized List<Change> changes() {
    return inForce.values().stream().map(Timed::change).toList();
  }

  @Override
  public synchronized void change(String logger, org.slf4j.event.Level level, Duration time) {
    if (isClosed) {
      throw Problem.unavailable("the node is stopping", 1).refused();
    }
    String name = fullName(logger);
    if (PROTECTED.contains(name) && Level.convertAnSLF4JLevel(level).isGreaterOrEqual(Level.WARN)) {
      throw Problem.badRequest("logger: %s records administrative changes, so its level must be debug or info"
          .formatted(name)).refused();
    }
    Instant until = Instant.now().plus(time).truncatedTo(ChronoUnit.SECONDS);
    Timed timed = new Timed(new Change(name, level, until), timers.apply(time));
    Timed replaced = inForce.put(name, timed);
    if (replaced != null) {
      replaced.timer().cancel(false);
    }
    log.info("The log level of '{}' is {} for {}", name, level, Durations.format(time));
    apply();
    var _ = timed.timer().thenRun(() -> end(timed));
  }

  @Override
  public synchronized void reset() {
    List.copyOf(inForce.values()).forEach(this::end);
  }

  /** Otherwise a node that restarts in this process would take the changed levels for the configured ones. */
  private synchronized void close() {
    isClosed = true;
    reset();
  }

  private synchronized void end(Timed timed) {
    if (inForce.remove(timed.change().logger(), timed)) {
      timed.timer().cancel(false);
      apply();
      log.info("The temporary log level of '{}' has ended", timed.change().logger());
    }
  }

  private String fullName(String given) {
    return given.equalsIgnoreCase(ALL) || given.equalsIgnoreCase(Logger.ROOT_LOGGER_NAME) ? ALL
        : LoggerNames.resolve(given, loggers.getLoggerList().stream().map(Logger::getName).toList());
  }

  private void apply() {
    Map<String, Level> wanted = wantedLevels();
    wanted.keySet().forEach(name -> originals.putIfAbsent(name, Optional.ofNullable(loggers.getLogger(name).getLevel())));
    originals.forEach((name, original) -> loggers.getLogger(name).setLevel(wanted.getOrDefault(name, original.orElse(null))));
    // Pekko drops the lines below pekko.loglevel before it asks Logback. Fully open, it leaves the decision to Logback.
    boolean concernsPekko = wanted.keySet().stream().anyMatch(name -> name.startsWith(PEKKO));
    pekko.setLogLevel(concernsPekko ? Logging.DebugLevel() : configuredPekko);
  }

  private Map<String, Level> wantedLevels() {
    Map<String, Level> wanted = new HashMap<>();
    changes().forEach(change -> wanted.put(change.logger(), Level.convertAnSLF4JLevel(change.level())));
    Level forAll = wanted.remove(ALL);
    if (forAll != null) {
      // The debug lines of libraries may quote whole messages, with values and tokens.
      wanted.put(Logger.ROOT_LOGGER_NAME, forAll.isGreaterOrEqual(Level.INFO) ? forAll : Level.INFO);
      wanted.putIfAbsent(FLOTILLA, forAll);
    }
    return wanted;
  }
}
