package io.flotilla.zookeeper.gateway;

/** Why a connection has ended. */
public enum CloseReason {
  /** The client has closed the socket, or the network has. */
  DISCONNECTED,
  SESSION_CLOSED,
  /** The connection has only asked for the server's state. */
  FOUR_LETTER_WORD,
  /** The session has expired, or another connection has it. */
  SESSION_LOST,
  /** No frame for the session's timeout, or no handshake in time. */
  SILENT,
  /** The tree has not answered in time. The outcome of the last writes is unknown. */
  NO_ANSWER,
  /** The tree no longer has the changes that the connection's watches need. */
  FEED_LOST,
  /** A wrong length, a cut header or a malformed handshake. */
  BAD_FRAME,
  UNKNOWN_OPCODE,
  /** A failed {@code auth}, SASL or TLS, or none in time where one is required. */
  NOT_AUTHENTICATED,
  /** The client does not read its frames, or the node holds too many events for it. */
  SLOW_READER,
  /** The client has stalled inside a large frame, while other frames waited for its memory. */
  SLOW_WRITER,
  TOO_MANY_CONNECTIONS,
  TOO_MANY_SESSIONS,
  TOO_MANY_WATCHES,
  /** An import or a restore has closed the tree. */
  IMPORTING,
  NODE_STOPPING,
  /** A request batch has waited too long for admission. Neither it nor any later request was applied. */
  THROTTLED,
  /** The answer to a {@code multiRead} would exceed the limit. */
  RESPONSE_TOO_LARGE
}
