package io.flotilla.raft.machine;

import java.nio.ByteBuffer;
import java.util.OptionalLong;

/**
 * The command that makes each replica hash its state. It changes nothing. It consists of the byte that
 * {@link LevelProtocol} reserves, so it fits into the log of any group.
 */
public final class CheckEntry {
  public static final int LEVEL = 5;

  private static final int REPLY_BYTES = 1 + Long.BYTES;

  private CheckEntry() {}

  public static byte[] command() {
    return new byte[] {LevelProtocol.TAG};
  }

  public static boolean isCommand(byte[] command) {
    return command.length == 1 && LevelProtocol.isTagged(command);
  }

  /** The entry's index. Empty if the group has refused the command, because its level is too low. */
  public static OptionalLong indexIn(byte[] reply) {
    boolean isAccepted = reply.length == REPLY_BYTES && LevelProtocol.isTagged(reply);
    return isAccepted ? OptionalLong.of(ByteBuffer.wrap(reply).getLong(1)) : OptionalLong.empty();
  }

  static boolean isAllowed(byte[] command, int level) {
    return level >= LEVEL && isCommand(command);
  }

  static byte[] reply(long index) {
    return ByteBuffer.allocate(REPLY_BYTES).put(LevelProtocol.TAG).putLong(index).array();
  }
}
