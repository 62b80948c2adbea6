/**
 * The key-value state machine. Start at {@link io.flotilla.kv.store.KvStateMachine}. {@code Store} executes requests.
 * {@code Sessions} ensures that each write is applied only once. {@code Moves} takes keys into and out of the group, with {@code CopyReader}.
 * {@code Votes} holds the group's parts of transactions, which lock their keys in {@code KeyLocks}. {@code WriteFreeze} and {@code Loader} are the
 * group's side of a backup and of a restore. {@code CacheHolds} makes writes wait for near-caches. {@code SnapshotFormat} writes and reads all of it.
 *
 * <p>In the store, a write goes through {@code BatchRun} to {@code Records} and its {@code TreeStore}. That is a tree in memory with cheap
 * consistent views. In a large store, it has only the latest changes, above the records on disk: see
 * {@link io.flotilla.raft.machine.layers}. {@code Leases} and {@code Locks} stand beside the records. All of them report their changes to {@code Revisions}, which adds them to the
 * {@code History}. {@code ChangesReader} reads the history for watchers. {@code RangeDeletion} and {@code ReversePage} each make one page of
 * a range.
 *
 * <p>A lease expires in three steps. {@code KvStateMachine.alarm} names the next deadline. {@code RaftPeer.onTimerFired} then proposes
 * {@code CheckDeadlines}. {@code Store.expireLeases} ends the lease.
 *
 * <p>Rules: this package uses no Pekko, clock or random source. Equal commands in the same order give equal states, replies and snapshot bytes. This
 * does not depend on a replica's configuration, because each command contains the limits that it needs. Only the snapshot bytes and the
 * estimates of sizes depend on whether its records are on disk.
 */
package io.flotilla.kv.store;
