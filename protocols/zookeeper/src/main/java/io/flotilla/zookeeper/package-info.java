/**
 * ZooKeeper's protocol, so that its clients can use Flotilla. {@link io.flotilla.zookeeper.ZooKeeperService} is the entry to the
 * service. A request passes the packages in this order: {@code socket} reads its frame, {@code gateway} decides when it runs, and
 * {@code tree} applies it on each replica. {@code wire} has the formats that all three use.
 *
 * <p>Requests. The gateway sends a connection's requests to the tree in request batches of at most 1,000 or 128 KiB.
 * A batch of reads goes to the node's own replica. A batch of writes goes to the leader, with the small reads among and after them.
 * One batch is in progress at a time, which keeps the order. A write
 * batch is one numbered command whose responses the session keeps, so it can be resent to a new leader. If no response
 * arrives within two thirds of the session timeout, the gateway closes the socket. It reports no error, because the
 * write may still be applied.
 *
 * <p>Large responses. A response that does not fit into a message between nodes is sent in pieces. A replica computes
 * it once and keeps it until the last piece, so it shows one point in time. If another replica takes over, the gateway
 * starts again.
 *
 * <p>Sessions. A session's id is the index of the entry that created it. Each reconnect gives it a new epoch, so a late
 * write from the old connection has no effect. Ten times a second, a gateway renews the sessions that it has heard
 * from. Sessions do not count down while there is no leader, so they survive a restart of all nodes.
 *
 * <p>A client must stop trusting its locks before its session can expire, even if its node is partitioned. It does so
 * after two thirds of the timeout without a frame. So the gateway sends frames only within a third of the timeout after
 * it sent the last confirmed renewal. After three quarters of the timeout, it closes the socket, so that the client has
 * time to fail over.
 *
 * <p>Watches. The gateway keeps the watches, and pulls the tree's changes from its replica. A response waits until this
 * feed has reached its zxid, so a client gets the event before it sees the new data. Each replica keeps the latest 16
 * MiB of changes. If neither that replica nor the leader has a gateway's position, the gateway closes its connections with
 * watches, and their clients set the watches again.
 */
package io.flotilla.zookeeper;
