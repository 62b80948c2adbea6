package io.flotilla.scenarios.zookeeper.comparison;

/**
 * All that the comparison lets differ. The code that avoids or masks a difference refers to it here. "What differs" in
 * {@code docs/zookeeper.md} has those that users notice. {@link DifferenceExamples} shows those that can be shown on
 * demand.
 */
enum Difference {
  /** Zxids, times and session ids are compared by their order. Passwords and the nonces of SASL are random. */
  NUMBERS,
  /**
   * ZooKeeper sends sets in the order of a hash table: children, ephemeral znodes, identities, the entries that
   * {@code auth} becomes, and the events at the end of a session.
   */
  ORDER_OF_SETS,
  /** Answers that need no tree repeat the zxid of the last answer. {@code setWatches} gets its own zxid back. */
  ZXID_IN_OWN_ANSWERS,
  /**
   * Answers that need no tree may pass an event. A ping's answer may also pass other answers. In ZooKeeper, that of
   * {@code auth} may.
   */
  OWN_ANSWERS_DO_NOT_WAIT,
  /** A bug of ZooKeeper: it may check a write against the ACL from before a {@code setACL} in the same pipeline. */
  PIPELINED_SET_ACL,
  /** Containers and TTL znodes end by another schedule. Scripts wait for their end. */
  SCHEDULE_OF_ENDS,
  /** ZooKeeper's {@code setWatches} reports changes of znodes that the client may not read. */
  MISSED_EVENTS_NEED_READ,
  /** If opcode and flags of a create contradict each other, ZooKeeper checks by the flags but stores by the opcode. */
  FLAGS_DECIDE,
  /**
   * A null path is always -5, and any other null text or list is empty. In ZooKeeper, that depends on where its code
   * meets the null.
   */
  NULL_FIELDS,
  /** ZooKeeper accepts a sign, or more than three digits, for a number in an id of the scheme {@code ip}. */
  ODD_NUMBER_IN_ADDRESS,
  /** A bug of ZooKeeper: for the empty path, {@code getAllChildrenNumber} also counts the root. */
  COUNT_OF_EMPTY_PATH,
  /** A bug of ZooKeeper: if a {@code multiRead} has only writes or a null path, its -5 is followed by the results so far. */
  ERRORS_HAVE_NO_BODY,
  /** Clients can send ZooKeeper the opcodes that it uses for itself, -10 and 20. */
  INTERNAL_OPCODES,
  /** ZooKeeper closes the connection if it cannot decode {@code auth} or {@code sasl}. */
  CUT_AUTHENTICATION,
  /** A handshake with a wrong password makes ZooKeeper close the session's present connection. */
  WRONG_PASSWORD_HARMS_NO_CONNECTION,
  /** A reconnect with a shorter timeout moves the session's deadline back in ZooKeeper only. */
  DEADLINES_NEVER_MOVE_BACK,
  /** ZooKeeper closes the socket of a client that has seen a higher zxid. Flotilla says "expired". */
  ZXID_FROM_THE_FUTURE
}
