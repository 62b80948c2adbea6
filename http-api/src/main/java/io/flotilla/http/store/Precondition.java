package io.flotilla.http.store;

import io.flotilla.http.Call;
import io.flotilla.http.Problem;
import io.flotilla.kv.Check;
import io.flotilla.kv.GroupReplies;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** The condition of a request for one key: the parameter {@code version}, or a header of RFC 9110 §13.1. */
sealed interface Precondition {
  /** No key has this revision. */
  Condition NEVER = new Condition.RevisionIs(0);

  /** The store has such a condition. */
  record Plain(Condition condition) implements Precondition {}

  /** The key must match one of the tags, or none of them. */
  record Tagged(EntityTags tags, boolean mustMatch) implements Precondition {}

  /** The condition of a write, which may have only one. */
  static Precondition of(Call call, OptionalLong version) {
    List<Precondition> given = new ArrayList<>(1);
    version.ifPresent(number -> given.add(new Plain(new Condition.VersionIs(number))));
    EntityTags.ifMatch(call.request()).ifPresent(tags -> given.add(new Tagged(tags, true)));
    EntityTags.ifNoneMatch(call.request()).ifPresent(tags -> given.add(tags.isAny() ? new Plain(new Condition.Absent()) : new Tagged(tags, false)));
    if (given.size() > 1) {
      throw Problem.badRequest(
          "conditions: %d are given, but at most one of the parameter version and the headers If-Match and If-None-Match is allowed"
              .formatted(given.size())).refused();
    }
    return given.isEmpty() ? new Plain(Condition.ALWAYS) : given.getFirst();
  }

  /**
   * Executes a write if the condition holds.
   *
   * @param writer sends a write with the request's session
   * @param write makes the write for a condition of the store
   */
  default CompletionStage<KvReply> execute(Key key, KvClient client, Function<KvRequest.Write, CompletionStage<KvReply>> writer,
      Function<Condition, KvRequest.KeyWrite> write) {
    return switch (this) {
      case Plain(var condition) -> writer.apply(write.apply(condition));
      case Tagged(var tags, _) when tags.isAny() -> unless(new Condition.Absent(), write.apply(Condition.ALWAYS), writer);
      case Tagged(var tags, var mustMatch) -> withRelevant(tags.revisions(), key, client, isTagged ->
          mustMatch ? writer.apply(write.apply(isTagged)) : unless(isTagged, write.apply(Condition.ALWAYS), writer));
    };
  }

  /** Among several revisions, only the current one can still match, because a key never returns to an earlier one. */
  private static CompletionStage<KvReply> withRelevant(List<Long> revisions, Key key, KvClient client,
      Function<Condition, CompletionStage<KvReply>> use) {
    if (revisions.size() <= 1) {
      return use.apply(revisions.isEmpty() ? NEVER : new Condition.RevisionIs(revisions.getFirst()));
    }
    return client.execute(new KvRequest.Get(key, KvRequest.Consistency.LINEARIZABLE)).thenCompose(reply -> switch (reply) {
      case KvReply.Found found when revisions.contains(found.revision()) ->
          orAsBefore(new Condition.RevisionIs(found.revision()), revisions, use);
      case KvReply.Found _, KvReply.NotFound _ -> orAsBefore(NEVER, revisions, use);
      default -> CompletableFuture.completedFuture(reply);
    });
  }

  /** An earlier attempt may have found another revision. Its session gives the reply only to a write with the same condition. */
  private static CompletionStage<KvReply> orAsBefore(Condition now, List<Long> revisions, Function<Condition, CompletionStage<KvReply>> use) {
    CompletionStage<KvReply> reply = use.apply(now);
    for (Condition before : Stream.concat(revisions.stream().map(Condition.RevisionIs::new), Stream.of(NEVER)).toList()) {
      reply = reply.thenCompose(last -> last.equals(GroupReplies.STAMP_REUSED) ? use.apply(before) : CompletableFuture.completedFuture(last));
    }
    return reply;
  }

  /** The store has no negation, but a batch has two branches. The first one always fails, and so reports the key's version and revision. */
  private static CompletionStage<KvReply> unless(Condition condition, KvRequest.KeyWrite write,
      Function<KvRequest.Write, CompletionStage<KvReply>> writer) {
    KvRequest.Batch batch = KvRequest.Batch.when(new Check.KeyIs(write.key(), condition))
        .then(new KvRequest.Append(write.key(), new byte[0], NEVER)).orElse(write);
    return writer.apply(batch).thenApply(reply -> reply instanceof KvReply.BatchApplied applied ? applied.replies().getFirst() : reply);
  }
}
