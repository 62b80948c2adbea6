package io.flotilla.kv;

/**
 * The outcome of {@link KvClient#ask}: the reply of a {@link KvRequest.WithOwnReply}, or a {@link KvReply}. Each refusal
 * is a {@code KvReply}. This interface may get new cases, so a {@code switch} over it needs a {@code default}.
 */
public sealed interface KvAnswer extends KvResult permits KvReply, RangeDeleted, RowMutated, RowsRead {
  /** The answer to a request without a reply of its own. It is of another type only if its stamp was used before. */
  static KvReply toReply(KvAnswer answer) {
    return answer instanceof KvReply reply ? reply
        : new KvReply.Invalid("the session has used this sequence number for another kind of write");
  }
}
