package io.flotilla.cluster.health;

import io.flotilla.codec.Since;
import java.util.Locale;

/**
 * Something that is wrong with a node that runs. It ends by itself once its cause is gone.
 *
 * @param part the subject of a sentence, such as "the disk". That of a state machine ends with its group's id
 */
@Since(HealthProtocol.LEVEL)
public record NodeCondition(Kind kind, String part) {
  public enum Kind {
    STALLED_DISK, STALLED_FILES_DISK, STALLED_STATE_MACHINE, FULL_DISK, FULL_STORE;

    /** The name in JSON and in metrics. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** A full node still serves reads and deletions, so it must keep its clients. */
  public boolean isFull() {
    return kind == Kind.FULL_DISK || kind == Kind.FULL_STORE;
  }

  public boolean isStall() {
    return !isFull();
  }

  /** Whether the node's replica of this group cannot work. */
  public boolean stalls(String groupId) {
    return kind == Kind.STALLED_DISK || (kind == Kind.STALLED_STATE_MACHINE && part.endsWith(" " + groupId));
  }

  /** A sentence without its full stop. */
  public String text() {
    return part + (isFull() ? " is full" : " is stalled");
  }
}
