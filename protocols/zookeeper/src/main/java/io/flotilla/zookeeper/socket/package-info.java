/**
 * The TCP port, on Netty. {@link io.flotilla.zookeeper.socket.ZooKeeperPort} accepts connections. For each, {@code Inbox} cuts the
 * bytes into frames, and {@code NettySocket} connects them to the gateway. {@code SlicedWrites} shows how much a client has read.
 * A {@code FairBudget} limits the memory of all connections.
 * Everything runs on the port's one thread, except the methods that the gateway calls.
 */
package io.flotilla.zookeeper.socket;
