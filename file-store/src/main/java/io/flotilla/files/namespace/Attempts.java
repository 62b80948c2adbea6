package io.flotilla.files.namespace;

import io.flotilla.codec.Since;
import io.flotilla.files.namespace.NamespaceCommand.Attempted;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The outcomes of calls of which an attempt may still be on its way. Otherwise the attempt at a stalled node could destroy what was
 * created after the call had ended at another node. Unlike {@link Receipts}, it costs nothing for a call that needs only one attempt.
 */
final class Attempts {
  private static final int OUTCOME_BYTES = 60;
  private static final int LEVEL_OF_PROLONGING = 7;

  @Since(3)
  record Outcome(int attempt, byte[] reply, long endMillis) {}

  final Rows<Outcome> rows = new Rows<>(outcome -> OUTCOME_BYTES + outcome.reply.length, Outcome::endMillis);

  NamespaceReply once(Attempted attempted, Moment now, Supplier<NamespaceReply> apply) {
    Attempt attempt = attempted.attempt();
    byte[] key = KeyBytes.of(attempt.call().toString());
    Optional<NamespaceReply> known = rows.get(key).flatMap(outcome -> replyTo(attempt, outcome));
    if (known.isPresent()) {
      attempted.retention().filter(_ -> now.level() >= LEVEL_OF_PROLONGING).ifPresent(retention -> prolong(key, attempt, endOf(retention, now)));
      return known.get();
    }
    NamespaceReply reply = replyOf(apply);
    attempted.retention().ifPresent(retention -> {
      if (rows.count() >= retention.maxOutcomes()) {
        removeUpTo(rows.nextDeadlineMillis());
      }
      rows.put(key, new Outcome(attempt.number(), NamespaceReply.CODEC.encode(reply), endOf(retention, now)));
    });
    return reply;
  }

  /** A first attempt leaves its outcome only briefly. A retry needs it for longer, because another retry may have stalled. */
  private void prolong(byte[] key, Attempt attempt, long endMillis) {
    rows.get(key).filter(outcome -> outcome.attempt < attempt.number())
        .ifPresent(outcome -> rows.put(key, new Outcome(attempt.number(), outcome.reply, endMillis)));
  }

  private static long endOf(NamespaceCommand.Retention retention, Moment now) {
    return now.timeMillis() + retention.lifetime().toMillis();
  }

  /** A success holds for all attempts. A refusal holds only for earlier ones, because its reason may pass. */
  private static Optional<NamespaceReply> replyTo(Attempt attempt, Outcome outcome) {
    NamespaceReply reply = NamespaceReply.CODEC.decodeTrusted(outcome.reply);
    boolean holds = !(reply instanceof NamespaceReply.Refused) || attempt.number() < outcome.attempt;
    return holds ? Optional.of(reply) : Optional.empty();
  }

  private static NamespaceReply replyOf(Supplier<NamespaceReply> apply) {
    try {
      return apply.get();
    } catch (StoreException refused) {
      return new NamespaceReply.Refused(refused.refusal(), refused.getMessage());
    }
  }

  void removeUpTo(long timeMillis) {
    rows.due(timeMillis).forEach(row -> rows.remove(row.key()));
  }
}
