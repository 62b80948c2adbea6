package io.flotilla.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.OutputStreamAppender;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import io.flotilla.settings.SettingsReader;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * The block {@code flotilla.log}. It is applied before the other keys are read, because reading them may log warnings.
 *
 * @param level empty: the one that Logback has from {@code logback.xml} and the system properties
 */
record LogSettings(Format format, Optional<Threshold> level) {
  enum Format { TEXT, JSON }

  enum Threshold { DEBUG, INFO, WARN, ERROR }

  private static final String FORMAT = "flotilla.log.format";
  private static final String LEVEL = "flotilla.log.level";

  /** Reads the operator's keys, which need not be resolved. */
  static LogSettings from(Config operator) {
    checkJvmOption(LEVEL);
    checkJvmOption("pekko.log.level");
    Config resolved = operator.withFallback(ConfigFactory.defaultReference())
        .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
    SettingsReader reader = SettingsReader.of(resolved);
    boolean hasLevel = !resolved.getValue(LEVEL).origin().equals(ConfigFactory.defaultReference().getValue(LEVEL).origin());
    return new LogSettings(reader.choice(FORMAT, Format.class),
        hasLevel ? Optional.of(reader.choice(LEVEL, Threshold.class)) : Optional.empty());
  }

  /** Refuses an unknown level in a system property of {@code logback.xml}. Logback would silently take it for DEBUG. */
  private static void checkJvmOption(String property) {
    String given = System.getProperty(property);
    if (given != null && Level.toLevel(given, null) == null) {
      throw new IllegalArgumentException("JVM option -D%s=%s: must be debug, info, warn or error".formatted(property, given));
    }
  }

  /** Whether these resolved keys ask for JSON. Never fails, so that a failure can be reported in the right format. */
  static boolean wantsJson(Config given) {
    return given.hasPath(FORMAT) && given.getAnyRef(FORMAT).equals("json");
  }

  void apply() {
    if (!(LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root)) {
      return; // An application that runs a node has its own backend.
    }
    level.ifPresent(threshold -> root.setLevel(Level.valueOf(threshold.name())));
    QueuedAppender.targetsOf(root).forEach(appender -> {
      if (format == Format.JSON && appender instanceof OutputStreamAppender<ILoggingEvent> stream) {
        stream.setEncoder(new JsonLines());
      }
      if (appender instanceof ConsoleAppender<ILoggingEvent> console && console.getTarget().equals("System.err") && SystemdPriorities.areRead()) {
        console.setEncoder(new SystemdPriorities(console.getEncoder()));
      }
    });
  }
}
