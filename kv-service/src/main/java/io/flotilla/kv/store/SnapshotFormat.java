package io.flotilla.kv.store;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.kv.BackupState;
import io.flotilla.kv.HistoryEntry;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.StoredLease;
import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.raft.machine.CopyOnWriteTree;
import io.flotilla.raft.machine.CopyOnWriteTree.View;
import io.flotilla.raft.machine.meter.Readings;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOError;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * The snapshot format: magic number, format version, revision, time, records (in key order), sessions (least recently used first), leases, history,
 * moves and ranges, votes, reservations, and a CRC-32C of everything before it. Numbers are big-endian. Equal states give equal bytes.
 *
 * <p>Version 2 has a list of {@link NamedPart}s before the checksum. It is written only if there are any, so never at level 1.
 *
 * <p>Version 3 is that of a replica with records on disk. The files of the snapshot have the records. In their place, it has their number
 * and the keys that have a lease. It always has the list of parts.
 */
final class SnapshotFormat {
  private static final int MAGIC = 0x464B5631; // "FKV1"
  private static final int FORMAT_VERSION = 1;
  private static final int VERSION_WITH_PARTS = 2;
  private static final int VERSION_WITH_FILES = 3;
  private static final int BUFFER_BYTES = 64 * 1024;
  static final RecordCodec<LeaseId> LEASE_ID = RecordCodec.of(LeaseId.class);
  static final RecordCodec<StoredLease> LEASE = RecordCodec.of(StoredLease.class);
  static final RecordCodec<HistoryEntry> CHANGE = RecordCodec.of(HistoryEntry.class);
  static final RecordCodec<Votes.Stored> VOTE = RecordCodec.of(Votes.Stored.class);
  static final RecordCodec<KeyLocks.Reservation> RESERVATION = RecordCodec.of(KeyLocks.Reservation.class);
  static final RecordCodec<NamedPart> PART = RecordCodec.of(NamedPart.class);

  private SnapshotFormat() {}

  /** State that level 1 does not have. */
  sealed interface NamedPart {}

  @Since(2)
  record HoldPart(BackupState.Hold hold) implements NamedPart {}

  @Since(2)
  record RestorePart(BackupState.Restore restore) implements NamedPart {}

  @Since(2)
  record CacheHoldPart(CacheHolds.Saved hold) implements NamedPart {}

  @Since(6)
  record MetersPart(Readings readings) implements NamedPart {}

  /** What a snapshot has in the place of the records. */
  private sealed interface RecordSection {
    record InMemory(View<Versioned> records) implements RecordSection {}

    record OnDisk(long count, View<LeaseId> leased) implements RecordSection {}

    static RecordSection of(TreeStore store) {
      return store.isOnDisk() ? new OnDisk(store.count(), store.leases().view()) : new InMemory(store.allInMemory());
    }
  }

  /** The content of a snapshot. */
  private record State(long revision, long timeMillis, RecordSection records, List<Session> sessions, List<StoredLease> leases,
      List<History.Saved> history, byte[] moves, List<Votes.Stored> votes, List<KeyLocks.Reservation> reservations,
      List<NamedPart> parts) {
    int version() {
      if (records instanceof RecordSection.OnDisk) {
        return VERSION_WITH_FILES;
      }
      return parts.isEmpty() ? FORMAT_VERSION : VERSION_WITH_PARTS;
    }
  }

  /** A view of the current state, which can be written later from any thread. */
  static SnapshotContent contentOf(Store store, Sessions sessions, Moves moves, Votes votes, WriteFreeze writeFreeze) {
    List<NamedPart> parts = namedPartsOf(store, writeFreeze);
    State state = new State(store.revisions.latest(), store.revisions.timeMillis(), RecordSection.of(store.records.store()), sessions.view(),
        List.copyOf(store.leases.byId().values()), store.history.view(), MovesSnapshot.CODEC.encode(MovesSnapshot.of(store, moves)), votes.view(),
        store.keyLocks.reservations(), parts);
    return out -> write(out, state);
  }

  static List<NamedPart> namedPartsOf(Store store, WriteFreeze writeFreeze) {
    List<NamedPart> parts = new ArrayList<>();
    writeFreeze.current().map(HoldPart::new).ifPresent(parts::add);
    store.restore().map(RestorePart::new).ifPresent(parts::add);
    store.cacheHolds.view().stream().map(CacheHoldPart::new).forEach(parts::add);
    store.records.store().meters.ifUsed().map(MetersPart::new).ifPresent(parts::add);
    return parts;
  }

