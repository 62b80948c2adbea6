package io.flotilla.zookeeper.tree;

import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.EventType;
import java.util.List;
import java.util.Optional;

/**
 * The answer to one request.
 *
 * @param zxid that of the tree after the request
 * @param body as it goes to the client
 * @param watches one for each watch that the request asks for, in its order. None if the request has failed and sets no watch
 */
public record Answer(long zxid, ErrorCode error, byte[] body, List<WatchOutcome> watches) {
  private static final byte[] NO_BODY = new byte[0];
  private static final int OVERHEAD_BYTES = 48;

  public Answer {
    watches = List.copyOf(watches);
  }

  /** What becomes of a watch: it is set, it is not set, or it fires at once because the client has missed an event. */
  public enum WatchOutcome {
    SET, NOT_SET, CREATED, DELETED, DATA_CHANGED, CHILDREN_CHANGED;

    public Optional<EventType> missedEvent() {
      return switch (this) {
        case SET, NOT_SET     -> Optional.empty();
        case CREATED          -> Optional.of(EventType.CREATED);
        case DELETED          -> Optional.of(EventType.DELETED);
        case DATA_CHANGED     -> Optional.of(EventType.DATA_CHANGED);
        case CHILDREN_CHANGED -> Optional.of(EventType.CHILDREN_CHANGED);
      };
    }
  }

  static Answer of(long zxid, byte[] body) {
    return new Answer(zxid, ErrorCode.OK, body, List.of());
  }

  public static Answer withoutBody(long zxid, ErrorCode error) {
    return new Answer(zxid, error, NO_BODY, List.of());
  }

  public Answer withBody(byte[] next) {
    return new Answer(zxid, error, next, watches);
  }

  /** At least the size in a reply. */
  public int sizeBytes() {
    int bytes = OVERHEAD_BYTES + body.length;
    for (WatchOutcome watch : watches) {
      bytes += 1 + watch.name().length();
    }
    return bytes;
  }
}
