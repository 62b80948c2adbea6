/**
 * The bytes of requests. A {@link io.flotilla.files.stream.Draft} cuts a body into block groups, and gives them to an {@code OpenChunk} of
 * the node's {@code ChunkPool}. An {@link io.flotilla.files.stream.ObjectStream} reads pieces. {@code Pins} keeps the chunks and
 * pieces of running requests in the namespace.
 */
package io.flotilla.files.stream;
