package io.flotilla.files.stream;

import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.node.FileNode;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.random.RandomGenerator;

/** Begins a node's writes and reads, and has what they share. Thread-safe. */
public final class Streams {
  final FileNode node;
  final Buffers buffers;
  final ChunkPool pool;
  final Pins pins;
  final UnsyncedBytes unsynced;
  final LongAdder bytesIn = new LongAdder();
  final LongAdder bytesOut = new LongAdder();

  /** {@code random} gives the seeds of chunks. */
  public Streams(FileNode node, RandomGenerator random) {
    this.node = node;
    this.buffers = new Buffers(node);
    this.pool = new ChunkPool(node, random);
    this.pins = new Pins(node, pool);
    this.unsynced = new UnsyncedBytes(node.settings().maxUnsyncedBytes());
  }

  public int maxLongWrites() {
    return pool.maxLongWrites;
  }

  public Draft write(long maxBytes) {
    return new Draft(this, maxBytes);
  }

  public ObjectStream read(NamespaceReply.Found found, long from, long length) {
    return new ObjectStream(this, found.object().pieces(), found.chunks(), from, length).pinned();
  }

  /** For a backup, whose own pin holds all pieces. It may read slices of them. */
  public ObjectStream readUnpinned(List<Piece> pieces) {
    return new ObjectStream(this, pieces, List.of(), 0, Piece.lengthOf(pieces));
  }

  /** Renews the pins when it is time, and seals the chunks that the node has left. Only one thread may call this. */
  public void renewPins() {
    pins.renew();
  }

  /** The data that this node has written for clients since its start. */
  public long bytesIn() {
    return bytesIn.sum();
  }

  public long bytesOut() {
    return bytesOut.sum();
  }
}
