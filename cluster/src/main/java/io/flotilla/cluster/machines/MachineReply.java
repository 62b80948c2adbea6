package io.flotilla.cluster.machines;

import io.flotilla.cluster.client.KeptReply;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;

/** What the group of an application's machine answers to a command or a query. */
sealed interface MachineReply {
  RecordCodec<MachineReply> CODEC = RecordCodec.of(MachineReply.class);

  @Since(2)
  record Returned(byte[] bytes) implements MachineReply {}

  /** The machine's reply would not fit into a message. */
  @Since(2)
  record Oversized(int sizeBytes) implements MachineReply {}

  @Since(2)
  record Threw(String exception) implements MachineReply {}

  /** The session has moved on, so the reply is gone if there ever was one. */
  @Since(2)
  record Superseded() implements MachineReply {}

  /** Not applied: the session has the reply to another command with this stamp. */
  @Since(KeptReply.LEVEL)
  record StampReused() implements MachineReply {}

  /** This copy was not applied, because it would begin a further session. */
  @Since(3)
  record SessionsFull() implements MachineReply {}

  /** The command was meant for an earlier group with this id, and did not enter the log. */
  @Since(3)
  record OtherGeneration() implements MachineReply {}

  /** The {@link VersionGate} has not sent the request. */
  @Since(5)
  record VersionTooLow(int version, int needed) implements MachineReply {}

  /** The group lacks the version that the sender has seen. This copy of the command did not enter the log. */
  @Since(5)
  record LostVersion() implements MachineReply {}

  /** The bytes were no {@link MachineCommand}, and did not enter the log. */
  @Since(2)
  record Malformed() implements MachineReply {}
}
