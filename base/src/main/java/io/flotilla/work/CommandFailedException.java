package io.flotilla.work;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;

/** A command failed for an expected reason. The user sees only the message, and the exit status is 1. */
public final class CommandFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public CommandFailedException(String message) {
    super(message);
  }

  public CommandFailedException(String message, Throwable cause) {
    super(message, cause);
  }

  /** The message for a file that cannot be used. */
  public static String describe(FileSystemException failure) {
    String kind = failure instanceof AccessDeniedException ? "permission denied"
        : failure.getClass().getSimpleName().replace("Exception", "");
    return "%s cannot be used: %s".formatted(failure.getFile(), failure.getReason() == null ? kind : failure.getReason());
  }
}
