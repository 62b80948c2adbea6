package io.flotilla.etcd.snapshot;

import io.flotilla.os.TemporaryFolder;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Sorts records that may be larger than the heap, by section and key. Of those with the same key, only the first one
 * stays.
 *
 * <p>Only one thread at a time may use it, but any thread may close it.
 */
final class SortedSpool implements Closeable {
  /** The memory for sorting, and later for merging. */
  static final int USUAL_BYTES = 8 << 20;
  private static final int OBJECT_BYTES = 96;
  private static final int MIN_BUFFER_BYTES = 512;
  private static final int MAX_BUFFER_BYTES = 64 << 10;

  record Item(int section, byte[] key, byte[] value) {}

  /** Records that were sorted together. */
  private record Run(long offset, int items) {}

  private final int memoryBytes;
  private final FileChannel file;
  private final DataOutputStream out;
  private final List<Run> runs = new ArrayList<>();
  /** Each key begins with its section. */
  private final SortedMap<byte[], byte[]> pending = new TreeMap<>(Arrays::compareUnsigned);
  private long pendingBytes;

  SortedSpool(Path folder, int memoryBytes) throws IOException {
    this.memoryBytes = memoryBytes;
    file = TemporaryFolder.openNameless(folder);
    out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file), MAX_BUFFER_BYTES));
  }

  /** {@code section} is from 0 to 127. */
  void add(int section, byte[] key, byte[] value) throws IOException {
    if (pending.putIfAbsent(ByteBuffer.allocate(1 + key.length).put((byte) section).put(key).array(), value) == null) {
      pendingBytes += OBJECT_BYTES + key.length + value.length;
    }
    if (pendingBytes >= memoryBytes) {
      writeRun();
    }
  }

  private void writeRun() throws IOException {
    runs.add(new Run(file.position(), pending.size()));
    for (Map.Entry<byte[], byte[]> item : pending.entrySet()) {
      out.writeInt(item.getKey().length);
      out.write(item.getKey());
      out.writeInt(item.getValue().length);
      out.write(item.getValue());
    }
    out.flush();
    pending.clear();
    pendingBytes = 0;
  }

  /** Starts at the lowest record. It may be called again. */
  Cursor read() throws IOException {
    writeRun();
    Cursor cursor = new Cursor();
    int bufferBytes = Math.clamp(memoryBytes / runs.size(), MIN_BUFFER_BYTES, MAX_BUFFER_BYTES);
    for (Run run : runs) {
      cursor.advance(new RunReader(run, bufferBytes));
    }
    return cursor;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  /** Merges the runs. */
  static final class Cursor {
    private final Queue<RunReader> readers = new PriorityQueue<>(
        Comparator.<RunReader, byte[]>comparing(reader -> reader.key, Arrays::compareUnsigned).thenComparingLong(reader -> reader.start));
    private byte[] lastKey = {};

    /** Empty after the last record. */
    Optional<Item> next() throws IOException {
      while (!readers.isEmpty()) {
        RunReader first = readers.remove();
        byte[] key = first.key;
        byte[] value = first.readBytes();
        advance(first);
        if (!Arrays.equals(key, lastKey)) {
          lastKey = key;
          return Optional.of(new Item(key[0], Arrays.copyOfRange(key, 1, key.length), value));
        }
      }
      return Optional.empty();
    }

    private void advance(RunReader reader) throws IOException {
      if (reader.unreadItems-- > 0) {
        reader.key = reader.readBytes();
        readers.add(reader);
      }
    }
  }

  /** Waits before the value of its current record, so that large values are in memory only one at a time. */
  private final class RunReader {
    private final long start;
    private final DataInputStream in;
    private int unreadItems;
    private byte[] key;

    RunReader(Run run, int bufferBytes) {
      start = run.offset();
      unreadItems = run.items();
      in = new DataInputStream(new BufferedInputStream(new FilePart(start), bufferBytes));
    }

    byte[] readBytes() throws IOException {
      byte[] bytes = new byte[in.readInt()];
      in.readFully(bytes);
      return bytes;
    }
  }

  /** Reads the file from an offset, without moving the position of the channel. */
  private final class FilePart extends InputStream {
    private long offset;

    FilePart(long offset) {
      this.offset = offset;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int from, int length) throws IOException {
      int count = file.read(ByteBuffer.wrap(target, from, Math.min(length, MAX_BUFFER_BYTES)), offset);
      offset += Math.max(0, count);
      return count;
    }
  }
}
