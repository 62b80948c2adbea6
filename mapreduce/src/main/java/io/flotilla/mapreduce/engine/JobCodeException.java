package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.text.Causes;
import java.util.Optional;

/** The job's own code threw an exception during an attempt. */
final class JobCodeException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Optional<RecordPosition> position;

  JobCodeException(Throwable thrown, Optional<RecordPosition> position) {
    super(describe(thrown), thrown);
    this.position = position;
  }

  Optional<RecordPosition> position() {
    return position;
  }

  /** If a class is missing, it will also be missing in the next attempt. */
  boolean isLasting() {
    return getCause() instanceof LinkageError;
  }

  /** Formats the exception, its causes and the place where it was thrown. */
  static String describe(Throwable thrown) {
    StackTraceElement[] frames = thrown.getStackTrace();
    String text = Causes.describe(thrown);
    return frames.length == 0 ? text : "%s (at %s)".formatted(text, frames[0]);
  }
}
