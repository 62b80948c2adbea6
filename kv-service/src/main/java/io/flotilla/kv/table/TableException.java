package io.flotilla.kv.table;

import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.row.TableLimits;

/** A request to a table has failed. It has changed nothing, unless the reply is {@link KvReply.OutcomeUnknown}. */
public final class TableException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient KvReply reply;

  TableException(String message, KvReply reply) {
    super(message);
    this.reply = reply;
  }

  static TableException of(KvReply refusal) {
    return new TableException(switch (refusal) {
      case KvReply.Invalid(var detail) -> detail;
      case KvReply.Conflict(var detail) -> detail;
      default -> "the request to the table has failed: " + refusal;
    }, refusal);
  }

  /** Returns the answer if it has the expected type, and throws otherwise. */
  static <T extends KvAnswer> T expect(Class<T> type, KvAnswer answer) {
    if (!type.isInstance(answer)) {
      throw of(KvAnswer.toReply(answer));
    }
    return type.cast(answer);
  }

  static TableException tooLarge(KvReply.TooLarge reply) {
    return new TableException("the mutation is too large: " + reply.sizeBytes() + ", but the limit is " + reply.maxBytes()
        + ". The written columns with all their versions must fit into flotilla.kv.max-value-size together. "
        + "A mutation may delete at most " + TableLimits.MAX_DELETED_COLUMNS + " columns, change 1 MiB of keys, "
        + "and use columns of 16 MiB. Delete a larger row in parts, or as a range of keys", reply);
  }

  static TableException unknown(String table) {
    return new TableException("there is no table '%s'".formatted(table), new KvReply.NotFound());
  }

  static TableException dropping(String table) {
    return new TableException("the table '%s' is being dropped; if that does not end, drop it again".formatted(table),
        new KvReply.NotFound());
  }

  static TableException changedMeanwhile(String table, long revision, long expected) {
    return new TableException("the definition of the table '%s' has the revision %d, not %d; read it again"
        .formatted(table, revision, expected), new KvReply.ConditionFailed(0, revision, 0));
  }

  static TableException unfinishedDrop(String table, Throwable cause) {
    TableException unfinished = new TableException(
        "the drop of the table '%s' has begun, but may not have ended; drop it again".formatted(table),
        new KvReply.OutcomeUnknown());
    unfinished.initCause(cause);
    return unfinished;
  }

  /**
   * The reason: {@link KvReply.NotFound} for a table that is unknown or being dropped, {@link KvReply.Invalid} for an
   * unknown family, {@link KvReply.Conflict}, {@link KvReply.TooLarge}, or a failure that any request can have.
   */
  public KvReply reply() {
    return reply;
  }
}
