/**
 * The key-value state machine. Start at {@link io.flotilla.kv.store.KvStateMachine}. Its state has three parts. {@code Records} executes reads and
 * writes on a {@code TreeStore}, an in-memory tree with cheap consistent views. {@code Sessions} ensures that each write is applied only once.
 * {@code Moves} knows which keys the group serves. {@code SnapshotFormat} writes and reads all three.
 *
 * <p>Rules: this package uses no Pekko, clock or random source. Equal commands in the same order give equal states, replies and snapshot bytes. This
 * does not depend on a replica's configuration, because each command contains the limits that it needs.
 */
package io.flotilla.kv.store;
