package io.flotilla.cluster.register;

import io.flotilla.codec.Since;
import java.util.ArrayList;
import java.util.List;

/**
 * What the acceptors agree on for one name. Immutable.
 *
 * @param version 0 for a tombstone, which has no value
 * @param marks the ballot of the last write of each of the latest proposers, the oldest first
 * @param forgotten a write up to this ballot may have taken effect although it has no mark
 */
@Since(2)
public record RegisterContent(long version, byte[] value, List<Ballot> marks, Ballot forgotten) {
  static final int MAX_MARKS = 32;

  public RegisterContent {
    marks = List.copyOf(marks);
  }

  /** A sweep may have removed a tombstone with the marks of any earlier epoch. */
  static RegisterContent fromNothing(long epoch) {
    return new RegisterContent(0, new byte[0], List.of(), Ballot.startOf(epoch));
  }

  public boolean hasValue() {
    return version > 0;
  }

  RegisterContent withValue(long nextVersion, byte[] next, Ballot ballot) {
    return marked(nextVersion, next, ballot);
  }

  RegisterContent deleted(Ballot ballot) {
    return marked(0, new byte[0], ballot);
  }

  private RegisterContent marked(long nextVersion, byte[] nextValue, Ballot ballot) {
    List<Ballot> next = new ArrayList<>(marks);
    next.removeIf(mark -> mark.proposer() == ballot.proposer());
    next.add(ballot);
    Ballot dropped = next.size() > MAX_MARKS ? next.removeFirst() : forgotten;
    return new RegisterContent(nextVersion, nextValue, next, dropped);
  }
}
