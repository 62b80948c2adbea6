package io.flotilla.cluster.backup;

import io.flotilla.codec.Since;
import io.flotilla.raft.machine.RecordStateMachine;

/** The {@link BackupNotes} as a section of {@code meta}. Each reply has the whole state. */
@Since(3)
public final class BackupNotesMachine extends RecordStateMachine<BackupNotes, BackupNotes, BackupNotes> {
  private static final long BYTES = 64;

  public BackupNotesMachine() {
    super(BackupNotes.NONE, BackupNotes.CODEC, BackupNotes.CODEC, BackupNotes.CODEC);
  }

  @Override
  protected RecordStateMachine.Outcome<BackupNotes, BackupNotes> apply(BackupNotes current, BackupNotes news) {
    BackupNotes next = current.with(news, level());
    return new RecordStateMachine.Outcome<>(next, next);
  }

  @Override
  protected long sizeBytes(BackupNotes current) {
    return BYTES;
  }
}
