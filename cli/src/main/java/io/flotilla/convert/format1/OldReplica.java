package io.flotilla.convert.format1;

import com.esotericsoftware.kryo.io.Input;
import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.kryo.Wire;
import io.flotilla.persistence.rocksdb.Format1Database;
import io.flotilla.raft.EntryLog;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * One replica, as its node would recover it.
 *
 * @param log the entries after the snapshot, whether they are committed or not
 */
record OldReplica(EntryLog log, Optional<Format1Database.Snapshot> snapshot) {
  private static final int COMMAND = 220;
  private static final int NO_OP = 221;
  private static final int RECONFIGURATION = 222;
  private static final int BOOTSTRAPPED = 270;
  private static final int APPENDED = 271;
  private static final int PREFIX_DROPPED = 272;
  private static final int SNAPSHOT_INSTALLED = 273;
  private static final int SNAPSHOT_HEADER = 279;
  /** Kryo writes the id of a class plus this number. */
  private static final int CLASS_ID_OFFSET = 2;

  static OldReplica recover(Format1Database.Recovery recovery) {
    Optional<Format1Database.Snapshot> snapshot = recovery.snapshot();
    EntryLog log = EntryLog.empty(Membership.NONE);
    if (snapshot.isPresent()) {
      log = apply(log, new Input(snapshot.get().header()));
    }
    long snapshotIndex = log.baseIndex();
    for (byte[] event : recovery.events()) {
      log = apply(log, new Input(event));
    }
    if (log.baseIndex() != snapshotIndex) {
      throw new CorruptedDataException("the snapshot at index %d is missing".formatted(log.baseIndex()));
    }
    return new OldReplica(log, snapshot);
  }

  /** The state before the log. Empty if the log begins at index 1. */
  Optional<InputStream> openSnapshot() {
    return snapshot.map(stored -> stored.content().get());
  }

  List<LogEntry.Command> commands() {
    return log.entries(log.baseIndex() + 1, log.lastIndex()).stream()
        .filter(LogEntry.Command.class::isInstance).map(LogEntry.Command.class::cast).toList();
  }

  /** The size of the snapshot and the log. */
  long sizeBytes() {
    return snapshot.map(Format1Database.Snapshot::sizeBytes).orElse(0L) + log.sizeBytes();
  }

  private static EntryLog apply(EntryLog log, Input in) {
    int classId = classId(in);
    return switch (classId) {
      case BOOTSTRAPPED -> EntryLog.empty(membership(in));
      case APPENDED -> log.append(entries(afterTermAndVote(in)));
      case PREFIX_DROPPED -> log.compactTo(number(in));
      case SNAPSHOT_INSTALLED -> log.afterSnapshot(number(in), number(in), membership(in), 0);
      case SNAPSHOT_HEADER ->
          EntryLog.empty(number(afterTermAndVote(in)), number(in), membership(in), 0).append(entries(in));
      default -> throw new CorruptedDataException("an event has the unknown class id " + classId);
    };
  }

  /** The new cluster has new logs, so terms and votes do not matter. */
  private static Input afterTermAndVote(Input in) {
    long _ = number(in);
    Optional<String> _ = Wire.readOptional(in, in::readString);
    return in;
  }

  private static List<LogEntry> entries(Input in) {
    return Wire.readAll(in, () -> entry(in));
  }

  private static LogEntry entry(Input in) {
    int classId = classId(in);
    return switch (classId) {
      case COMMAND -> new LogEntry.Command(number(in), number(in), number(in), Wire.readBytes(in));
      case NO_OP -> new LogEntry.NoOp(number(in), number(in));
      case RECONFIGURATION -> new LogEntry.Reconfiguration(number(in), number(in), membership(in));
      default -> throw new CorruptedDataException("a log entry has the unknown class id " + classId);
    };
  }

  private static Membership membership(Input in) {
    return new Membership(peers(in), peers(in), peers(in));
  }

  private static SortedSet<PeerId> peers(Input in) {
    return new TreeSet<>(Wire.readAll(in, () -> PeerId.of(in.readString())));
  }

  private static int classId(Input in) {
    return in.readVarInt(true) - CLASS_ID_OFFSET;
  }

  private static long number(Input in) {
    return in.readVarLong(true);
  }
}
