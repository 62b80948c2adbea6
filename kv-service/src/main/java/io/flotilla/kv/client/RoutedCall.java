package io.flotilla.kv.client;

import io.flotilla.kv.GroupReplies;
import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One request on its way to a reply. After each of its {@link Attempts}, it ends, follows its {@link Route}, or waits
 * for its {@link KeyWait}.
 */
final class RoutedCall {
  static final KvReply LOCKED = new KvReply.Unavailable(KvReply.Reason.LOCKED);

  private static final KvReply UNKNOWN = new KvReply.OutcomeUnknown();
  private static final Duration PAUSE = Duration.ofMillis(20);

  private final CallContext context;
  private final Route route;
  private final KeyWait keyWait;
  private final Attempts.Encoded encoded;
  private final Attempts attempts;
  private final Forwarder forwarder;
  private final boolean hasCallersStamp;
  private final long startedNanos;
  private final CompletableFuture<KvAnswer> promise = new CompletableFuture<>();
  private boolean yields;

  /** If the call {@code yields}, it ends as {@link #LOCKED} when it would have to wait. Its keys stay reserved. */
  RoutedCall(CallContext context, Attempts.Encoded encoded, KeyWait keyWait, boolean yields, Forwarder forwarder) {
    this.context = context;
    this.encoded = encoded;
    this.forwarder = forwarder;
    this.keyWait = keyWait;
    this.yields = yields;
    route = new Route(context, encoded.request());
    attempts = new Attempts(context, encoded, route, keyWait, promise);
    hasCallersStamp = encoded.hasCallersStamp();
    startedNanos = context.time().nanos();
  }

  CompletionStage<KvAnswer> start() {
    forwarder.maybeForward(encoded).ifPresentOrElse(
        forwarded -> repeat(() -> forwarded.thenCompose(this::orOwnAttempt)),
        () -> then(attempts.next(), this::onResult));
    return promise.thenApply(this::forCaller);
  }

  private CompletionStage<KvResult> orOwnAttempt(Optional<KvResult> forwarded) {
    return forwarded.isPresent() ? CompletableFuture.completedFuture(forwarded.get()) : attempts.next();
  }

  private void onResult(KvResult result) {
    switch (result) {
      case KvReply reply when reply.equals(LOCKED) -> promise.complete(reply); // The session has stored this refusal.
      case KvReply.Unavailable _, KvReply.OutcomeUnknown _ when route.hasLeft(attempts.groups()) -> {
        route.onRedirected();
        repeat(attempts::next);
      }
      case KvReply.Unavailable _ when attempts.hasOtherCopies() -> promise.complete(UNKNOWN);
      case KvAnswer answer -> promise.complete(answer);
      case KvResult.Elsewhere _ when route.isTooLong() -> promise.complete(UNKNOWN);
      case KvResult.Elsewhere(var other) ->
          repeat(() -> route.follow(other).thenCompose(isReady -> isReady ? attempts.sendTo(other) : attempts.next()));
      case KvResult.Busy _, KvResult.TryLater _ when hasLasted(context.limit()) -> giveUp();
      case KvResult.Busy _ when yields -> {
        yields = false; // If a copy of the write is prepared, the group cannot refuse it. The call then goes on.
        repeat(() -> attempts.refuse(LOCKED));
      }
      case KvResult.Busy _ -> awaitKeys();
      case KvResult.TryLater _ -> {
        context.directory().refresh();
        repeat(() -> context.time().after(PAUSE).thenCompose(_ -> attempts.next()));
      }
    }
  }

  private void awaitKeys() {
    if (attempts.groups().size() > 1 && encoded.request() instanceof KvRequest.Batch batch) {
      forwarder.onConflict(batch);
    }
    repeat(() -> keyWait.awaitInGroups(attempts.groups()).thenCompose(_ -> attempts.next()));
  }

  private void repeat(Supplier<CompletionStage<KvResult>> next) {
    attempts.onRepeated();
    context.endAtClose(promise);
    then(next.get(), this::onResult);
  }

  private boolean hasLasted(Duration duration) {
    return context.time().nanos() - startedNanos >= duration.toNanos();
  }

  /** If the caller supplied the stamp, stores no refusal, so that a retry can still succeed. */
  private void giveUp() {
    endWith(hasCallersStamp ? CompletableFuture.completedFuture(UNKNOWN) : attempts.refuse(LOCKED));
  }

  private void endWith(CompletionStage<KvResult> refusal) {
    then(refusal, result -> promise.complete(result instanceof KvAnswer reply && isFromSession(reply) ? reply : UNKNOWN));
  }

  private static boolean isFromSession(KvAnswer reply) {
    return reply.equals(LOCKED) || !(reply instanceof KvReply.Unavailable);
  }

  private KvAnswer forCaller(KvAnswer reply) {
    // A contended read of several groups goes through their sessions too. Its caller can simply repeat it.
    if (attempts.onlyReads() && GroupReplies.NO_ROOM_FOR_REPLY.equals(reply)) {
      return new KvReply.Unavailable(KvReply.Reason.OVERLOADED);
    }
    // The state machine drops a reply only after the client has confirmed it. If it was dropped anyway, the outcome of the write is unknown.
    boolean isUnknown = reply instanceof KvReply.OutcomeUnknown || (reply instanceof KvReply.SequenceSuperseded && !hasCallersStamp);
    return !isUnknown ? reply : attempts.onlyReads() ? new KvReply.Unavailable(KvReply.Reason.TIMED_OUT) : UNKNOWN;
  }

  private void then(CompletionStage<KvResult> step, Consumer<KvResult> next) {
    step.thenAccept(next).exceptionally(bug -> {
      promise.completeExceptionally(bug);
      return null;
    });
  }
}
