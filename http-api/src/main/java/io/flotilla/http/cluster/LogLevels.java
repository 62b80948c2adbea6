package io.flotilla.http.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.slf4j.event.Level;

/** Temporary changes of a node's log levels. Thread-safe, and never blocks. */
public interface LogLevels {
  /** Stands for all loggers where a logger's name is expected. */
  String ALL = "all";

  record Change(String logger, Level level, Instant until) {}

  /** The node's level without any change, in lower case. */
  String configured();

  /** The changes in force, ordered by logger. */
  List<Change> changes();

  /**
   * Replaces any earlier change of this logger. After {@code time}, the logger has its configured level again.
   *
   * @throws io.flotilla.http.RefusedException if the logger is unknown, or must not have this level
   */
  void change(String logger, Level level, Duration time);

  /** Ends all changes. */
  void reset();
}
