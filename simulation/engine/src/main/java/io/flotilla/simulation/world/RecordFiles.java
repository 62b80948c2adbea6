package io.flotilla.simulation.world;

import io.flotilla.raft.machine.CopyOnWriteTree;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/** The records of a checkpoint as files: tables of equal size, a file with their checksum, and an empty one. */
final class RecordFiles {
  private static final int TABLE_BYTES = 16 * 1024;
  private static final String CHECKSUM = "CURRENT";
  private static final String EMPTY = "LOCK";

  private RecordFiles() {}

  static SortedMap<String, byte[]> encode(CopyOnWriteTree<byte[]> records) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    records.scan(new byte[0], (key, value) -> {
      out.writeBytes(ByteBuffer.allocate(2 * Integer.BYTES + key.length + value.length)
          .putInt(key.length).put(key).putInt(value.length).put(value).array());
      return true;
    });
    byte[] tables = out.toByteArray();
    SortedMap<String, byte[]> files = new TreeMap<>();
    for (int start = 0; start < tables.length; start += TABLE_BYTES) {
      int end = Math.min(tables.length, start + TABLE_BYTES);
      files.put("%06d.sst".formatted(files.size()), Arrays.copyOfRange(tables, start, end));
    }
    files.put(CHECKSUM, checksumOf(tables));
    files.put(EMPTY, new byte[0]);
    return files;
  }

  /** Fails if a file is missing, or has other bytes than {@link #encode} gave it. */
  static CopyOnWriteTree<byte[]> decode(SortedMap<String, byte[]> files) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    files.headMap(CHECKSUM).values().forEach(out::writeBytes);
    ByteBuffer tables = ByteBuffer.wrap(out.toByteArray());
    if (!files.containsKey(EMPTY) || !Arrays.equals(files.get(CHECKSUM), checksumOf(tables.array()))) {
      throw SimulatedRecords.misuse("the files " + files.keySet() + " are not those of a checkpoint");
    }
    CopyOnWriteTree<byte[]> records = new CopyOnWriteTree<>();
    while (tables.hasRemaining()) {
      records.put(next(tables), next(tables));
    }
    return records;
  }

  private static byte[] next(ByteBuffer in) {
    byte[] bytes = new byte[in.getInt()];
    in.get(bytes);
    return bytes;
  }

  private static byte[] checksumOf(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return ByteBuffer.allocate(Long.BYTES).putLong(crc.getValue()).array();
  }
}
