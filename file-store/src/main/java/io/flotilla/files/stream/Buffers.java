package io.flotilla.files.stream;

import io.flotilla.files.chunk.Blocks;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.node.FileNode;
import io.flotilla.files.node.Permits;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;

/** Limits the memory of requests. Buffers for whole block groups are used again, because they would outlive young collections. Thread-safe. */
final class Buffers {
  private static final int WHOLE = Piece.storedBytes(Blocks.GROUP_BYTES);

  private final Permits bytes;
  private final Deque<byte[]> unused = new ConcurrentLinkedDeque<>();

  Buffers(FileNode node) {
    bytes = new Permits("bytes in transfer", node.settings().bufferBytes(), node.threads(), node.settings().requestTimeout());
  }

  /** Waits for a buffer that takes this much data, or a whole block group if that is less. It may have the bytes of another request. */
  byte[] take(long dataBytes) {
    int size = dataBytes > Piece.BLOCK_BYTES ? WHOLE : Piece.storedBytes((int) dataBytes);
    bytes.acquire(size);
    return size == WHOLE ? whole() : new byte[size];
  }

  Optional<byte[]> takeSpare() {
    return bytes.acquireSpare(WHOLE) ? Optional.of(whole()) : Optional.empty();
  }

  private byte[] whole() {
    return Objects.requireNonNullElseGet(unused.poll(), Blocks::newGroupBuffer);
  }

  void giveBack(byte[] buffer) {
    if (buffer.length == WHOLE) {
      unused.push(buffer);
    }
    bytes.release(buffer.length);
  }
}
