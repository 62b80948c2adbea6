package io.flotilla.kv;

import io.flotilla.codec.RecordCodec;

/** A command in the log of a group that serves keys. */
public sealed interface KvCommand permits WriteCommand, DividedBatch, MoveCommand {
  RecordCodec<KvCommand> CODEC = RecordCodec.of(KvCommand.class);
}
