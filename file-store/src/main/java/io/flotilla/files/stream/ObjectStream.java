package io.flotilla.files.stream;

import io.flotilla.files.chunk.Blocks;
import io.flotilla.files.namespace.Chunk;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.node.Copies;
import io.flotilla.files.node.FileNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A range of one version of an object. It stays readable until it is closed, even if the object is replaced or deleted. Methods
 * throw a {@link StoreException} rather than return a damaged byte. One thread uses it.
 */
public final class ObjectStream extends InputStream {
  private final Streams streams;
  private final List<Piece> pieces;
  private final List<Chunk> knownChunks;
  private final Pins.Owner owner = this::remainingPieces;
  private final byte[] buffer;

  private volatile int pieceIndex;
  /** The next byte of the piece that is not in the buffer. */
  private long positionInPiece;
  private long remainingBytes;
  /** The unread data of the buffer's block group. */
  private int next;
  private int end;
  private long chunkOfCopies;
  private Optional<Copies> copies = Optional.empty();
  private boolean isClosed;

  ObjectStream(Streams streams, List<Piece> pieces, List<Chunk> knownChunks, long from, long length) {
    long sizeBytes = Piece.lengthOf(pieces);
    Objects.checkFromToIndex(from, from + length, sizeBytes);
    this.streams = streams;
    this.pieces = pieces;
    this.knownChunks = knownChunks;
    this.positionInPiece = from;
    this.remainingBytes = length;
    this.buffer = streams.buffers.take(sizeBytes);
  }

  ObjectStream pinned() {
    streams.pins.add(owner);
    return this;
  }

  private List<Piece> remainingPieces() {
    return pieces.subList(pieceIndex, pieces.size());
  }

  /** Reads and checks the first blocks, so that a server can still answer with an error. */
  public void prefetch() {
    var _ = stretch();
  }

  @Override
  public int read() {
    return stretch() == 0 ? -1 : Byte.toUnsignedInt(buffer[consume(1)]);
  }

  @Override
  public int read(byte[] into, int offset, int length) {
    int count = Math.min(stretch(), length);
    if (count == 0) {
      return length == 0 ? 0 : -1;
    }
    System.arraycopy(buffer, consume(count), into, offset, count);
    return count;
  }

  /** Writes from the buffer, a block at a time. A {@link DirectOutput} gets most bytes straight from the file. */
  @Override
  public long transferTo(OutputStream out) throws IOException {
    long total = remainingBytes;
    while (remainingBytes > 0) {
      if (!(out instanceof DirectOutput direct && next == end && transferOwnBlocks(direct))) {
        int count = stretch();
        out.write(buffer, consume(count), count);
      }
    }
    return total;
  }

  /** Reads whole blocks of this node's file into the output. Returns whether there were any. */
  private boolean transferOwnBlocks(DirectOutput out) throws IOException {
    Piece piece = nextPiece();
    long wanted = Math.min(remainingBytes, piece.length() - positionInPiece);
    boolean isAtWholeBlock = wanted >= Piece.BLOCK_BYTES && positionInPiece % Piece.BLOCK_BYTES == 0;
    if (!isAtWholeBlock || copiesOf(piece.chunk()).filter(Copies::prefersOwn).isEmpty()) {
      return false;
    }
    ByteBuffer room = out.room(Piece.BLOCK_BYTES);
    int length = (int) Math.min(wanted, room.remaining()) / Piece.BLOCK_BYTES * Piece.BLOCK_BYTES;
    int good = streams.node.local().readData(piece.slice((int) positionInPiece, length), room).orElse(0);
    positionInPiece += good;
    remainingBytes -= good;
    streams.bytesOut.add(good);
    out.advance(good);
    return good > 0;
  }

  /** Returns where these bytes are in the buffer. */
  private int consume(int count) {
    int position = Blocks.positionOf(next);
    next += count;
    remainingBytes -= count;
    return position;
  }

  /** How many of the next bytes are adjacent in the buffer. 0 at the end. */
  private int stretch() {
    if (isClosed) {
      throw new IllegalStateException("the stream is closed");
    }
    if (next == end && remainingBytes > 0) {
      readNextGroup();
    }
    return Math.min(end - next, Blocks.restOfBlock(next));
  }

  /** The piece with the first byte that is not in the buffer. */
  private Piece nextPiece() {
    int index = pieceIndex;
    while (positionInPiece >= pieces.get(index).length()) {
      positionInPiece -= pieces.get(index++).length();
    }
    pieceIndex = index;
    return pieces.get(index);
  }

  private void readNextGroup() {
    Piece piece = nextPiece();
    int unwanted = (int) positionInPiece % Piece.BLOCK_BYTES;
    int wantedEnd = (int) Math.min(unwanted + remainingBytes, Blocks.GROUP_BYTES);
    Piece group = piece.slice((int) positionInPiece - unwanted,
        Math.ceilDiv(wantedEnd, Piece.BLOCK_BYTES) * Piece.BLOCK_BYTES);
    fetch(group);
    next = unwanted;
    end = Math.min(wantedEnd, group.length());
    positionInPiece += end - next;
    streams.bytesOut.add(end - next);
  }

  /** If no known copy is good, the chunk may have moved, or its members may have restarted. */
  private void fetch(Piece group) {
    FileNode node = streams.node;
    if (!tryCopies(group)) {
      copies = node.namespace().chunk(group.chunk()).map(chunk -> new Copies(node, node.presence().withLatestPorts(), chunk));
      if (!tryCopies(group)) {
        throw Refusal.UNREADABLE.because("no reachable node has a good copy of chunk %d at offset %d", group.chunk(), group.offset());
      }
    }
  }

  private boolean tryCopies(Piece group) {
    return copiesOf(group.chunk()).filter(known -> known.read(group, 0, buffer)).isPresent();
  }

  private Optional<Copies> copiesOf(long id) {
    FileNode node = streams.node;
    if (chunkOfCopies != id) {
      copies = knownChunks.stream().filter(chunk -> chunk.id() == id).findAny().or(() -> node.namespace().chunk(id))
          .map(chunk -> new Copies(node, node.presence().roster(), chunk));
      chunkOfCopies = id;
    }
    return copies;
  }

  @Override
  public void close() {
    if (!isClosed) {
      isClosed = true;
      streams.pins.remove(owner);
      streams.buffers.giveBack(buffer);
    }
  }
}
