package io.flotilla.cluster.access;

import io.flotilla.raft.machine.RecordStateMachine;
import java.nio.ByteBuffer;

/** The access list as a section of {@code meta}. A command is the next list, and the reply is the list after the command. */
public final class AccessStateMachine extends RecordStateMachine<AccessList, AccessList, AccessList> {
  private static final long ENTRY_BYTES = 512;

  public AccessStateMachine() {
    super(AccessList.EMPTY, AccessList.CODEC, AccessList.CODEC, AccessList.CODEC);
  }

  /** Accepts only the direct successor. Otherwise a late or concurrent command could bring a revoked token back. */
  @Override
  protected RecordStateMachine.Outcome<AccessList, AccessList> apply(AccessList current, AccessList proposed) {
    AccessList next = proposed.number() == current.number() + 1 ? proposed : current;
    return new RecordStateMachine.Outcome<>(next, next);
  }

  /** A query is the number of the list that the node has. */
  @Override
  protected boolean isNews(AccessList current, byte[] query) {
    return current.number() > ByteBuffer.wrap(query).getLong();
  }

  @Override
  protected long sizeBytes(AccessList current) {
    return ENTRY_BYTES * (current.names().size() + current.tokens().size());
  }
}
