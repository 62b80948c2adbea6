package io.flotilla.mapreduce.job;

import java.io.IOException;

/** An attempt has failed, and no record is the cause. The message is for users. */
public final class TaskException extends IOException {
  private static final long serialVersionUID = 1L;

  private final boolean isLasting;

  public TaskException(String message, boolean isLasting) {
    super(message);
    this.isLasting = isLasting;
  }

  /** Whether another attempt would fail too. */
  public boolean isLasting() {
    return isLasting;
  }
}
