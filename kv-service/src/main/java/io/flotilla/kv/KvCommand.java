package io.flotilla.kv;

import io.flotilla.cluster.client.KeptReply;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.raft.machine.meter.MeterCommand;

/** A command in the log of a group that serves keys. */
public sealed interface KvCommand
    permits WriteCommand, MoveCommand, VoteCommand, BackupCommand, RestoreCommand, KvCommand.ClaimedWrite, KvCommand.ClaimedRead,
    KvCommand.Partial, KvCommand.WithChecksum, KvCommand.CheckDeadlines, KvCommand.RaiseRevision, CacheHold.Take, CacheHold.Release,
    KvCommand.ChangeMeters {
  RecordCodec<KvCommand> CODEC = RecordCodec.of(KvCommand.class);

  /** A write that reserves its keys if transactions have locked them. */
  record ClaimedWrite(WriteCommand write, Claim claim) implements KvCommand {}

  /** The same for a read. A query could not reserve anything, so it might find a new lock each time. */
  record ClaimedRead(KvRequest.Read read, Claim claim) implements KvCommand {}

  /**
   * Stores a refusal as the reply to a write, unless the write has a reply already. If the client refused it by itself, it could report "not
   * applied" about a write of which another copy is applied.
   */
  record Refuse(WriteCommand write, KvReply refusal) implements Partial {}

  /** A command that has the stamp of a write, but only some of its keys. */
  sealed interface Partial extends KvCommand permits Refuse, VoteCommand.Prepare {}

  /** The same with the {@link WriteChecksum} of the whole write. The reply is that of the command. */
  @Since(KeptReply.LEVEL)
  record WithChecksum(int checksum, Partial command) implements KvCommand {}

  /** Ends leases and holds, and reports votes that are overdue at the time of the entry. The leader proposes it as the state machine's alarm. */
  record CheckDeadlines() implements KvCommand {}

  /** Continues at this revision, and refuses earlier ids of watches. Changes nothing if the group has reached the revision. The reply is empty. */
  record RaiseRevision(long revision) implements KvCommand {}

  /** The reply is empty. */
  @Since(6)
  record ChangeMeters(MeterCommand command) implements KvCommand {}
}