  private static void write(OutputStream out, State state) throws IOException {
    BufferedOutputStream buffered = new BufferedOutputStream(out, BUFFER_BYTES);
    CRC32C crc = new CRC32C();
    // The checksum is between two buffers, so that it processes large blocks and not the single bytes that DataOutputStream writes.
    DataOutputStream data = new DataOutputStream(new BufferedOutputStream(new CheckedOutputStream(buffered, crc), BUFFER_BYTES));
    data.writeInt(MAGIC);
    data.writeInt(state.version());
    data.writeLong(state.revision);
    data.writeLong(state.timeMillis);
    switch (state.records) {
      case RecordSection.InMemory(var records) -> writeRecords(data, records);
      case RecordSection.OnDisk onDisk -> writeIndex(data, onDisk);
    }
    writeSessions(data, state.sessions);
    writeAll(data, LEASE, state.leases);
    writeHistory(data, state.history);
    writeBytes(data, state.moves);
    writeAll(data, VOTE, state.votes);
    writeAll(data, RESERVATION, state.reservations);
    if (state.version() != FORMAT_VERSION) {
      writeAll(data, PART, state.parts);
    }
    data.flush();
    new DataOutputStream(buffered).writeLong(crc.getValue());
    buffered.flush();
  }

  private static void writeRecords(DataOutputStream out, View<Versioned> records) throws IOException {
    out.writeLong(records.count());
    writeEach(records, (key, record) -> writeRecord(out, key, record));
  }

  private interface EntryWriter<V> {
    void write(byte[] key, V value) throws IOException;
  }

