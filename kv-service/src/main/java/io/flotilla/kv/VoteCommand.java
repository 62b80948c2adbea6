package io.flotilla.kv;

import java.util.List;

/** A command of two-phase commit. The reply is a {@link Vote.Reply}. Any of them may be repeated or arrive late. */
public sealed interface VoteCommand extends KvCommand {
  /** A command for one part. */
  sealed interface OfPart extends VoteCommand {
    Part part();
  }

  /**
   * Asks a part to vote.
   *
   * @param parts all parts of the transaction, so that a resolver can finish it
   * @param write a batch with the checks and operations of this part
   */
  record Prepare(Part part, List<Part> parts, Claim claim, WriteCommand write, Findings.Positions positions)
      implements OfPart, KvCommand.Partial {
    public Prepare {
      if (!(write.write() instanceof KvRequest.Batch)) {
        throw new IllegalArgumentException("a part must be a batch");
      }
    }

    public KvRequest.Batch batch() {
      return (KvRequest.Batch) write.write();
    }
  }

  /** All parts have voted yes. Applies the branch that the reply names, or nothing if it is a refusal. Stores the reply in the session. */
  record Commit(Part part, KvReply reply) implements OfPart {}

  /** A part has voted no. If the coordinator {@code retries}, the locks become a reservation. */
  record Abort(Part part, boolean retries) implements OfPart {}

  /** Returns the vote. A part that has not voted yet votes no. */
  record Recover(Part part) implements OfPart {}

  /** All parts of these transactions are committed. */
  record Forget(List<Part> parts) implements VoteCommand {}
}
