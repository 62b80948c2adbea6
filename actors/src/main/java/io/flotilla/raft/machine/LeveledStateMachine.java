package io.flotilla.raft.machine;

import io.flotilla.codec.Level;
import io.flotilla.codec.MalformedException;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.LevelProtocol.RaiseLevel;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.Arrays;
import java.util.Optional;

/**
 * Keeps the level of a group in the group's own log, around its state machine. So all replicas change their rules at the
 * same entry, also when they replay it years later.
 *
 * <p>At level 1, snapshots are those of the inner machine, which older programs can read. From level 2 on, they begin
 * with {@link LevelProtocol#TAG} and the level. The inner machine's commands, queries and snapshots must never begin
 * with that tag.
 */
public final class LeveledStateMachine implements StateMachine, SlowWork {
  private final StateMachine machine;
  private int level = Level.FIRST;

  public LeveledStateMachine(StateMachine machine) {
    this.machine = machine;
  }

  /** For a group whose log begins at this level. */
  public LeveledStateMachine(StateMachine machine, int firstLevel) {
    this(machine);
    changeTo(firstLevel);
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    if (!LevelProtocol.isTagged(command)) {
      return machine.apply(index, timeMillis, command);
    }
    if (CheckEntry.isAllowed(command, level)) {
      return CheckEntry.reply(index);
    }
    decode(command).ifPresentOrElse(this::maybeRaise,
        () -> UnknownEntryException.throwUnlessUnchecked(index, level, "it raises the group to a level that is unknown here"));
    return LevelProtocol.reply(level);
  }

  /** The reply to a refused raise shows its sender that the level has not changed. */
  @Override
  public CommandCheck commandCheck() {
    CommandCheck inner = machine.commandCheck();
    int unchanged = level;
    return command -> LevelProtocol.isTagged(command) ? refusalOfOwn(command, unchanged) : inner.refusalOf(command);
  }

  private static Optional<byte[]> refusalOfOwn(byte[] command, int level) {
    boolean isKnown = CheckEntry.isAllowed(command, level) || decode(command).isPresent();
    return isKnown ? Optional.empty() : Optional.of(LevelProtocol.reply(level));
  }

  /** Empty if the command is malformed, or if this program does not know the level. */
  private static Optional<RaiseLevel> decode(byte[] command) {
    try {
      return Optional.of(RaiseLevel.CODEC.decode(Arrays.copyOfRange(command, 1, command.length)))
          .filter(raise -> raise.level() <= Level.HIGHEST);
    } catch (MalformedException _) {
      return Optional.empty();
    }
  }

  private void maybeRaise(RaiseLevel raise) {
    if (raise.level() > level && raise.unless().flatMap(machine::query).isEmpty()) {
      changeTo(raise.level());
    }
  }

  private void changeTo(int next) {
    level = next;
    machine.useLevel(next);
  }

  @Override
  public Optional<byte[]> query(byte[] query) {
    return LevelProtocol.isTagged(query) ? Optional.of(LevelProtocol.reply(level)) : machine.query(query);
  }

  @Override
  public boolean isSlowCommand(byte[] command) {
    return machine instanceof SlowWork inner && inner.isSlowCommand(command);
  }

  @Override
  public boolean isSlowQuery(byte[] query) {
    return machine instanceof SlowWork inner && inner.isSlowQuery(query);
  }

  @Override
  public boolean isReplaySlow() {
    return machine instanceof SlowWork inner && inner.isReplaySlow();
  }

  @Override
  public SnapshotContent snapshot() {
    SnapshotContent content = machine.snapshot();
    if (level == Level.FIRST) {
      return content;
    }
    byte[] header = LevelProtocol.reply(level);
    return out -> {
      out.write(header);
      content.writeTo(out);
    };
  }

  @Override
  public void restore(InputStream content) throws IOException {
    PushbackInputStream in = new PushbackInputStream(content);
    changeTo(readLevel(in));
    machine.restore(in);
  }

  private static int readLevel(PushbackInputStream in) throws IOException {
    byte[] first = in.readNBytes(1);
    if (!LevelProtocol.isTagged(first)) {
      in.unread(first);
      return Level.FIRST;
    }
    int stored = in.read();
    if (stored <= Level.FIRST || stored > Level.HIGHEST) {
      throw new IOException("the snapshot has level %d; this program knows only levels up to %d".formatted(stored, Level.HIGHEST));
    }
    return stored;
  }

  @Override
  public void offerForCheck(StateParts parts) {
    machine.offerForCheck(parts);
  }

  @Override
  public long sizeBytes() {
    return machine.sizeBytes();
  }

  @Override
  public Optional<Spilling> spilling() {
    return machine.spilling();
  }

  @Override
  public Optional<Alarm> alarm() {
    return machine.alarm();
  }
}
