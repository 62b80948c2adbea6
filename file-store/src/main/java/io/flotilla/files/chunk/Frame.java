package io.flotilla.files.chunk;

import io.flotilla.codec.RecordCodec;
import io.flotilla.files.namespace.ChunkPort;
import io.flotilla.files.namespace.Piece;
import java.util.List;

/** The messages of the chunk port. A connection begins with {@link Hello}. Then it carries questions, or the writes of one chunk. */
public sealed interface Frame {
  RecordCodec<Frame> CODEC = RecordCodec.of(Frame.class);

  record Hello(String secret) implements Frame {}

  /** The receiver becomes a member, and creates the file. Only this connection ever writes to it. */
  record Begin(long chunk, List<ChunkPort> successors) implements Frame {}

  /** The blocks of the block group follow the frame. */
  record Write(Piece run) implements Frame {}

  /** Asks for {@link Confirmed} or {@link Failed}. */
  record Sync() implements Frame {}

  /** The sender and all later members have synced all writes. */
  record Confirmed() implements Frame {}

  record Failed(String node, String reason) implements Frame {}

  /** Asks for {@link Good}, or {@link Failed} if the file cannot be read. */
  record Read(Piece run) implements Frame {}

  /** The block group's blocks before the first bad one follow the frame. */
  record Good(int length) implements Frame {}

  /**
   * Asks for the node's {@link Status}, or {@link Failed} if its disk is stalled. With {@code scrubsNow}, the node first
   * begins to check all its chunks.
   */
  record Probe(boolean scrubsNow) implements Frame {}

  record Status(NodeStatus status) implements Frame {}
}
