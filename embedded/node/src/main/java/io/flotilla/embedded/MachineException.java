package io.flotilla.embedded;

/** A command or a query for a {@link MachineGroup} has no reply. {@link #outcome} says whether it had an effect. */
public final class MachineException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** What has happened to the command or the query. */
  public enum Outcome {
    /** It had no effect, and never will. It may succeed if it is sent again. */
    NOT_APPLIED,
    /** The command may have been applied, or may still be. Repeat it only with the same {@code SessionStamp}. */
    UNKNOWN,
    /** The machine threw an exception. The message has its class and text. */
    THROWN,
    /** The machine has applied the command, or answered the query, but its reply has more than 1 MiB. */
    REPLY_TOO_LARGE
  }

  private final Outcome outcome;
  private final boolean isFull;

  MachineException(Outcome outcome, String message) {
    this(outcome, message, false);
  }

  MachineException(Outcome outcome, String message, boolean isFull) {
    super(message);
    this.outcome = outcome;
    this.isFull = isFull;
  }

  public Outcome outcome() {
    return outcome;
  }

  /** Whether the group has refused this call because its state, its sessions or its disks are full. An immediate retry is useless then. */
  public boolean isFull() {
    return isFull;
  }
}
