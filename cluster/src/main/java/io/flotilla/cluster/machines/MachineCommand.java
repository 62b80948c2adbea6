package io.flotilla.cluster.machines;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.UUID;

/** An entry in the log of an application's machine. */
sealed interface MachineCommand {
  RecordCodec<MachineCommand> CODEC = RecordCodec.of(MachineCommand.class);

  /** The sender no longer waits for the commands of this session before {@code firstOutstanding}. */
  @Since(2)
  record Stamped(UUID sessionId, long sequence, long firstOutstanding, byte[] command) implements MachineCommand {}

  /**
   * A stamped command with two limits.
   *
   * @param viewVersion the version of the sender's view. A group that was created after it is not the one that the sender meant
   * @param maxSessionBytes the command begins no new session if the sessions take this much
   */
  @Since(3)
  record Guarded(long viewVersion, long maxSessionBytes, Stamped stamped) implements MachineCommand {
    static final int LEVEL = 3;
  }

  /** Another encoded {@link MachineCommand}, which the leader appends only if the group has at least this version. */
  @Since(5)
  record Versioned(int minVersion, byte[] command) implements MachineCommand {}

  /** All replicas of the group's generation have the code of this version. The reply is empty. */
  @Since(5)
  record RaiseVersion(long generation, int version) implements MachineCommand {}

  /** The command of an alarm, which may be applied more than once. */
  @Since(2)
  record Alarmed(byte[] command) implements MachineCommand {}

  /** Ends the sessions whose time is up. It is the command of an alarm, so it also passes a full node. */
  @Since(2)
  record ForgetSessions() implements MachineCommand {}
}