  private static <V> void writeEach(View<V> entries, EntryWriter<V> writer) throws IOException {
    try {
      CopyOnWriteTree.scan(entries, (key, value) -> {
        try {
          writer.write(key, value);
          return true;
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static void writeRecord(DataOutputStream out, byte[] key, Versioned record) throws IOException {
    writeBytes(out, key);
    writeBytes(out, record.value());
    out.writeLong(record.version());
    out.writeLong(record.revision());
    out.writeLong(record.createdRevision());
    out.writeBoolean(record.lease().isPresent());
    if (record.lease().isPresent()) {
      writeBytes(out, LEASE_ID.encode(record.lease().get()));
    }
  }

  private static void writeIndex(DataOutputStream out, RecordSection.OnDisk records) throws IOException {
    out.writeLong(records.count);
    out.writeInt(Math.toIntExact(records.leased.count()));
    writeEach(records.leased, (key, lease) -> {
      writeBytes(out, key);
      writeBytes(out, LEASE_ID.encode(lease));
    });
  }

  private static void writeSessions(DataOutputStream out, List<Session> sessions) throws IOException {
    out.writeInt(sessions.size());
    for (Session session : sessions) {
      out.writeLong(session.id().getMostSignificantBits());
      out.writeLong(session.id().getLeastSignificantBits());
      out.writeLong(session.lastUsedMillis());
      out.writeLong(session.firstOutstanding());
      out.writeLong(session.latestSequence());
      out.writeInt(session.replies().size());
      for (Map.Entry<Long, byte[]> reply : session.replies().entrySet()) {
        out.writeLong(reply.getKey());
        writeBytes(out, reply.getValue());
      }
    }
  }

  private static void writeHistory(DataOutputStream out, List<History.Saved> segments) throws IOException {
    out.writeInt(segments.size());
    for (History.Saved segment : segments) {
      writeBytes(out, segment.start());
      out.writeLong(segment.droppedRevision());
      writeAll(out, CHANGE, segment.entries());
    }
  }

  private static <T> void writeAll(DataOutputStream out, RecordCodec<T> codec, List<T> values) throws IOException {
    out.writeInt(values.size());
    for (T value : values) {
      writeBytes(out, codec.encode(value));
    }
  }

  private static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  /**
   * Reads a snapshot into an empty state.
   *
   * @throws IOException if the snapshot cannot be read, has another format, or has a wrong checksum
   */
  static void read(InputStream in, Optional<SnapshotFiles> files, Store store, Sessions sessions, Moves moves, Votes votes, WriteFreeze writeFreeze)
      throws IOException {
    BufferedInputStream buffered = new BufferedInputStream(in, BUFFER_BYTES);
    CRC32C crc = new CRC32C();
    DataInputStream data = new DataInputStream(new CheckedInputStream(buffered, crc));
    expect("magic number", MAGIC, data.readInt());
    int version = data.readInt();
    if (version != VERSION_WITH_PARTS && version != VERSION_WITH_FILES) {
      expect("format version", FORMAT_VERSION, version);
    }
    store.revisions.raise(data.readLong());
    store.revisions.setTime(data.readLong());
    if (version == VERSION_WITH_FILES) {
      readIndex(data, files, store.records.store());
    } else {
      readRecords(data, store.records.store());
    }
    readSessions(data, sessions);
    readAll(data, LEASE).forEach(store.leases::put);
    readHistory(data, store.history);
    MovesSnapshot.CODEC.decode(readBytes(data)).restore(store, moves);
    readAll(data, VOTE).forEach(votes::add);
    readAll(data, RESERVATION).forEach(store.keyLocks::restore);
    for (NamedPart part : version == FORMAT_VERSION ? List.<NamedPart>of() : readAll(data, PART)) {
      switch (part) {
        case HoldPart(var hold) -> writeFreeze.set(Optional.of(hold));
        case RestorePart(var restore) -> store.setRestore(restore);
        case CacheHoldPart(var hold) -> store.cacheHolds.restore(hold);
        case MetersPart(var readings) -> store.records.store().meters.restore(readings);
      }
    }
    long computed = crc.getValue();
    expect("checksum", computed, new DataInputStream(buffered).readLong());
  }

  private static void readRecords(DataInputStream in, TreeStore store) throws IOException {
    long count = in.readLong();
    for (long i = 0; i < count; i++) {
      byte[] key = readBytes(in);
      byte[] value = readBytes(in);
      store.put(key, new Versioned(value, in.readLong(), in.readLong(), in.readLong(),
          in.readBoolean() ? Optional.of(LEASE_ID.decode(readBytes(in))) : Optional.empty()));
    }
  }

  private static void readIndex(DataInputStream in, Optional<SnapshotFiles> files, TreeStore store) throws IOException {
    long count = in.readLong();
    store.open(files.orElseThrow(() -> new IOError(new CorruptedDataException(
        "The snapshot has lost its folder in rocksdb/records/snapshots"))).open(), count);
    for (int left = in.readInt(); left > 0; left--) {
      byte[] key = readBytes(in);
      store.leases().add(LEASE_ID.decode(readBytes(in)), key);
    }
  }

  private static void readSessions(DataInputStream in, Sessions sessions) throws IOException {
    int count = in.readInt();
    for (int i = 0; i < count; i++) {
      Session session = new Session(new UUID(in.readLong(), in.readLong()));
      long lastUsedMillis = in.readLong();
      long firstOutstanding = in.readLong();
      long latestSequence = in.readLong();
      int replies = in.readInt();
      for (int j = 0; j < replies; j++) {
        session.keep(in.readLong(), readBytes(in));
      }
      session.restore(lastUsedMillis, firstOutstanding, latestSequence);
      sessions.add(session);
    }
  }

  private static void readHistory(DataInputStream in, History history) throws IOException {
    for (int left = in.readInt(); left > 0; left--) {
      history.beginSegment(readBytes(in), in.readLong());
      readAll(in, CHANGE).forEach(history::add);
    }
  }

  private static <T> List<T> readAll(DataInputStream in, RecordCodec<T> codec) throws IOException {
    List<T> values = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      values.add(codec.decode(readBytes(in)));
    }
    return values;
  }

  private static byte[] readBytes(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0) {
      throw new IOException("Key-value snapshot is corrupted: negative length " + length);
    }
    byte[] bytes = in.readNBytes(length); // The array grows while reading, so a corrupted length cannot exhaust the memory.
    if (bytes.length < length) {
      throw new IOException("Key-value snapshot is truncated: %d of %d bytes".formatted(bytes.length, length));
    }
    return bytes;
  }

  private static void expect(String what, long expected, long found) throws IOException {
    if (expected != found) {
      throw new IOException("Key-value snapshot has %s %x, expected %x".formatted(what, found, expected));
    }
  }
}
