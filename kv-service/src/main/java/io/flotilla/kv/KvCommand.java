package io.flotilla.kv;

import io.flotilla.codec.RecordCodec;

/** A command in the log of a group that serves keys. */
public sealed interface KvCommand permits WriteCommand, DividedBatch, MoveCommand, KvCommand.ExpireLeases {
  RecordCodec<KvCommand> CODEC = RecordCodec.of(KvCommand.class);

  /** Ends leases whose deadline has passed at the time of the entry. The leader proposes it as the state machine's alarm. */
  record ExpireLeases() implements KvCommand {}
}
