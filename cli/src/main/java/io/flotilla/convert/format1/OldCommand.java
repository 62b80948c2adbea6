package io.flotilla.convert.format1;

import io.flotilla.codec.ByteReader;
import io.flotilla.codec.MalformedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A single write or a batch in the log of {@code g1}.
 *
 * @param firstOutstanding the client has the answers to all writes of the session before this one
 * @param writes they are applied all or not at all
 */
record OldCommand(UUID session, long sequence, long firstOutstanding, Bounds bounds, List<Write> writes) {
  private static final int FORMAT = 1;
  private static final int BATCH = 4;
  private static final int MAX_BATCH_WRITES = 1_000;
  private static final int MAX_KEY_BYTES = 4096;

  /** The limits of the node that proposed the command. */
  record Bounds(long maxValueBytes, long sessionTimeoutMillis, int maxSessions) {}

  /** In the order of their codes, from 1. */
  enum Kind { PUT, APPEND, DELETE }

  /** In the order of their codes, from 0. */
  enum Condition { ALWAYS, VERSION_IS, REVISION_IS, ABSENT }

  /** {@code expected} is the version or the revision of the condition. */
  record Write(Kind kind, Condition condition, long expected, byte[] key, byte[] value) {}

  /** Empty for malformed bytes, which the old state machine refused without any effect. */
  static Optional<OldCommand> decode(byte[] bytes) {
    try {
      return Optional.of(read(new ByteReader(bytes)));
    } catch (MalformedException _) {
      return Optional.empty();
    }
  }

  private static OldCommand read(ByteReader in) throws MalformedException {
    within(in.readByte(), FORMAT, FORMAT);
    UUID session = new UUID(in.readLong(), in.readLong());
    long sequence = in.readVarLong();
    long firstOutstanding = sequence - within(in.readVarLong(), 0, sequence);
    Bounds bounds = new Bounds(in.readVarLong(), in.readVarLong(), in.readVarInt());
    List<Write> writes = new ArrayList<>();
    int kind = in.readByte();
    if (kind == BATCH) {
      for (long left = within(in.readVarInt(), 1, MAX_BATCH_WRITES); left > 0; left--) {
        writes.add(readWrite(in, in.readByte()));
      }
    } else {
      writes.add(readWrite(in, kind));
    }
    in.expectEnd();
    return new OldCommand(session, sequence, firstOutstanding, bounds, writes);
  }

  private static Write readWrite(ByteReader in, int kindCode) throws MalformedException {
    Kind kind = constant(Kind.values(), kindCode - 1);
    Condition condition = constant(Condition.values(), in.readByte());
    long expected = condition == Condition.VERSION_IS || condition == Condition.REVISION_IS ? in.readVarLong() : 0;
    byte[] key = in.readBytes();
    within(key.length, 1, MAX_KEY_BYTES);
    return new Write(kind, condition, expected, key, kind == Kind.DELETE ? new byte[0] : in.readBytes());
  }

  private static <T> T constant(T[] constants, int index) throws MalformedException {
    return constants[(int) within(index, 0, constants.length - 1L)];
  }

  private static long within(long value, long min, long max) throws MalformedException {
    if (value < min || value > max) {
      throw new MalformedException("%d must be from %d to %d".formatted(value, min, max));
    }
    return value;
  }
}
