package io.flotilla.raft.machine;

import io.flotilla.codec.Level;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.Optional;

/**
 * The command and the query of a {@link LeveledStateMachine}. Both begin with a byte that begins nothing else in a
 * group, and both are answered with the group's level.
 */
public final class LevelProtocol {
  static final byte TAG = Byte.MIN_VALUE;

  /**
   * Raises the level of a group.
   *
   * @param unless a query to the group's own state machine. If that has an answer, the level stays
   */
  @Since(2)
  record RaiseLevel(int level, Optional<byte[]> unless) {
    static final RecordCodec<RaiseLevel> CODEC = RecordCodec.of(RaiseLevel.class);
  }

  private LevelProtocol() {}

  public static byte[] query() {
    return new byte[] {TAG};
  }

  /** The command that raises a group. Send it only once all replicas know the level. Otherwise they would differ. */
  public static byte[] raise(int level, Optional<byte[]> unless) {
    return SectionedStateMachine.tagged(TAG, RaiseLevel.CODEC.encode(new RaiseLevel(level, unless)));
  }

  /** The level in a reply. A replica of level 1 does not know the query, and replies with something else. */
  public static int levelIn(byte[] reply) {
    return reply.length == 2 && reply[0] == TAG ? reply[1] : Level.FIRST;
  }

  static byte[] reply(int level) {
    return new byte[] {TAG, (byte) level};
  }

  public static boolean isTagged(byte[] content) {
    return content.length > 0 && content[0] == TAG;
  }
}
