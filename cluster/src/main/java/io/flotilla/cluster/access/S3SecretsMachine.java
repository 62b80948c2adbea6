package io.flotilla.cluster.access;

import io.flotilla.codec.Since;
import io.flotilla.raft.machine.RecordStateMachine;

/** The secrets of S3 keys as a section of {@code meta}. Each reply has all secrets. */
@Since(2)
public final class S3SecretsMachine extends RecordStateMachine<S3Secrets, S3Secrets.Update, S3Secrets> {
  private static final long ENTRY_BYTES = 256;

  public S3SecretsMachine() {
    super(S3Secrets.EMPTY, S3Secrets.CODEC, S3Secrets.Update.CODEC, S3Secrets.CODEC);
  }

  @Override
  protected RecordStateMachine.Outcome<S3Secrets, S3Secrets> apply(S3Secrets current, S3Secrets.Update update) {
    S3Secrets next = current.after(update);
    return new RecordStateMachine.Outcome<>(next, next);
  }

  @Override
  protected long sizeBytes(S3Secrets current) {
    return ENTRY_BYTES * current.byId().size();
  }
}
