package io.flotilla.convert.format1;

import io.flotilla.convert.format1.OldCommand.Kind;
import io.flotilla.convert.format1.OldCommand.Write;
import io.flotilla.convert.image.Progress;
import io.flotilla.kv.store.Versioned;
import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.raft.LogEntry;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The keys of the group {@code g1}, by the rules of format 1: each write of a batch has a revision of its own. */
final class OldStore {
  /** "FKV1", and the version of the snapshot's format. */
  private static final long SNAPSHOT_HEADING = 0x464B5631_00000001L;
  private static final int RECORD_OVERHEAD_BYTES = 2 * Integer.BYTES + 2 * Long.BYTES;
  private static final Versioned ABSENT = record(new byte[0], 0, 0);

  private final SortedMap<byte[], Versioned> records = new TreeMap<>(Arrays::compareUnsigned);
  private final OldSessions sessions = new OldSessions();
  private long revision;

  /** The state after the replica's whole log. Advances the progress by {@link OldReplica#sizeBytes}. */
  static OldStore of(OldReplica replica, Progress progress) throws IOException {
    OldStore store = new OldStore();
    Optional<InputStream> snapshot = replica.openSnapshot();
    if (snapshot.isPresent()) {
      store.restore(new DataInputStream(new BufferedInputStream(snapshot.get())), progress);
    }
    for (LogEntry.Command command : replica.commands()) {
      store.apply(command.timeMillis(), command.payload());
      progress.advance(command.sizeBytes());
    }
    return store;
  }

  SortedMap<byte[], Versioned> records() {
    return records;
  }

  /** The latest revision that was given out. It may be that of a deletion, so no record may have it. */
  long revision() {
    return revision;
  }

  /** The checksum at the end is not read, because each chunk of the snapshot has its own. */
  private void restore(DataInputStream in, Progress progress) throws IOException {
    if (in.readLong() != SNAPSHOT_HEADING) {
      throw new CorruptedDataException("the snapshot of g1 has an unknown format");
    }
    revision = in.readLong();
    for (long left = in.readLong(); left > 0; left--) {
      byte[] key = in.readNBytes(in.readInt());
      byte[] value = in.readNBytes(in.readInt());
      records.put(key, record(value, in.readLong(), in.readLong()));
      progress.advance((long) key.length + value.length + RECORD_OVERHEAD_BYTES);
    }
    sessions.restore(in);
  }

  void apply(long timeMillis, byte[] command) {
    OldCommand.decode(command).filter(decoded -> sessions.admit(decoded, timeMillis)).ifPresent(this::applyAllOrNothing);
  }

  private void applyAllOrNothing(OldCommand command) {
    SortedMap<byte[], Versioned> changed = new TreeMap<>(Arrays::compareUnsigned);
    long latest = revision;
    for (Write write : command.writes()) {
      Versioned current = changed.getOrDefault(write.key(), records.getOrDefault(write.key(), ABSENT));
      if (!holds(write, current)) {
        return;
      }
      if (write.kind() != Kind.DELETE) {
        byte[] value = write.kind() == Kind.APPEND ? joined(current.value(), write.value()) : write.value();
        if (value.length > command.bounds().maxValueBytes()) {
          return;
        }
        changed.put(write.key(), record(value, current.version() + 1, ++latest));
      } else if (current.version() > 0) {
        changed.put(write.key(), ABSENT);
        latest++;
      }
    }
    changed.forEach((key, record) -> records.compute(key, (_, _) -> record.version() == 0 ? null : record));
    revision = latest;
  }

  private static boolean holds(Write write, Versioned current) {
    return switch (write.condition()) {
      case ALWAYS -> true;
      case VERSION_IS -> current.version() == write.expected();
      case REVISION_IS -> current.version() > 0 && current.revision() == write.expected();
      case ABSENT -> current.version() == 0;
    };
  }

  private static byte[] joined(byte[] value, byte[] suffix) {
    byte[] joined = Arrays.copyOf(value, value.length + suffix.length);
    System.arraycopy(suffix, 0, joined, value.length, suffix.length);
    return joined;
  }

  /** Format 1 did not store when a key was created, so its last change stands for that. */
  private static Versioned record(byte[] value, long version, long revision) {
    return new Versioned(value, version, revision, revision, Optional.empty());
  }
}
