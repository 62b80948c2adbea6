package io.flotilla.zookeeper.tree;

import io.flotilla.zookeeper.wire.ErrorCode;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps answers that do not fit into a message, while gateways fetch their pieces. Otherwise the children of a busy parent would
 * change between any two pieces. They are not a part of the replicated state: a replica that lacks an answer computes a newer one.
 */
final class LargeAnswers {
  /** While the kept answers have this size, no further one is computed. */
  private static final long FULL_BYTES = 4 << 20;
  /** A gateway may have died or lost its client. So an answer is dropped if it keeps others out this often between two pieces. */
  private static final int MAX_REFUSALS = 5;

  private record Kept(Answer answer, int refusals) {}

  private final int maxAnswerBytes;
  private final Map<Long, Kept> byToken = new HashMap<>();

  /** {@code maxAnswerBytes} protects this replica from the limit of a gateway with a larger heap. */
  LargeAnswers(long maxAnswerBytes) {
    this.maxAnswerBytes = Math.clamp(maxAnswerBytes, 0, Integer.MAX_VALUE);
  }

  TreeReply read(Tree tree, int level, TreeQuery.ReadPiece query) {
    Kept kept = byToken.remove(query.token());
    if (kept != null) {
      return pieceOf(kept.answer(), query);
    }
    if (byToken.values().stream().mapToLong(other -> other.answer().sizeBytes()).sum() >= FULL_BYTES) {
      byToken.replaceAll((_, other) -> new Kept(other.answer(), other.refusals() + 1));
      byToken.values().removeIf(other -> other.refusals() >= MAX_REFUSALS);
      return new TreeReply.Busy();
    }
    TreeReply reply = Reads.answer(tree, level, query.run().first(Math.min(query.run().maxAnswerBytes(), maxAnswerBytes)));
    return reply instanceof TreeReply.Answers(var answers) ? pieceOf(answers.getFirst(), query) : reply;
  }

  private TreeReply pieceOf(Answer answer, TreeQuery.ReadPiece query) {
    if (answer.watches().size() > 1) { // Only a body can be divided, and not the outcomes of a setWatches.
      return new TreeReply.Piece(Answer.withoutBody(answer.zxid(), ErrorCode.MARSHALLING_ERROR), 0);
    }
    byte[] body = answer.body();
    int start = Math.clamp(query.offset(), 0, body.length);
    int end = start + Math.clamp(query.maxPieceBytes(), 0, body.length - start);
    if (end < body.length) {
      byToken.put(query.token(), new Kept(answer, 0));
    }
    return new TreeReply.Piece(answer.withBody(Arrays.copyOfRange(body, start, end)), body.length);
  }
}
