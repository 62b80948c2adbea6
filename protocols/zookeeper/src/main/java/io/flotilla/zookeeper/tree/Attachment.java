package io.flotilla.zookeeper.tree;

/**
 * A session as one connection has it.
 *
 * @param epoch the index of the entry that gave the session to this connection. Requests with an older epoch have no effect
 */
public record Attachment(long sessionId, long epoch) {}
