package io.flotilla.cluster.health;

import io.flotilla.codec.Since;
import java.util.Locale;
import java.util.Optional;

/**
 * Something that is wrong with a node that runs. A quarantine ends with a repair, and the others end with their cause.
 *
 * @param part the subject of a sentence, such as "the disk"
 * @param groupId present for a state machine and for a replica
 * @param detail the reason and the cure of a quarantine; otherwise empty
 */
@Since(5)
public record NodeCondition(Kind kind, String part, Optional<String> groupId, String detail) {
  public enum Kind {
    STALLED_DISK, STALLED_FILES_DISK, STALLED_STATE_MACHINE, FULL_DISK, FULL_STORE, QUARANTINED_REPLICA, STOPPING;

    /** The name in JSON and in metrics. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** A condition of the whole node. */
  public NodeCondition(Kind kind, String part) {
    this(kind, part, Optional.empty(), "");
  }

  /** {@code reason} is a clause about the replica, such as "it has lost entries". */
  public static NodeCondition quarantined(String nodeId, String groupId, String reason) {
    return new NodeCondition(Kind.QUARANTINED_REPLICA, "the replica of " + groupId, Optional.of(groupId),
        "%s; to replace it and keep a copy, run: flotilla nodes repair %s".formatted(reason, nodeId));
  }

  /** A full node still serves reads and deletions, so it must keep its clients. */
  public boolean isFull() {
    return kind == Kind.FULL_DISK || kind == Kind.FULL_STORE;
  }

  public boolean isStall() {
    return !isFull() && !isQuarantine() && !isStopping();
  }

  /** The node still works, but will soon be gone. */
  public boolean isStopping() {
    return kind == Kind.STOPPING;
  }

  /** The node still forwards requests to the group's other replicas. */
  public boolean isQuarantine() {
    return kind == Kind.QUARANTINED_REPLICA;
  }

  /** Whether the node's replica of this group is stalled. */
  public boolean stalls(String group) {
    return kind == Kind.STALLED_DISK || (kind == Kind.STALLED_STATE_MACHINE && groupId.equals(Optional.of(group)));
  }

  public boolean quarantines(String group) {
    return isQuarantine() && groupId.equals(Optional.of(group));
  }

  /** Whether the node's replica of this group cannot work. */
  public boolean disables(String group) {
    return stalls(group) || quarantines(group);
  }

  /** A sentence without its full stop. */
  public String text() {
    return part + switch (kind) {
      case STALLED_DISK, STALLED_FILES_DISK, STALLED_STATE_MACHINE -> " is stalled";
      case FULL_DISK, FULL_STORE -> " is full";
      case QUARANTINED_REPLICA -> " is quarantined: " + detail;
      case STOPPING -> " is stopping";
    };
  }

  /** The same for the end of the condition. */
  public String textOfEnd() {
    return part + switch (kind) {
      case STALLED_DISK, STALLED_FILES_DISK, STALLED_STATE_MACHINE -> " works again";
      case FULL_DISK, FULL_STORE -> " has room again";
      case QUARANTINED_REPLICA -> " has been removed from quarantine, and a copy is kept";
      case STOPPING -> " keeps running";
    };
  }

  /** Whether both are the same condition, perhaps with other details. */
  public boolean isLike(NodeCondition other) {
    return kind == other.kind && part.equals(other.part);
  }
}
