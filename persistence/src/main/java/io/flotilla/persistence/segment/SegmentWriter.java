package io.flotilla.persistence.segment;

import static io.flotilla.persistence.segment.SegmentFiles.BLOCK_BYTES;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Appends frames to the open segment, in whole blocks. It keeps the last partial block, and writes it again with the next frames.
 * A crash during that write leaves the old or the new version of each sector, and both have the acknowledged bytes. Not thread-safe.
 */
final class SegmentWriter implements Closeable {
  private static final int BUFFER_BYTES = 1 << 20;
  /** A sync that makes the file longer must also write its metadata. So a small write adds zeros for the next ones. */
  private static final int GROWTH_BYTES = 256 << 10;
  /** For larger writes, the zeros would cost more than they save. */
  private static final int SMALL_WRITE_BYTES = 32 << 10;
  private static final byte[] ZEROS = new byte[BLOCK_BYTES];

  final Segment segment;
  private final SegmentFiles.Output output;
  private final ByteBuffer buffer;
  private final int maxFileBytes;
  /** The offset of the buffer's first byte in the file. */
  private int bufferOffset;
  private int flushedBytes;
  private int syncedBytes;

  /** {@code buffer} is from {@link #newBuffer}, and {@code start} is at a block. */
  SegmentWriter(Segment segment, SegmentFiles.Output output, ByteBuffer buffer, int start, int maxFileBytes) {
    this.segment = segment;
    this.output = output;
    this.buffer = buffer.clear();
    this.bufferOffset = start;
    this.flushedBytes = start;
    this.maxFileBytes = maxFileBytes;
  }

  static ByteBuffer newBuffer() {
    return ByteBuffer.allocateDirect(BUFFER_BYTES + BLOCK_BYTES).alignedSlice(BLOCK_BYTES);
  }

  /** The end of the last frame. */
  int end() {
    return bufferOffset + buffer.position();
  }

  Stretch append(EventWrite write, long predecessor) throws IOException {
    int start = end();
    for (byte[] piece : Frame.encode(write, predecessor, segment.salt, start, syncedBytes)) {
      put(piece);
    }
    return Stretch.ofFrame(segment, start, end() - start, write.lastSequenceNr());
  }

  void put(byte[] bytes) throws IOException {
    for (int from = 0; from < bytes.length; ) {
      int count = Math.min(bytes.length - from, buffer.remaining());
      buffer.put(bytes, from, count);
      from += count;
      if (!buffer.hasRemaining()) {
        flush();
      }
    }
  }

  /** Passes all frames to the operating system. */
  void flush() throws IOException {
    int end = end();
    if (end == flushedBytes) {
      return;
    }
    int used = buffer.position();
    int padded = paddedEndAfter(end) - bufferOffset;
    while (buffer.position() < padded) {
      buffer.put(ZEROS, 0, Math.min(BLOCK_BYTES, padded - buffer.position()));
    }
    output.write(buffer.flip(), bufferOffset);
    segment.fileBytes = Math.max(segment.fileBytes, (long) bufferOffset + padded);
    int wholeBlocksBytes = used - used % BLOCK_BYTES;
    buffer.limit(used).position(wholeBlocksBytes).compact();
    bufferOffset += wholeBlocksBytes;
    flushedBytes = end;
  }

  private int paddedEndAfter(int end) {
    boolean growsSlowly = end > segment.fileBytes && end - flushedBytes <= SMALL_WRITE_BYTES && buffer.position() <= BUFFER_BYTES - GROWTH_BYTES;
    int wanted = growsSlowly ? Math.max(end, Math.min(end + GROWTH_BYTES - BLOCK_BYTES, maxFileBytes)) : end;
    return Math.ceilDiv(wanted, BLOCK_BYTES) * BLOCK_BYTES;
  }

  void sync() throws IOException {
    flush();
    if (syncedBytes < flushedBytes) {
      output.sync();
      syncedBytes = flushedBytes;
    }
  }

  @Override
  public void close() throws IOException {
    output.close();
  }
}
