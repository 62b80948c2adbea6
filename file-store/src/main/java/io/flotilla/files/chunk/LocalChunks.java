package io.flotilla.files.chunk;

import io.flotilla.files.namespace.Piece;
import io.flotilla.files.platform.ChunkDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.NoSuchFileException;
import java.util.NavigableSet;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads this node's files with their checksums, and remembers which ones a round must rebuild. Thread-safe. */
public final class LocalChunks {
  public static final String STALLED = "its disk is stalled";

  private static final Logger LOG = LoggerFactory.getLogger(LocalChunks.class);
  /** With the default reserve, the margin is 32 MiB. */
  private static final int MARGIN_FRACTION = 32;

  private interface Read {
    int goodLength() throws IOException;
  }

  private final ChunkDisk disk;
  private final long reserveBytes;
  private final BooleanSupplier isStalled;
  private final NavigableSet<Long> suspects = new ConcurrentSkipListSet<>();
  private volatile boolean wasFull;

  public LocalChunks(ChunkDisk disk, long reserveBytes, BooleanSupplier isStalled) {
    this.disk = disk;
    this.reserveBytes = reserveBytes;
    this.isStalled = isStalled;
  }

  /**
   * Reads a block group into the buffer from {@code start} on. Returns the length of its data before the first bad block.
   * It is empty after an error, which says nothing about the bytes.
   */
  public OptionalInt read(Piece group, byte[] buffer, int start) {
    return checked(group, () ->
        Blocks.goodLength(group, buffer, start, disk.read(group.chunk(), group.offset(), buffer, start, group.storedBytes())));
  }

  /** The same for any number of blocks. The buffer gets their data without the headers. */
  public OptionalInt readData(Piece group, ByteBuffer data) {
    return checked(group, () -> {
      ByteBuffer[] parts = Blocks.partsOf(group, data);
      var _ = disk.read(group.chunk(), group.offset(), parts);
      return Blocks.goodLength(group, parts);
    });
  }

  private OptionalInt checked(Piece group, Read read) {
    OptionalInt good = OptionalInt.empty();
    try {
      good = OptionalInt.of(read.goodLength());
    } catch (NoSuchFileException _) {
      good = OptionalInt.of(0);
    } catch (ClosedByInterruptException _) {
      throw new CancellationException("the read was interrupted");
    } catch (IOException unreadable) {
      LOG.debug("Cannot read chunk {}", group.chunk(), unreadable);
    }
    if (good.orElse(0) < group.length()) {
      suspects.add(group.chunk());
    }
    return good;
  }

  /** The size of the pieces in the chunk's file, dead ones included. Empty if the file is missing, or its header is damaged. */
  public OptionalLong storedBytes(long chunk) {
    try {
      byte[] bytes = new byte[ChunkHeader.BYTES];
      var _ = disk.read(chunk, 0, bytes, 0, bytes.length);
      long length = disk.length(chunk) - ChunkHeader.BYTES;
      return ChunkHeader.decode(chunk, bytes).stream()
          .mapToLong(header -> header.storedBytes() == ChunkHeader.ALL ? length : header.storedBytes()).findAny();
    } catch (IOException _) {
      return OptionalLong.empty();
    }
  }

  /** The chunks in which a read has failed. The round removes those that it has dealt with. */
  public NavigableSet<Long> suspects() {
    return suspects;
  }

  /**
   * A full node takes no new chunks, so that Raft keeps its room. The answer changes back only with a margin. Otherwise each file
   * of the store could make the node announce a change, and move chunks.
   */
  public boolean isFull() throws IOException {
    long marginBytes = wasFull ? reserveBytes / MARGIN_FRACTION : 0;
    boolean isNow = disk.freeBytes() - marginBytes < reserveBytes;
    wasFull = isNow;
    return isNow;
  }

  /** Whether a call of the disk would probably hang. Requests then use other nodes. */
  public boolean isStalled() {
    return isStalled.getAsBoolean();
  }

  void throwIfStalled() throws IOException {
    if (isStalled()) {
      throw new IOException(STALLED);
    }
  }

  ChunkDisk.NewFile create(long chunk) throws IOException {
    throwIfStalled();
    if (isFull()) {
      throw new IOException("its disk is full");
    }
    return disk.create(chunk);
  }
}
