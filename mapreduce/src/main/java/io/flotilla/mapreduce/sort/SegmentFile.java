package io.flotilla.mapreduce.sort;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A file of sorted records, with one segment for each partition: {@code segment… | index}. The index has an entry of fixed
 * size for each segment, from the last one to the first. So finding a segment takes one read, however many there are.
 * {@link SegmentFileWriter} writes the file.
 */
public record SegmentFile(Path path, List<Segment> segments) {
  /** A {@link Segment}, and the checksum of the entry. */
  private static final int ENTRY_BYTES = 3 * Long.BYTES + 2 * Integer.BYTES;

  /** The position of one partition's records. */
  public record Segment(long offset, long lengthBytes, long records, int crc) {}

  public SegmentFile {
    segments = List.copyOf(segments);
  }

  /**
   * Finds one segment of a file.
   *
   * @throws CorruptSegmentException if the index is damaged, or has no such partition
   */
  public static Segment segmentOf(Path path, int partition) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      long position = file.length() - (partition + 1L) * ENTRY_BYTES;
      requireSound(partition >= 0 && position >= 0, path, partition);
      ByteBuffer entry = ByteBuffer.allocate(ENTRY_BYTES);
      file.seek(position);
      file.readFully(entry.array());
      Segment segment = new Segment(entry.getLong(), entry.getLong(), entry.getLong(), entry.getInt());
      requireSound(entry.rewind().equals(entryOf(segment, partition)), path, partition);
      return segment;
    }
  }

  public List<Long> segmentBytes() {
    return segments.stream().map(Segment::lengthBytes).toList();
  }

  static ByteBuffer encodeIndex(List<Segment> segments) {
    ByteBuffer index = ByteBuffer.allocate(segments.size() * ENTRY_BYTES);
    for (int partition = segments.size() - 1; partition >= 0; partition--) {
      index.put(entryOf(segments.get(partition), partition));
    }
    return index.flip();
  }

  /** The checksum includes the partition. Otherwise a truncated file could give the entry of another one. */
  private static ByteBuffer entryOf(Segment segment, int partition) {
    ByteBuffer entry = ByteBuffer.allocate(ENTRY_BYTES)
        .putLong(segment.offset()).putLong(segment.lengthBytes()).putLong(segment.records()).putInt(segment.crc());
    CRC32C crc = new CRC32C();
    crc.update(entry.array());
    return entry.putInt((int) crc.getValue() ^ partition).flip();
  }

  private static void requireSound(boolean sound, Path path, int partition) throws CorruptSegmentException {
    if (!sound) {
      throw new CorruptSegmentException(path + ": its index is damaged, or has no partition " + partition);
    }
  }
}
