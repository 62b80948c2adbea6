/**
 * Chunks on disk and on the wire. {@link io.flotilla.files.chunk.Blocks} and {@link io.flotilla.files.chunk.ChunkHeader} are the
 * format, and {@link io.flotilla.files.chunk.Frame} is the protocol. A {@link io.flotilla.files.chunk.Chain} is chain replication:
 * each {@link io.flotilla.files.chunk.Member} forwards and appends bytes, and confirms them once it has synced them and its
 * successor has confirmed.
 */
package io.flotilla.files.chunk;
