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
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies all live pieces of a sealed chunk, pinned ones too, into a new file at their old offsets. Dead pieces become holes of a
 * sparse file, so no address changes. One thread uses it.
 */
final class Rebuilder {
  private static final Logger LOG = LoggerFactory.getLogger(Rebuilder.class);
  /** So many pieces of one block take 2 MiB. */
  private static final int PIECES_PER_TRIP = 32;

  /**
   * {@code unreadable} has the pieces without a good copy. Unless the new file {@code isPublished}, the node keeps its
   * old one.
   */
  record Outcome(List<Piece> unreadable, boolean isPublished) {}

  final LongAdder copiedBytes = new LongAdder();
  final LongAdder damagedBlocks = new LongAdder();

  private final FileNode node;
  private final Pace pace;
  private final byte[] buffer = Blocks.newGroupBuffer();

  Rebuilder(FileNode node) {
    this.node = node;
    this.pace = new Pace(node.threads(), node.settings().repairBytesPerSecond());
  }

  /**
   * A block without a good copy must not keep the other pieces from being repaired and moved. It becomes a hole, but
   * only if the previous try has failed at its piece too, and all members have answered. Otherwise a passing error, or
   * the replacement of a silent member, could destroy the last good copy.
   */
  Outcome rebuild(Chunk chunk, boolean hasFile, List<Piece> unreadableBefore) throws IOException {
    List<Piece> pieces = node.namespace().livePieces(chunk.id());
    Copies copies = new Copies(node, node.presence().withLatestPorts(), chunk);
    Set<Piece> mayBeLost = Set.copyOf(unreadableBefore);
    List<Piece> unreadable = new ArrayList<>();
    try (ChunkDisk.Replacement file = node.disk().replace(chunk.id())) {
      file.write(0, new ChunkHeader(chunk.id(), pieces.stream().mapToLong(Piece::storedBytes).sum()).encode(), ChunkHeader.BYTES);
      Copy copy = new Copy(chunk, hasFile, copies, file);
      for (int first = 0; first < pieces.size(); first += PIECES_PER_TRIP) {
        List<Piece> some = pieces.subList(first, Math.min(pieces.size(), first + PIECES_PER_TRIP));
        for (Piece piece : copy.ofSmall(some)) {
          if (!copy.of(piece, mayBeLost.contains(piece))) {
            unreadable.add(piece);
          }
        }
      }
      boolean isPublished = unreadable.isEmpty() || (mayBeLost.containsAll(unreadable) && copies.haveAllAnswered());
      if (isPublished) {
        file.sync();
        file.publish();
      }
      return new Outcome(unreadable, isPublished);
    }
  }

  /** The way from the copies of one chunk into its new file. */
  private final class Copy {
    private final Chunk chunk;
    private final boolean hasFile;
    private final Copies copies;
    private final ChunkDisk.Replacement file;

    Copy(Chunk chunk, boolean hasFile, Copies copies, ChunkDisk.Replacement file) {
      this.chunk = chunk;
      this.hasFile = hasFile;
      this.copies = copies;
      this.file = file;
    }

    /** Copies the pieces that have one block, and returns all others. With a round trip for each, a repair could take days. */
    List<Piece> ofSmall(List<Piece> pieces) throws IOException {
      Map<Piece, byte[]> good = hasFile ? Map.of()
          : copies.readTogether(pieces.stream().filter(piece -> piece.length() <= Piece.BLOCK_BYTES).toList());
      List<Piece> others = new ArrayList<>();
      for (Piece piece : pieces) {
        if (good.containsKey(piece)) {
          write(piece, good.get(piece));
          pace.after(piece.storedBytes());
        } else {
          others.add(piece);
        }
      }
      return others;
    }

    private void write(Piece group, byte[] blocks) throws IOException {
      file.write(group.offset(), blocks, group.storedBytes());
      copiedBytes.add(group.storedBytes());
    }

    /** Returns whether all blocks are good. With {@code salvages}, it copies each good one, also after a bad one. */
    boolean of(Piece piece, boolean salvages) throws IOException {
      int step = salvages ? Piece.BLOCK_BYTES : Blocks.GROUP_BYTES;
      boolean isWhole = true;
      for (int done = 0; done < piece.length() && (isWhole || salvages); done += step) {
        isWhole &= ofGroup(piece.slice(done, step));
      }
      return isWhole;
    }

    private boolean ofGroup(Piece group) throws IOException {
      boolean isGood = copies.read(group, hasFile ? readOwn(group) : 0, buffer);
      if (isGood) {
        write(group, buffer);
      }
      pace.after(group.storedBytes());
      return isGood;
    }

    /** Only here is a bad block surely damage. A reader's piece may have died meanwhile, and have become a hole. */
    private int readOwn(Piece group) {
      int good = node.local().read(group, buffer, 0).orElse(0);
      if (good < group.length() && chunk.chain().contains(node.self())) {
        LOG.warn("Chunk {} is damaged on this node's disk, and is rebuilt from other copies", chunk.id());
        damagedBlocks.increment();
      }
      return good;
    }
  }
}
