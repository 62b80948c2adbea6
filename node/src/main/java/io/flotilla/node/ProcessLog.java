package io.flotilla.node;

import io.flotilla.http.cluster.LogLevels;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Sends all that a node's process logs or prints through one {@link LogQueue}. Otherwise a full pipe or a frozen disk
 * would stop each thread that logs. An embedded node does not install it, because the log belongs to the application.
 */
final class ProcessLog {
  private static final LogQueue QUEUE = new LogQueue(2 * 1024 * 1024);
  private static final Duration FLUSH_LIMIT = Duration.ofSeconds(3);

  private static boolean isInstalled;

  private ProcessLog() {}

  static synchronized void install() {
    if (isInstalled) {
      return;
    }
    isInstalled = true;
    Consumer<String> warn = QueuedAppender.install(QUEUE);
    System.setOut(QueuedStream.of(QUEUE, System.out));
    System.setErr(QueuedStream.of(QUEUE, System.err));
    Thread.ofPlatform().name("flotilla-log").daemon().start(() -> QUEUE.writeAll(warn));
    Runtime.getRuntime().addShutdownHook(new Thread(ProcessLog::flush, "flotilla-log-flush"));
  }

  /** Empty for an embedded node, which may not even have Logback. */
  static synchronized Optional<LogLevels> levels(ActorSystem<?> system) {
    return isInstalled ? LogbackLevels.of(system.classicSystem()) : Optional.empty();
  }

  /** Waits for the queued lines before the process ends. Gives up if the log is blocked. */
  static void flush() {
    try {
      QUEUE.flush(FLUSH_LIMIT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  static void bindTo(MeterRegistry registry) {
    for (LogQueue.Kind kind : LogQueue.Kind.values()) {
      FunctionCounter.builder("flotilla.log.dropped.lines", QUEUE, queue -> (double) queue.dropped(kind))
          .description("lines that were dropped because the log was blocked or too slow")
          .tag("log", kind.name().toLowerCase(Locale.ROOT))
          .register(registry);
    }
  }
}
