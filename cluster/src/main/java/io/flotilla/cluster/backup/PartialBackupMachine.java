package io.flotilla.cluster.backup;

import io.flotilla.codec.Since;
import io.flotilla.raft.machine.RecordStateMachine;

/** The newest {@link PartialBackup} as a section of {@code meta}. Each reply has the whole state. */
@Since(4)
public final class PartialBackupMachine extends RecordStateMachine<PartialBackup, PartialBackup, PartialBackup> {
  private static final long PART_BYTES = 128;

  public PartialBackupMachine() {
    super(PartialBackup.NONE, PartialBackup.CODEC, PartialBackup.CODEC, PartialBackup.CODEC);
  }

  @Override
  protected RecordStateMachine.Outcome<PartialBackup, PartialBackup> apply(PartialBackup current, PartialBackup news) {
    PartialBackup newest = current.with(news, level());
    return new RecordStateMachine.Outcome<>(newest, newest);
  }

  @Override
  protected long sizeBytes(PartialBackup current) {
    return PART_BYTES * current.lacks().size();
  }
}
