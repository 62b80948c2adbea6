package io.flotilla.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.flotilla.http.access.AuditLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** Takes the place of a logger's appenders, and lets the thread of a {@link LogQueue} call them. Thread-safe. */
final class QueuedAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
  private static final int MAX_MESSAGE_LENGTH = 64 * 1024;

  private final LogQueue queue;
  private final LoggerContext loggers;
  private final List<Appender<ILoggingEvent>> targets;

  private QueuedAppender(LogQueue queue, Logger logger) {
    this.queue = queue;
    this.loggers = logger.getLoggerContext();
    this.targets = targetsOf(logger);
  }

  /**
   * Puts the queue before all appenders. Call it before the standard streams are replaced.
   *
   * @return writes a warning directly, whatever the log's level is
   */
  static Consumer<String> install(LogQueue queue) {
    if (!(LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root)) {
      return System.err::println; // An application that runs a node has its own backend.
    }
    for (Logger logger : root.getLoggerContext().getLoggerList()) {
      if (logger.iteratorForAppenders().hasNext()) {
        new QueuedAppender(queue, logger).replaceTargetsIn(logger);
      }
    }
    return new QueuedAppender(queue, root)::warn;
  }

  /** The appenders that write this logger's events, with or without a queue before them. */
  static List<Appender<ILoggingEvent>> targetsOf(Logger logger) {
    List<Appender<ILoggingEvent>> found = new ArrayList<>();
    logger.iteratorForAppenders().forEachRemaining(appender ->
        found.addAll(appender instanceof QueuedAppender queued ? queued.targets : List.of(appender)));
    return found;
  }

  private void replaceTargetsIn(Logger logger) {
    for (Appender<ILoggingEvent> target : targets) {
      logger.detachAppender(target);
      if (target instanceof ConsoleAppender<ILoggingEvent> console) {
        // Otherwise it would follow System.setErr, and its lines would return to the queue.
        console.setOutputStream(console.getTarget().equals("System.err") ? System.err : System.out);
      }
    }
    setContext(loggers);
    start();
    logger.addAppender(this);
  }

  @Override
  protected void append(ILoggingEvent event) {
    LoggingEvent copy = withoutArguments(event);
    long length = (long) copy.getMessage().length() + ThrowableProxyUtil.asString(copy.getThrowableProxy()).length();
    LogQueue.Kind kind = event.getLoggerName().equals(AuditLog.LOGGER) ? LogQueue.Kind.AUDIT : LogQueue.Kind.NODE;
    queue.add(kind, length * Character.BYTES, () -> write(copy));
  }

  /** An argument could change while the event waits, or keep any amount of memory in use. */
  private LoggingEvent withoutArguments(ILoggingEvent event) {
    String message = String.valueOf(event.getFormattedMessage());
    LoggingEvent copy = eventOf(event.getLoggerName(), event.getLevel(),
        message.length() > MAX_MESSAGE_LENGTH ? message.substring(0, MAX_MESSAGE_LENGTH) + "..." : message);
    copy.setInstant(event.getInstant());
    copy.setThreadName(event.getThreadName());
    copy.setMDCPropertyMap(event.getMDCPropertyMap());
    copy.setKeyValuePairs(event.getKeyValuePairs());
    if (event.getMarkerList() != null) {
      event.getMarkerList().forEach(copy::addMarker);
    }
    if (event.getThrowableProxy() instanceof ThrowableProxy thrown) {
      copy.setThrowableProxy(thrown);
    }
    return copy;
  }

  private void warn(String message) {
    write(eventOf(LogQueue.class.getName(), Level.WARN, message));
  }

  private LoggingEvent eventOf(String logger, Level level, String message) {
    return new LoggingEvent(Logger.FQCN, loggers.getLogger(logger), level, message, null, null);
  }

  private void write(ILoggingEvent event) {
    for (Appender<ILoggingEvent> target : targets) {
      target.doAppend(event);
    }
  }
}
