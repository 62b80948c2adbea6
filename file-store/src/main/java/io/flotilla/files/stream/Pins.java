package io.flotilla.files.stream;

import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.node.FileNode;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Gatherers;

/** Keeps this node's chunks open, and the pieces of its running requests live. If the node fails, the namespace ends these pins. */
final class Pins {
  private static final int PIECES_PER_COMMAND = 10_000;

  /** A running request. */
  interface Owner {
    /** Only pieces that no longer grow. Called by another thread. */
    List<Piece> pinnedPieces();
  }

  private final FileNode node;
  private final ChunkPool pool;
  private final Set<Owner> owners = Collections.synchronizedSet(new LinkedHashSet<>());
  private long renewedNanos;

  Pins(FileNode node, ChunkPool pool) {
    this.node = node;
    this.pool = pool;
    this.renewedNanos = node.threads().nanos();
  }

  void add(Owner owner) {
    owners.add(owner);
  }

  void remove(Owner owner) {
    owners.remove(owner);
  }

  /** The chunks are chosen before the pieces are collected. So each piece in them that a request may still name is pinned by the seal. */
  void renew() {
    pool.abandonStalled();
    pool.leaveOutdated();
    List<OpenChunk> finished = pool.all().stream().filter(OpenChunk::maySeal).toList();
    if (!finished.isEmpty() || isDue()) {
      pinAll();
    }
    for (OpenChunk chunk : finished) {
      var _ = node.namespace().seal(chunk.id);
      pool.onSealed(chunk.id);
      if (isDue()) {
        pinAll();
      }
    }
  }

  private boolean isDue() {
    return node.threads().hasPassed(node.settings().pinInterval(), renewedNanos);
  }

  private void pinAll() {
    long startNanos = node.threads().nanos();
    List<Long> chunks = pool.all().stream().map(chunk -> chunk.id).toList();
    if (!chunks.isEmpty()) {
      pin(chunks, List.of());
    }
    List.copyOf(owners).stream().flatMap(owner -> owner.pinnedPieces().stream()).distinct()
        .gather(Gatherers.windowFixed(PIECES_PER_COMMAND)).forEach(pieces -> pin(List.of(), pieces));
    renewedNanos = startNanos;
  }

  private void pin(List<Long> chunks, List<Piece> pieces) {
    node.namespace().execute(new NamespaceCommand.Hold(chunks, pieces), NamespaceReply.Held.class).sealed().forEach(pool::onSealed);
  }
}
