package io.flotilla.zookeeper.gateway;

import io.flotilla.zookeeper.tree.TreeChange;
import io.flotilla.zookeeper.wire.Watch;
import java.util.List;

/**
 * A change that concerns at least one connection. All of them share this object.
 *
 * @param watches those that the change fires, as far as any connection has subscribed to them
 * @param frame its event
 */
record Notice(TreeChange change, List<Watch> watches, byte[] frame) {}
