package io.flotilla.text;

import java.util.Optional;

/**
 * The words by which one program recognises a message of another, where the released format has no field for that. They must
 * never change. Others may write them, but only this class looks for them. Give a new fact a field instead.
 */
public final class KnownTexts {
  /** In the condition of a quarantined replica. */
  public static final String NO_COPY = "its data cannot be copied";
  /** Separates an event from its reason. */
  public static final String BECAUSE = ", because ";
  /** In the refusal of a change that another one has overtaken. */
  public static final String OUTDATED = "changed since the request was made";
  /** The refusal of a restore that has ended. */
  public static final String ALREADY_RESTORED = "this backup has already been restored into the cluster";

  private KnownTexts() {}

  public static boolean isCopyFailure(String condition) {
    return condition.contains(NO_COPY);
  }

  /** Empty if the event has no reason. */
  public static Optional<String> beforeReason(String event) {
    return event.contains(BECAUSE) ? Optional.of(event.substring(0, event.indexOf(BECAUSE))) : Optional.empty();
  }

  public static boolean isOutdated(String refusal) {
    return refusal.contains(OUTDATED);
  }

  public static boolean isAlreadyRestored(String refusal) {
    return refusal.equals(ALREADY_RESTORED);
  }
}
