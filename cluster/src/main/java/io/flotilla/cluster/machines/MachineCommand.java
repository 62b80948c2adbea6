package io.flotilla.cluster.machines;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.UUID;

/** An entry in the log of an application's machine. */
sealed interface MachineCommand {
  RecordCodec<MachineCommand> CODEC = RecordCodec.of(MachineCommand.class);

  /** The application's own bytes. */
  byte[] command();

  /** The sender no longer waits for the commands of this session before {@code firstOutstanding}. */
  @Since(2)
  record Stamped(UUID sessionId, long sequence, long firstOutstanding, byte[] command) implements MachineCommand {}

  /** The command of an alarm, which may be applied more than once. */
  @Since(2)
  record Alarmed(byte[] command) implements MachineCommand {}
}
