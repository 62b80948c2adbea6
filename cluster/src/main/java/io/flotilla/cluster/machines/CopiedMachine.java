package io.flotilla.cluster.machines;

import io.flotilla.cluster.machines.CopyProtocol.CopyCommand;
import io.flotilla.cluster.machines.CopyProtocol.CopyQuery;
import io.flotilla.cluster.machines.CopyProtocol.CopyRefused;
import io.flotilla.cluster.machines.CopyProtocol.CopyReply;
import io.flotilla.codec.Level;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.persistence.SizedInput;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.CodecCheck;
import io.flotilla.raft.machine.CommandCheck;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.StateParts;
import io.flotilla.text.Causes;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An application's machine that a backup can save and a restore can replace. The machine may have stored indexes and
 * deadlines. So after a restore it sees its former time continue, and only indexes that no cluster has given out.
 *
 * <p>Until a restore begins, a snapshot is that of the {@link SessionMachine}. Afterwards it begins with the number -1 as
 * four bytes, the length of {@link Restoring} as four bytes, and that record.
 */
final class CopiedMachine implements StateMachine {
  private static final Logger LOG = LoggerFactory.getLogger(CopiedMachine.class);
  private static final int MARK = -1;
  /** Below this level, a machine sees only the rest of one page as available. A replay must restore the same state. */
  private static final int SIZED_INPUT_LEVEL = 5;

  /** {@code pages} is empty once the restore is done. The shifts are added to what the machine sees. */
  @Since(3)
  record Restoring(UUID backup, List<byte[]> pages, boolean isDone, long indexShift, long timeShiftMillis) {
    static final RecordCodec<Restoring> CODEC = RecordCodec.of(Restoring.class);

    /** For a check. The pages are not encoded, because that would copy all of them. */
    void writeTo(OutputStream out) throws IOException {
      out.write(CODEC.encode(new Restoring(backup, List.of(), isDone, indexShift, timeShiftMillis)));
      for (byte[] page : pages) {
        out.write(page);
      }
    }
  }

  private final Supplier<SessionMachine> empty;
  private SessionMachine machine;
  private Optional<Restoring> restoring = Optional.empty();
  private Optional<KeptSnapshot> kept = Optional.empty();
  private int level = Level.FIRST;

  CopiedMachine(Supplier<SessionMachine> empty) {
    this.empty = empty;
    this.machine = empty.get();
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    long seenIndex = index + restoring.map(Restoring::indexShift).orElse(0L);
    long seenMillis = timeMillis + timeShiftMillis();
    kept = kept.filter(snapshot -> !snapshot.hasEndedAt(seenMillis));
    if (!isOwn(command)) {
      return machine.apply(seenIndex, seenMillis, command);
    }
    return CopyReply.CODEC.encode(switch (CopyCommand.CODEC.decodeTrusted(untagged(command))) {
      case CopyProtocol.KeepSnapshot _ -> {
        kept = Optional.of(new KeptSnapshot(seenIndex, seenMillis, snapshotOrFailure()));
        yield new CopyProtocol.SnapshotKept(seenIndex);
      }
      case CopyProtocol.DropSnapshot(long dropped) -> {
        kept = kept.filter(snapshot -> snapshot.index() != dropped);
        yield new CopyProtocol.SnapshotKept(dropped);
      }
      case CopyProtocol.LoadPages load -> load(load, index, timeMillis);
    });
  }

  /** The backup learns of a failure when it reads the first page, because the command's reply must be the same everywhere. */
  private SnapshotContent snapshotOrFailure() {
    try {
      return machine.snapshotForBackup();
    } catch (RuntimeException failure) {
      return _ -> {
        throw failure;
      };
    }
  }

  private CopyReply load(CopyProtocol.LoadPages load, long index, long timeMillis) {
    Restoring before = restoring.orElse(new Restoring(load.backup(), List.of(), false, 0, 0));
    boolean isNext = before.backup.equals(load.backup()) && !before.isDone && before.pages.size() == load.after();
    if (isNext) {
      List<byte[]> pages = Stream.concat(before.pages.stream(), load.pages().stream()).toList();
      try {
        restoring = Optional.of(load.isLast() ? replaceMachine(load, pages, index, timeMillis)
            : new Restoring(load.backup(), pages, false, 0, 0));
      } catch (IOException | RuntimeException unreadable) {
        LOG.warn("A state machine cannot read its snapshot from the backup {}", load.backup(), unreadable);
        restoring = Optional.empty();
        return new CopyRefused("this program cannot read the snapshot: " + unreadable.getClass().getName(), false);
      }
    }
    return positionOf(load.backup());
  }

  private Restoring replaceMachine(CopyProtocol.LoadPages load, List<byte[]> pages, long index, long timeMillis)
      throws IOException {
    DataInputStream in = new DataInputStream(open(pages));
    long savedIndex = in.readLong();
    long savedMillis = in.readLong();
    SessionMachine restored = empty.get();
    restored.useLevel(level);
    restored.restoreBackup(in, machine.version());
    machine = restored;
    return new Restoring(load.backup(), List.of(), true, Math.max(savedIndex, load.firstIndex()) - index,
        savedMillis - timeMillis);
  }

