package io.flotilla.zookeeper.gateway;

import io.flotilla.codec.Since;

/**
 * The connection that has a session at one node.
 *
 * @param epoch of its attachment. A node may not have noticed yet that a connection with a higher epoch has the session
 * @param address the client's {@code host:port}
 */
@Since(5)
public record SessionClient(long sessionId, long epoch, String node, String address) {}
