package io.flotilla.files.round;

import io.flotilla.files.chunk.Blocks;
import io.flotilla.files.chunk.ChunkHeader;
import io.flotilla.files.namespace.Chunk;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.node.Copies;
import io.flotilla.files.node.FileNode;
import io.flotilla.files.platform.ChunkDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies all live pieces of a sealed chunk, pinned ones too, into a new file at their old offsets. Dead pieces become holes of a
 * sparse file, so no address changes. One thread uses it.
 */
final class Rebuilder {
  private static final Logger LOG = LoggerFactory.getLogger(Rebuilder.class);

  final LongAdder copiedBytes = new LongAdder();
  final LongAdder damagedBlocks = new LongAdder();

  private final FileNode node;
  private final Pace pace;
  private final byte[] buffer = Blocks.newGroupBuffer();

  Rebuilder(FileNode node) {
    this.node = node;
    this.pace = new Pace(node.threads(), node.settings().repairBytesPerSecond());
  }

  /** Returns the pieces without a good copy. If there is one, the node keeps its old file. */
  List<Piece> rebuild(Chunk chunk, boolean hasFile) throws IOException {
    List<Piece> pieces = node.namespace().livePieces(chunk.id());
    Copies copies = new Copies(node, node.presence().withLatestPorts(), chunk);
    List<Piece> unreadable = new ArrayList<>();
    try (ChunkDisk.Replacement file = node.disk().replace(chunk.id())) {
      file.write(0, new ChunkHeader(chunk.id(), pieces.stream().mapToLong(Piece::storedBytes).sum()).encode(), ChunkHeader.BYTES);
      for (Piece piece : pieces) {
        for (Piece run : Blocks.groupsOf(piece)) {
          if (!copies.read(run, hasFile ? readOwn(chunk, run) : 0, buffer)) {
            unreadable.add(piece);
            break;
          }
          if (unreadable.isEmpty()) {
            file.write(run.offset(), buffer, run.storedBytes());
            copiedBytes.add(run.storedBytes());
          }
          pace.after(run.storedBytes());
        }
      }
      if (unreadable.isEmpty()) {
        file.sync();
        file.publish();
      }
    }
    return unreadable;
  }

  /** Only here is a bad block surely damage. A reader's piece may have died meanwhile, and have become a hole. */
  private int readOwn(Chunk chunk, Piece run) {
    int good = node.local().read(run, buffer, 0);
    if (good < run.length() && chunk.chain().contains(node.self())) {
      LOG.warn("Chunk {} is damaged on this node's disk, and is rebuilt from other copies", chunk.id());
      damagedBlocks.increment();
    }
    return good;
  }
}
