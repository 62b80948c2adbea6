package io.flotilla.raft.machine;

import io.flotilla.codec.Level;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A committed entry cannot be decoded, although its leader has checked it. So another version wrote it, and other replicas may have
 * applied it. This replica must stop. Otherwise it would silently lose a write.
 */
public final class UnknownEntryException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final Logger LOG = LoggerFactory.getLogger(UnknownEntryException.class);

  /** For a machine's {@code apply}. The replica stops and keeps its data, and the operator sees the message. */
  public UnknownEntryException(String message) {
    super(message);
  }

  /** For a group whose kind this node does not know, so that it can read none of its entries. */
  public static UnknownEntryException ofKind(String kind) {
    return new UnknownEntryException(
        "this node has no service for groups of the kind %s; start the program that the other nodes run".formatted(kind));
  }

  /**
   * Handles an entry that cannot be decoded. Returns only at level 1, whose leaders may have appended any bytes of a client. There the entry
   * must have no effect, as on the replicas of that level.
   */
  public static void throwUnlessUnchecked(long index, int level, String reason) {
    if (level > Level.FIRST) {
      throw new UnknownEntryException(
          "this version cannot read the entry at index %d of level %d (%s); start the version that the other nodes run"
              .formatted(index, level, reason));
    }
    LOG.warn("The entry at index {} cannot be decoded and has no effect: {}", index, reason);
  }
}
