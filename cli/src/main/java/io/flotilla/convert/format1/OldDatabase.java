package io.flotilla.convert.format1;

import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.rocksdb.ReadOnlyDatabase;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The events and snapshots of one persistence id. Each value in the database is a version byte, a CRC32C that includes
 * the key, and fields.
 *
 * <pre>
 * records:  10 persistenceId          its numeric id
 *           20 numericId sequenceNr   an event
 *           40 numericId sequenceNr   the manifest of a snapshot
 *           50 contentId 0            a snapshot's content that fits into one chunk
 * content:  contentId chunk           a snapshot's content in chunks
 * </pre>
 */
final class OldDatabase {
  private static final byte PERSISTENCE_ID = 0x10;
  private static final byte EVENT = 0x20;
  private static final byte MANIFEST = 0x40;
  private static final byte SMALL_CONTENT = 0x50;
  private static final byte RECORD_VERSION = 1;
  private static final int HEADER_BYTES = 1 + Integer.BYTES;

  /** A snapshot, which replaces the events up to its sequence number. */
  record Snapshot(long sequenceNr, byte[] header, long contentId, long sizeBytes, int chunkBytes, boolean isIngested) {}

  private final ReadOnlyDatabase database;
  private final long numericId;

  private OldDatabase(ReadOnlyDatabase database, long numericId) {
    this.database = database;
    this.numericId = numericId;
  }

  /** Empty if nothing was written for this id. */
  static Optional<OldDatabase> find(ReadOnlyDatabase database, String persistenceId) {
    byte[] name = persistenceId.getBytes(StandardCharsets.UTF_8);
    byte[] key = ByteBuffer.allocate(1 + name.length).put(PERSISTENCE_ID).put(name).array();
    return database.get(key).map(record -> new OldDatabase(database, fields(key, record).getLong()));
  }

  Optional<Snapshot> latestSnapshot() {
    List<Snapshot> snapshots = new ArrayList<>();
    database.scan(key(MANIFEST, 0), key(MANIFEST, Long.MAX_VALUE), (key, record) -> {
      ByteBuffer in = fields(key, record);
      in.position(in.position() + Long.BYTES + 1); // the timestamp, and a flag that is set for all Raft snapshots
      snapshots.add(new Snapshot(sequenceNr(key), serialized(in), in.getLong(), in.getLong(), in.getInt(), in.get() == 1));
    });
    return snapshots.reversed().stream().findFirst();
  }

  /** The serialized events after a sequence number. */
  List<byte[]> eventsAfter(long sequenceNr) {
    List<byte[]> events = new ArrayList<>();
    database.scan(key(EVENT, sequenceNr + 1), key(EVENT, Long.MAX_VALUE),
        (key, record) -> events.add(serialized(fields(key, record))));
    return events;
  }

  /** Reads a snapshot's content, one chunk at a time. */
  @SuppressWarnings("JdkObsolete") // SequenceInputStream accepts only an Enumeration.
  InputStream open(Snapshot snapshot) {
    return new SequenceInputStream(new Enumeration<InputStream>() {
      private int next;

      @Override
      public boolean hasMoreElements() {
        return (long) next * snapshot.chunkBytes() < snapshot.sizeBytes();
      }

      @Override
      public InputStream nextElement() {
        return new ByteArrayInputStream(chunk(snapshot, next++));
      }
    });
  }

  private byte[] chunk(Snapshot snapshot, int number) {
    byte[] place = ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(snapshot.contentId()).putInt(number).array();
    byte[] key = snapshot.isIngested() ? place : ByteBuffer.allocate(1 + place.length).put(SMALL_CONTENT).put(place).array();
    Optional<byte[]> record = snapshot.isIngested() ? database.getContent(key) : database.get(key);
    return bytes(fields(key, record.orElseThrow(() ->
        new CorruptedDataException("chunk %d of snapshot %d is missing".formatted(number, snapshot.sequenceNr())))));
  }

  private byte[] key(byte type, long sequenceNr) {
    return ByteBuffer.allocate(1 + 2 * Long.BYTES).put(type).putLong(numericId).putLong(sequenceNr).array();
  }

  private static long sequenceNr(byte[] key) {
    return ByteBuffer.wrap(key).getLong(1 + Long.BYTES);
  }

  private static ByteBuffer fields(byte[] key, byte[] record) {
    ByteBuffer in = ByteBuffer.wrap(record);
    if (record.length < HEADER_BYTES || in.get() != RECORD_VERSION || in.getInt() != checksum(key, record)) {
      throw new CorruptedDataException("the record %s does not match its checksum".formatted(HexFormat.of().formatHex(key)));
    }
    return in;
  }

  private static int checksum(byte[] key, byte[] record) {
    CRC32C crc = new CRC32C();
    crc.update(key);
    crc.update(RECORD_VERSION);
    crc.update(record, HEADER_BYTES, record.length - HEADER_BYTES);
    return (int) crc.getValue();
  }

  /** The bytes of an object. They follow the id of its serializer, which is always Kryo, and an empty manifest. */
  private static byte[] serialized(ByteBuffer in) {
    in.position(in.position() + 2 * Integer.BYTES);
    return bytes(in);
  }

  private static byte[] bytes(ByteBuffer in) {
    byte[] bytes = new byte[in.getInt()];
    in.get(bytes);
    return bytes;
  }
}
