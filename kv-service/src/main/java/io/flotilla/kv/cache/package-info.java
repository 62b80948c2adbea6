/**
 * A node's side of near-caches. {@link io.flotilla.kv.cache.NearCaches} takes a {@link io.flotilla.kv.CacheHold} in all
 * groups of a prefix. In each group, {@code store.CacheHolds} makes writers wait for it. The node keeps no state, so a
 * cache may send each request to another node.
 */
package io.flotilla.kv.cache;
