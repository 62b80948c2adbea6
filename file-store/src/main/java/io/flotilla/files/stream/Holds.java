package io.flotilla.files.stream;

import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.TableCommand;
import io.flotilla.files.namespace.TableReply;
import io.flotilla.files.node.FileNode;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Gatherers;

/** Keeps this node's chunks open, and the pieces of its running requests live. If the node fails, the namespace ends these holds. */
final class Holds {
  private static final int PIECES_PER_COMMAND = 10_000;

  /** A running request. */
  interface Holder {
    /** Only pieces that no longer grow. Called by another thread. */
    List<Piece> heldPieces();
  }

  private final FileNode node;
  private final ChunkPool pool;
  private final Set<Holder> holders = Collections.synchronizedSet(new LinkedHashSet<>());
  private long renewedNanos;

  Holds(FileNode node, ChunkPool pool) {
    this.node = node;
    this.pool = pool;
    this.renewedNanos = node.threads().nanos();
  }

  void add(Holder holder) {
    holders.add(holder);
  }

  void remove(Holder holder) {
    holders.remove(holder);
  }

  /** The chunks are chosen before the pieces are collected. So each piece in them that a request may still name is held by the seal. */
  void renew() {
    pool.leaveOutdated();
    List<OpenChunk> finished = pool.all().stream().filter(OpenChunk::maySeal).toList();
    if (!finished.isEmpty() || isDue()) {
      holdAll();
    }
    for (OpenChunk chunk : finished) {
      var _ = node.namespace().seal(chunk.id);
      pool.onSealed(chunk.id);
      if (isDue()) {
        holdAll();
      }
    }
  }

  private boolean isDue() {
    return node.threads().hasPassed(node.settings().holdInterval(), renewedNanos);
  }

  private void holdAll() {
    long startNanos = node.threads().nanos();
    List<Long> chunks = pool.all().stream().map(chunk -> chunk.id).toList();
    if (!chunks.isEmpty()) {
      hold(chunks, List.of());
    }
    List.copyOf(holders).stream().flatMap(holder -> holder.heldPieces().stream()).distinct()
        .gather(Gatherers.windowFixed(PIECES_PER_COMMAND)).forEach(pieces -> hold(List.of(), pieces));
    renewedNanos = startNanos;
  }

  private void hold(List<Long> chunks, List<Piece> pieces) {
    node.namespace().execute(new TableCommand.Hold(chunks, pieces), TableReply.Held.class).sealed().forEach(pool::onSealed);
  }
}
