package io.flotilla.traffic;

import java.util.List;

/**
 * What a port reports of a request. No component may contain a value, a token or a password.
 *
 * @param operation in the protocol's words, such as {@code Put} or {@code setData}
 * @param keys the keys, prefixes or paths. An empty text stands for none
 * @param user empty if the client has not authenticated
 * @param status in the protocol's words, such as {@code 504} or {@code DEADLINE_EXCEEDED}
 * @param throttledNanos the part of the duration that it has waited for admission
 */
public record ServedRequest(ClientPort port, Kind kind, String operation, List<String> keys, String user, ClientAddress address,
    long requestBytes, long responseBytes, String status, long durationNanos, long throttledNanos) {
  /** Keys are cut after this many characters, so a port need not decode more than one further character. */
  public static final int MAX_KEY_LENGTH = 200;

  public ServedRequest {
    keys = List.copyOf(keys);
  }

  /** A request with at most one key, which was not throttled. */
  public ServedRequest(ClientPort port, Kind kind, String operation, String key, String user, ClientAddress address,
      long requestBytes, long responseBytes, String status, long durationNanos) {
    this(port, kind, operation, List.of(key), user, address, requestBytes, responseBytes, status, durationNanos, 0);
  }

  /** The first key. Empty if there is none. */
  public String key() {
    return keys.isEmpty() ? "" : keys.getFirst();
  }

  /** How a report counts. */
  public enum Kind {
    /** A request that has ended, also by a failure or because its client has left. */
    TIMED,
    /** A request that waits on purpose, such as a watch or a lock. It is never slow. */
    WAITING,
    /** Bytes of an open stream, such as a watch's events. They do not count as a request. */
    STREAMED
  }
}
