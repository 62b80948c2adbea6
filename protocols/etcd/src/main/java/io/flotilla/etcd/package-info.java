/**
 * etcd's v3 API, as a service with a group of its own. Start at {@link io.flotilla.etcd.EtcdService}.
 *
 * <p>A request passes four packages. {@code socket} takes it from gRPC or JSON. {@code wire} has its message.
 * {@code gateway} checks it and turns it into commands and queries. {@code store} is the state machine that answers
 * those. {@code snapshot} has etcd's file format.
 *
 * <p>Storage. A change's position is its revision and its number within that revision. The group stores a log of
 * changes by position, and an index by key and position. A read at a revision takes each key's newest entry up to
 * there. Counts and keys-only ranges read only the index.
 *
 * <p>Writes. The gateway sends pending writes to the leader in batches. A batch has a session and a sequence number, so
 * it can be resent to a new leader. The reply has no values. The gateway reads ranges and previous values at the
 * positions in the reply.
 *
 * <p>Reads. The first page of a range fixes the revision, and is linearizable unless the request is serializable. Later
 * pages are read at that revision, and writes continue between them. The gateway remembers how many keys remain after a
 * page, so it need not count them again. A descending range first scans the index upwards, and then reads slices from
 * last to first.
 *
 * <p>Watches. A watcher keeps only its revision in the log, and pulls the next page when its client is ready. One feed
 * per gateway reads the changed keys, and wakes the affected watchers. Progress is reported only up to the feed's
 * revision, so a partitioned node is late, but never skips an event. A progress request waits until the feed has
 * reached the highest revision that its node has reported to any client.
 *
 * <p>Threads. The port and the gateway's actor share their threads with Raft's heartbeats. So a connection reads at
 * most 16 KiB per turn, and a JSON body over 64 KiB is parsed on another thread. Sorted ranges are encoded, and events
 * are delivered, in pieces of about 256 KiB with 1 ms pauses.
 *
 * <p>Leases expire by the group's time, and each expiry takes one revision. Locks and elections run in the gateway,
 * with the same keys as etcd's Go client.
 */
package io.flotilla.etcd;
