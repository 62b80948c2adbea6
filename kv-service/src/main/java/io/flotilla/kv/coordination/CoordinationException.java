package io.flotilla.kv.coordination;

import io.flotilla.kv.KvReply;

/** A lease, lock or watch could not be obtained, or cannot continue. Or the deletion of a range has stopped. */
public final class CoordinationException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient KvReply reply;

  CoordinationException(String message, KvReply reply) {
    super(message + ": " + reply);
    this.reply = reply;
  }

  /** The reason, such as {@link KvReply.NoLease} or {@link KvReply.HistoryLost}. */
  public KvReply reply() {
    return reply;
  }
}