  private InputStream open(List<byte[]> pages) {
    InputStream in = new SequenceInputStream(Collections.enumeration(pages.stream().map(ByteArrayInputStream::new).toList()));
    return level >= SIZED_INPUT_LEVEL ? new SizedInput(in, sizeOf(pages)) : in;
  }

  private static long sizeOf(List<byte[]> pages) {
    return pages.stream().mapToLong(page -> page.length).sum();
  }

  private CopyReply positionOf(UUID backup) {
    return restoring.<CopyReply>map(known -> known.backup.equals(backup)
        ? new CopyProtocol.LoadPosition(known.pages.size(), known.isDone)
        : new CopyRefused("it has the restore of another backup; use a new cluster", false))
        .orElse(new CopyProtocol.LoadPosition(0, false));
  }

  @Override
  public Optional<byte[]> query(byte[] query) {
    if (!isOwn(query)) {
      return machine.query(query);
    }
    return Optional.of(CopyReply.CODEC.encode(switch (CopyQuery.CODEC.decodeTrusted(untagged(query))) {
      case CopyProtocol.ReadPage read -> read(read);
      case CopyProtocol.GetPosition(var backup) -> restoring.isEmpty() && machine.mayHaveData()
          ? new CopyRefused("it is in use; restore into a new cluster", false) : positionOf(backup);
    }));
  }

  private CopyReply read(CopyProtocol.ReadPage read) {
    if (kept.isEmpty() || kept.get().index() != read.index()) {
      return new CopyRefused("its leader does not have the snapshot of the backup's moment", true);
    }
    try {
      return kept.get().page(read.number());
    } catch (IOException | RuntimeException failure) {
      kept = Optional.empty();
      return new CopyRefused("its snapshot cannot be written: " + Causes.describe(failure), false);
    }
  }

  @Override
  public CommandCheck commandCheck() {
    CommandCheck ofMachine = machine.commandCheck();
    CommandCheck own = new CodecCheck(CopyCommand.CODEC, level,
        _ -> CopyReply.CODEC.encode(new CopyRefused("its group has not reached level 3 yet", true)));
    CommandCheck ofBackup = new BackupVersionCheck(machine.version(), machine.codeVersion());
    return command -> isOwn(command) ? own.refusalOf(untagged(command)).or(() -> ofBackup.refusalOf(untagged(command)))
        : ofMachine.refusalOf(command);
  }

  @Override
  public SnapshotContent snapshot() {
    Optional<Restoring> frozen = restoring;
    SnapshotContent content = machine.snapshot();
    return out -> {
      if (frozen.isPresent()) {
        byte[] bytes = Restoring.CODEC.encode(frozen.get());
        out.write(ByteBuffer.allocate(2 * Integer.BYTES).putInt(MARK).putInt(bytes.length).array());
        out.write(bytes);
      }
      content.writeTo(out);
    };
  }

  @Override
  public void restore(InputStream content) throws IOException {
    PushbackInputStream in = new PushbackInputStream(content, Integer.BYTES);
    int first = new DataInputStream(in).readInt();
    kept = Optional.empty();
    if (first == MARK) {
      restoring = Optional.of(Restoring.CODEC.decode(in.readNBytes(new DataInputStream(in).readInt())));
    } else {
      restoring = Optional.empty();
      in.unread(ByteBuffer.allocate(Integer.BYTES).putInt(first).array());
    }
    machine.restore(in);
  }

  @Override
  public void offerForCheck(StateParts parts) {
    parts.add("restore", restoring.isPresent() ? restoring.get()::writeTo : _ -> { });
    machine.offerForCheck(parts);
  }

  @Override
  public long sizeBytes() {
    return machine.sizeBytes() + restoring.map(known -> sizeOf(known.pages)).orElse(0L);
  }

  @Override
  public Optional<Alarm> alarm() {
    return machine.alarm().map(alarm -> new Alarm(shiftedBack(alarm.timeMillis()), alarm.command()));
  }

  /** An alarm at the end of time must not overflow. */
  private long shiftedBack(long seenMillis) {
    return Math.min(seenMillis, Long.MAX_VALUE + Math.min(0, timeShiftMillis())) - timeShiftMillis();
  }

  private long timeShiftMillis() {
    return restoring.map(Restoring::timeShiftMillis).orElse(0L);
  }

  @Override
  public void useLevel(int next) {
    level = next;
    machine.useLevel(next);
  }

  private static boolean isOwn(byte[] request) {
    return request.length > 0 && request[0] == CopyProtocol.TAG;
  }

  private static byte[] untagged(byte[] request) {
    return Arrays.copyOfRange(request, 1, request.length);
  }
}
