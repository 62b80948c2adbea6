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

  /** The command of an alarm, which may be applied more than once. */
  @Since(2)
  record Alarmed(byte[] command) implements MachineCommand {}

  /** Ends the sessions whose time is up. It is the command of an alarm, so it also passes a full node. */
  @Since(2)
  record ForgetSessions() implements MachineCommand {}
}
