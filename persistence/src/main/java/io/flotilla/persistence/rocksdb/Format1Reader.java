package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.CorruptedDataException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.CRC32C;

/**
 * Reads the events and snapshots of format 1. Every method throws {@link CorruptedDataException} if a record is damaged.
 *
 * <pre>
 * records:  01                      the format of the database
 *           02                      the last number that was given to a persistence id
 *           10 persistenceId        its number
 *           20 number sequenceNr    an event
 *           30 number               the deletions, with the highest sequence number ever used
 *           40 number sequenceNr    manifest of a snapshot
 *           50 contentId 0          a snapshot's content that fits into one chunk
 * content:  contentId chunk         a snapshot's content in chunks
 * </pre>
 *
 * <p>A record consists of the byte 1, a CRC32C and its fields. A number has eight bytes, of which the first four are zero.
 * {@link KeyLayout} has the length of an id in their place, which is never zero. So a database can hold both formats.
 */
final class Format1Reader {
  static final byte FORMAT = 0x01;
  static final byte LAST_NUMBER = 0x02;
  static final byte PERSISTENCE_ID = 0x10;
  static final byte EVENT = 0x20;
  static final byte DELETION = 0x30;
  static final byte MANIFEST = 0x40;

  private static final byte RECORD_VERSION = 1;
  private static final int HEADER_BYTES = 1 + Integer.BYTES;

  /** The events and snapshots of one persistence id. Their keys contain the number. */
  record History(String persistenceId, long number) {
    byte[] key() {
      return keyOf(persistenceId);
    }
  }

  /** An object as Pekko Serialization wrote it. */
  record Serialized(int serializerId, String manifest, byte[] bytes) {}

  /** An event. {@code adapterManifest} is the manifest of the event adapter, and may be empty. */
  record Event(long sequenceNr, Serialized payload, String adapterManifest, String writerUuid, long timestamp,
      Optional<Serialized> metadata) {}

  /**
   * A snapshot's manifest.
   *
   * @param object the header of a streamed snapshot. For other snapshots it has no bytes, because they are the content
   */
  record Snapshot(long sequenceNr, long timestamp, boolean isStreamed, Serialized object, Content content,
      Optional<Serialized> metadata) {}

  /** The place of a snapshot's content. Ingested content has files of its own. */
  record Content(long id, long sizeBytes, int chunkBytes, boolean isIngested) {
    boolean hasChunk(int chunk) {
      return (long) chunk * chunkBytes < sizeBytes;
    }
  }

  private final RocksDatabase database;

  Format1Reader(RocksDatabase database) {
    this.database = database;
  }

  List<History> histories() {
    List<History> histories = new ArrayList<>();
    database.scan(new byte[] {PERSISTENCE_ID}, new byte[] {PERSISTENCE_ID + 1}, (key, record) -> {
      String persistenceId = new String(key, 1, key.length - 1, StandardCharsets.UTF_8);
      return histories.add(new History(persistenceId, decode(key, record, ByteBuffer::getLong)));
    });
    return histories;
  }

  boolean hasHistory(String persistenceId) {
    return database.get(keyOf(persistenceId)).isPresent();
  }

  /** Passes the events to a consumer, in ascending order of sequence numbers. */
  void forEachEvent(History history, Consumer<Event> consumer) {
    database.scan(key(EVENT, history, 0), key(EVENT, history, Long.MAX_VALUE), (key, record) -> {
      consumer.accept(event(key, record));
      return true;
    });
  }

  Optional<Event> event(History history, long sequenceNr) {
    byte[] key = key(EVENT, history, sequenceNr);
    return database.get(key).map(record -> event(key, record));
  }

  Optional<JournalStore.Deletion> deletion(History history) {
    byte[] key = ByteBuffer.allocate(1 + Long.BYTES).put(DELETION).putLong(history.number).array();
    return database.get(key)
        .map(record -> decode(key, record, in -> new JournalStore.Deletion(in.getLong(), in.getLong())));
  }

  List<Snapshot> snapshots(History history) {
    List<Snapshot> snapshots = new ArrayList<>();
    database.scan(key(MANIFEST, history, 0), key(MANIFEST, history, Long.MAX_VALUE), (key, record) ->
        snapshots.add(decode(key, record, in -> snapshot(KeyLayout.sequenceNr(key), in))));
    return snapshots;
  }

  /** Writes a snapshot's content to the stream, one chunk at a time. */
  void copy(Content content, OutputStream out) throws IOException {
    for (int chunk = 0; content.hasChunk(chunk); chunk++) {
      out.write(chunk(content, chunk));
    }
  }

  byte[] chunk(Content content, int chunk) {
    byte[] key = content.isIngested ? KeyLayout.chunk(content.id, chunk) : KeyLayout.smallContent(content.id);
    Optional<byte[]> record = content.isIngested ? database.getContent(key) : database.get(key);
    return decode(key, record.orElseThrow(() -> corrupted(key, "it is missing")), Format1Reader::bytes);
  }

  private Event event(byte[] key, byte[] record) {
    return decode(key, record, in -> {
      Serialized payload = serialized(in);
      String adapterManifest = text(in);
      String writerUuid = text(in);
      long timestamp = in.getLong();
      for (int tags = in.getInt(); tags > 0; tags--) {
        String _ = text(in); // no version of the plugin can read events by their tags
      }
      return new Event(KeyLayout.sequenceNr(key), payload, adapterManifest, writerUuid, timestamp, optional(in));
    });
  }

  private static Snapshot snapshot(long sequenceNr, ByteBuffer in) {
    return new Snapshot(sequenceNr, in.getLong(), in.get() == 1, serialized(in),
        new Content(in.getLong(), in.getLong(), in.getInt(), in.get() == 1), optional(in));
  }

  private static Optional<Serialized> optional(ByteBuffer in) {
    return in.get() == 1 ? Optional.of(serialized(in)) : Optional.empty();
  }

  private static Serialized serialized(ByteBuffer in) {
    return new Serialized(in.getInt(), text(in), bytes(in));
  }

  private static String text(ByteBuffer in) {
    return new String(bytes(in), StandardCharsets.UTF_8);
  }

  private static byte[] bytes(ByteBuffer in) {
    int length = in.getInt();
    if (length < 0 || length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  private <T> T decode(byte[] key, byte[] record, Function<ByteBuffer, T> fields) {
    try {
      ByteBuffer in = ByteBuffer.wrap(record);
      if (in.get() != RECORD_VERSION || in.getInt() != checksum(key, record)) {
        throw corrupted(key, "it does not match its checksum");
      }
      return fields.apply(in);
    } catch (BufferUnderflowException _) {
      throw corrupted(key, "it ends within a field");
    }
  }

  private static int checksum(byte[] key, byte[] record) {
    CRC32C crc = new CRC32C();
    crc.update(key);
    crc.update(RECORD_VERSION);
    crc.update(record, HEADER_BYTES, record.length - HEADER_BYTES);
    return (int) crc.getValue();
  }

  private CorruptedDataException corrupted(byte[] key, String why) {
    return new CorruptedDataException("Corrupted data in %s, the record of format 1 with the key %s: %s"
        .formatted(database.directory(), HexFormat.of().formatHex(key), why));
  }

  private static byte[] keyOf(String persistenceId) {
    byte[] id = persistenceId.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(1 + id.length).put(PERSISTENCE_ID).put(id).array();
  }

  private static byte[] key(byte type, History history, long sequenceNr) {
    return ByteBuffer.allocate(1 + 2 * Long.BYTES).put(type).putLong(history.number).putLong(sequenceNr).array();
  }
}
