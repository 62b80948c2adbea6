package io.flotilla.zookeeper.tree;

/** What deletes a znode, apart from a client. */
public sealed interface ZnodeKind {
  ZnodeKind PERSISTENT = new Persistent();

  record Persistent() implements ZnodeKind {}

  /** Ends with its session. */
  record Ephemeral(long sessionId) implements ZnodeKind {}

  /** Ends when it has had a child, and has been empty for this long. */
  record Container(long delayMillis) implements ZnodeKind {}

  /** Ends when it has no children, and its data is this old. */
  record Ttl(long millis) implements ZnodeKind {}
}
