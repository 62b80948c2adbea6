package io.flotilla.cluster.register;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.List;

/** What an acceptor stores. A snapshot consists of the changes that build its state from nothing. */
public sealed interface AcceptorChange {
  RecordCodec<AcceptorChange> CODEC = RecordCodec.of(AcceptorChange.class);

  /** One event of the journal. */
  @Since(2)
  record Batch(List<AcceptorChange> changes) {
    public Batch {
      changes = List.copyOf(changes);
    }
  }

  record Entered(RegisterEpoch epoch) implements AcceptorChange {}

  record Emptied() implements AcceptorChange {}

  record Promised(String name, Ballot ballot) implements AcceptorChange {}

  record Accepted(String name, Ballot ballot, RegisterContent content) implements AcceptorChange {}

  record Forgot(String name) implements AcceptorChange {}
}
