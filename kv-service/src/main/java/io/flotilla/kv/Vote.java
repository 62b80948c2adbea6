package io.flotilla.kv;

import io.flotilla.codec.RecordCodec;

/** The state of a part of a transaction in its group. The transaction is committed as soon as all its parts have voted yes. */
public sealed interface Vote {
  /** The part's keys are locked, so the findings stay true. */
  record Yes(Findings findings) implements Vote {}

  /** The group has applied its part. {@code reply} is the reply to the whole batch. */
  record Committed(KvReply reply) implements Vote {}

  /**
   * The part will never vote yes from now on. This is also the state of a committed part once it is forgotten.
   *
   * @param cause the reply for the client, or the reason to try again
   */
  record No(KvResult cause) implements Vote {}

  /** A vote, with the generation, time and revision of its group. */
  record Reply(Vote vote, long generation, long timeMillis, long revision) {
    public static final RecordCodec<Reply> CODEC = RecordCodec.of(Reply.class);
  }
}
