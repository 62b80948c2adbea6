package io.flotilla.cluster.metering;

import io.flotilla.codec.Since;
import io.flotilla.raft.machine.RecordStateMachine;

/** The quotas as a section of {@code meta}. A command is the next table, and the reply is the table after the command. */
@Since(6)
public final class QuotaMachine extends RecordStateMachine<QuotaTable, QuotaTable, QuotaTable> {
  private static final long QUOTA_BYTES = 1024;

  private final Runnable onChange;

  /** {@code onChange} must not block. */
  public QuotaMachine(Runnable onChange) {
    super(QuotaTable.EMPTY, QuotaTable.CODEC, QuotaTable.CODEC, QuotaTable.CODEC);
    this.onChange = onChange;
  }

  /** Accepts only the direct successor. Otherwise a late command could bring a removed quota back. */
  @Override
  protected RecordStateMachine.Outcome<QuotaTable, QuotaTable> apply(QuotaTable current, QuotaTable proposed) {
    QuotaTable next = proposed.number() == current.number() + 1 ? proposed : current;
    onChange.run();
    return new RecordStateMachine.Outcome<>(next, next);
  }

  @Override
  protected long sizeBytes(QuotaTable current) {
    return QUOTA_BYTES * current.byPrefix().size();
  }
}
