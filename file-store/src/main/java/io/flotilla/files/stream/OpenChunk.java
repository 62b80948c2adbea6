package io.flotilla.files.stream;

import io.flotilla.files.chunk.Blocks;
import io.flotilla.files.chunk.Chain;
import io.flotilla.files.chunk.Chains;
import io.flotilla.files.chunk.ChunkHeader;
import io.flotilla.files.chunk.MemberFailure;
import io.flotilla.files.namespace.ChunkPort;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.node.FileNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * A chunk that this node writes. Requests queue their block groups, and one thread sends them along the chain. Block groups that arrive during
 * one sync share the next. After the first failure, the chunk takes nothing more. Thread-safe.
 */
final class OpenChunk {
  /** Otherwise a sync could take longer than the members' timeout. */
  private static final int MAX_SYNC_BYTES = 4 << 20;

  /** {@code failure} completes with nothing once all members have synced the block group. Until then, the buffer must not change. */
  record Write(OpenChunk chunk, Piece group, byte[] buffer, CompletableFuture<Optional<String>> failure) {}

  final long id;
  final long seed;
  final List<ChunkPort> members;
  final long openedNanos;

  private final FileNode node;
  private final Deque<Write> unconfirmed = new ArrayDeque<>();
  private CompletableFuture<Void> news = new CompletableFuture<>();
  private int endOffset = ChunkHeader.BYTES;
  private boolean isLeft;
  private volatile boolean hasFailed;
  /** The writes whose bytes a request may still name, and does not pin yet. */
  private int uses;

  OpenChunk(FileNode node, long id, long seed, List<ChunkPort> members) {
    this.node = node;
    this.id = id;
    this.seed = seed;
    this.members = members;
    this.openedNanos = node.threads().nanos();
  }

  /** Empty if the node has left the chunk. The caller must {@link #release} each write. */
  synchronized Optional<Write> append(byte[] buffer, int dataLength) {
    if (isLeft) {
      return Optional.empty();
    }
    Write write = new Write(this, new Piece(id, endOffset, dataLength), buffer, new CompletableFuture<>());
    unconfirmed.add(write);
    uses++;
    endOffset += write.group.storedBytes();
    isLeft = endOffset >= node.settings().chunkBytes();
    news.complete(null);
    return Optional.of(write);
  }

  synchronized void release() {
    uses--;
  }

  /** The queued writes are still sent. */
  synchronized void leave() {
    isLeft = true;
    news.complete(null);
  }

  synchronized boolean isLeft() {
    return isLeft;
  }

  synchronized boolean maySeal() {
    return isLeft && uses == 0;
  }

  /** The body of the chunk's thread. {@code onFailure} runs before any request learns of the failure. */
  void send(BiConsumer<ChunkPort, String> onFailure) {
    String reason = "the node is stopping";
    try (Chain chain = node.chains().begin(id, members)) {
      for (List<Write> batch = awaitBatch(); !batch.isEmpty(); batch = awaitBatch()) {
        for (Write write : batch) {
          if (!maybeAddHeaders(write)) {
            return;
          }
          chain.write(write.group, write.buffer);
        }
        chain.sync().await();
        complete(batch.size(), Optional.empty());
      }
    } catch (MemberFailure failure) {
      reason = failure.node() + ": " + failure.getMessage();
      if (!hasFailed) { // After a stall, a healthy successor may have closed its connection.
        members.stream().filter(port -> port.node().equals(failure.node()))
            .forEach(port -> onFailure.accept(port, failure.getMessage()));
      }
    } finally {
      fail(reason);
    }
  }

  /**
   * Fails all unconfirmed writes, also while the chunk's thread waits for the disk. That thread may still store one of
   * them, with any bytes, but no object ever names its range.
   */
  synchronized void fail(String reason) {
    hasFailed = true;
    leave();
    complete(Integer.MAX_VALUE, Optional.of(reason));
  }

  /** The buffer of a failed write may already belong to another chunk, whose checksums these headers would replace. */
  private synchronized boolean maybeAddHeaders(Write write) {
    if (hasFailed) {
      return false;
    }
    Blocks.addHeaders(write.group, write.buffer);
    return true;
  }

  /** Empty once the node has left the chunk, and all writes are confirmed. */
  private List<Write> awaitBatch() {
    for (var idle = idleUntil(); idle.isPresent(); idle = idleUntil()) {
      var _ = node.threads().await(idle.get(), Chains.MAX_AGE);
    }
    synchronized (this) {
      List<Write> batch = new ArrayList<>();
      for (Write write : unconfirmed) {
        if (write.group.offset() - unconfirmed.getFirst().group.offset() >= MAX_SYNC_BYTES) {
          break;
        }
        batch.add(write);
      }
      return batch;
    }
  }

  private synchronized Optional<CompletableFuture<Void>> idleUntil() {
    if (isLeft || !unconfirmed.isEmpty()) {
      return Optional.empty();
    }
    news = new CompletableFuture<>();
    return Optional.of(news);
  }

  private synchronized void complete(int count, Optional<String> failure) {
    for (int i = 0; i < count && !unconfirmed.isEmpty(); i++) {
      unconfirmed.remove().failure.complete(failure);
    }
  }
}
