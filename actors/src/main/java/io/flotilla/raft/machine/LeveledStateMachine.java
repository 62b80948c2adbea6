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
public final class LeveledStateMachine implements StateMachine {
  private final StateMachine machine;
  private int level = Level.FIRST;

  public LeveledStateMachine(StateMachine machine) {
    this.machine = machine;
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    if (!LevelProtocol.isTagged(command)) {
      return machine.apply(index, timeMillis, command);
    }
    decode(command).filter(this::isAllowed).ifPresent(raise -> changeTo(raise.level()));
    return LevelProtocol.reply(level);
  }

  private static Optional<RaiseLevel> decode(byte[] command) {
    try {
      return Optional.of(RaiseLevel.CODEC.decode(Arrays.copyOfRange(command, 1, command.length)));
    } catch (MalformedException _) {
      return Optional.empty(); // The reply shows the sender that the level has not changed.
    }
  }

  private boolean isAllowed(RaiseLevel raise) {
    boolean isKnownAndHigher = raise.level() > level && raise.level() <= Level.HIGHEST;
    return isKnownAndHigher && raise.unless().flatMap(machine::query).isEmpty();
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
  public long sizeBytes() {
    return machine.sizeBytes();
  }

  @Override
  public Optional<Alarm> alarm() {
    return machine.alarm();
  }
}
