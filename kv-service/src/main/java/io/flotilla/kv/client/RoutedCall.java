package io.flotilla.kv.client;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.DelayingClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.Claim;
import io.flotilla.kv.GroupReplies;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.MoveQuery;
import io.flotilla.kv.VoteQuery;
import io.flotilla.kv.WriteCommand;
import io.flotilla.kv.transaction.Coordinator;
import io.flotilla.kv.transaction.Share;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One request on its way to a reply. It follows keys that move, and waits for keys that transactions have locked. */
final class RoutedCall {
  private static final int MAX_REDIRECTS = 20;
  private static final Duration OWNER_LIMIT = Duration.ofSeconds(1);
  /** Shorter than a reservation, which the next attempt renews. */
  private static final Duration TURN_LIMIT = Duration.ofMillis(250);
  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final Duration LEVEL_PAUSE = Duration.ofMillis(200);
  /** The router limits the memory for the answers to queries, but not for reads that go through the log. */
  private static final int MAX_CLAIMED_READS = 32;
  private static final KvReply UNKNOWN = new KvReply.OutcomeUnknown();

  /** What the calls of one client have in common. */
  record Shared(DelayingClient groups, ClusterDirectory directory, Duration limit, boolean waitsForRoom, ClientTime time, Supplier<UUID> ids,
      Coordinator coordinator, Semaphore claimedReads, Set<RoutedCall> withSeveralSteps) {
    Shared(DelayingClient groups, ClusterDirectory directory, Duration limit, boolean waitsForRoom, ClientTime time, Supplier<UUID> ids) {
      this(groups, directory, limit, waitsForRoom, time, ids, new Coordinator(groups, directory, time, limit), new Semaphore(MAX_CLAIMED_READS),
          ConcurrentHashMap.newKeySet());
    }

    /** Ends the calls that are between two requests. The router does not know them, so they would otherwise wait forever. */
    void close() {
      withSeveralSteps.forEach(call -> call.complete(UNKNOWN));
      groups.flush();
    }
  }

  private final Shared shared;
  private final KvRequest request;
  private final Optional<WriteCommand> command;
  private final byte[] payload;
  private final boolean hasCallersStamp;
  /** Present if the request changes nothing. */
  private final Optional<KvRequest.Read> read;
  private final long startedNanos;
  private final CompletableFuture<KvReply> promise = new CompletableFuture<>();
  private Optional<Claim> claim;
  /** The groups of the latest attempt. */
  private Collection<String> groups = List.of();
  private int redirects;
  /** Whether another copy of the write may be applied, even if the latest attempt was not. */
  private boolean hasOtherCopies;
  private boolean hasSeveralSteps;

  /** {@code payload} is the encoded command, or the encoded request if there is no command. */
  RoutedCall(Shared shared, KvRequest request, Optional<WriteCommand> command, byte[] payload, boolean hasCallersStamp, Optional<Claim> claim) {
    this.shared = shared;
    this.request = request;
    this.command = command;
    this.payload = payload;
    this.hasCallersStamp = hasCallersStamp;
    this.claim = claim;
    startedNanos = shared.time.nanos();
    read = request instanceof KvRequest.Batch batch && batch.onlyReads()
        ? Optional.of(new KvRequest.ReadingBatch(batch, command.orElseThrow().bounds().maxValueBytes()))
        : Optional.of(request).filter(KvRequest.Read.class::isInstance).map(KvRequest.Read.class::cast);
  }

  CompletionStage<KvReply> start() {
    then(attempt(), this::onResult);
    return promise;
  }

  private CompletionStage<KvResult> attempt() {
    if (!(request instanceof KvRequest.Batch batch)) {
      return sendTo(owner());
    }
    ShardMap map = shared.directory.latest().shards();
    groups = Share.groupsOf(batch, map);
    Optional<KvReply> refusal = Share.refusalOf(batch, map, groups.size());
    if (refusal.isPresent()) {
      return refuse(refusal.get());
    }
    return groups.size() == 1 ? sendTo(groups.iterator().next()) : transact(Share.divide(batch, map));
  }

  private CompletionStage<KvResult> transact(List<Share> shares) {
    noteSeveralSteps();
    WriteCommand write = command.orElseThrow();
    if (read.isPresent() && claim.isEmpty()) {
      return shared.coordinator.read(shares, write.bounds().maxValueBytes());
    }
    hasOtherCopies |= hasCallersStamp;
    UUID transaction = shared.ids.get();
    claim = claim.or(() -> Optional.of(new Claim(transaction, 0, false)));
    return shared.coordinator.commit(transaction, write, shares, currentClaim());
  }

  private CompletionStage<KvResult> sendTo(String group) {
    if (read.isEmpty()) {
      return send(group, kindOf(request),
          claim.isEmpty() ? payload : KvCommand.CODEC.encode(new KvCommand.ClaimedWrite(command.orElseThrow(), currentClaim())));
    }
    if (claim.isPresent() && shared.claimedReads.tryAcquire()) {
      return send(group, GroupRequest.Kind.RECLAIMING_COMMAND, KvCommand.CODEC.encode(new KvCommand.ClaimedRead(read.get(), currentClaim())))
          .whenComplete((_, _) -> shared.claimedReads.release());
    }
    // After a redirect, a replica with an outdated state must not answer.
    GroupRequest.Kind kind = redirects > 0 ? GroupRequest.Kind.QUERY : kindOf(read.get());
    CompletionStage<KvResult> result = send(group, kind, command.isEmpty() ? payload : KvQuery.CODEC.encode(read.get()));
    return claim.isEmpty() ? result : result.thenApply(found -> found instanceof KvResult.Busy ? new KvResult.TryLater() : found);
  }

  private CompletionStage<KvResult> refuse(KvReply refusal) {
    if (read.isPresent()) {
      return CompletableFuture.completedFuture(refusal);
    }
    // The group needs only the stamp and the first key. The whole batch might be too large for one group.
    KvRequest.Write firstKey = new KvRequest.Batch(List.of(new KvRequest.Get(new Key(request.firstKey()), KvRequest.Consistency.LINEARIZABLE)));
    return send(owner(), GroupRequest.Kind.COMMAND, KvCommand.CODEC.encode(new KvCommand.Refuse(command.orElseThrow().with(firstKey), refusal)));
  }

  private CompletionStage<KvResult> send(String group, GroupRequest.Kind kind, byte[] bytes) {
    groups = List.of(group);
    GroupRequest sent = new GroupRequest(group, kind, bytes, shared.limit, shared.waitsForRoom);
    return shared.groups.send(sent).thenApply(reply -> hasOtherCopies && reply instanceof GroupReply.TooLarge ? UNKNOWN : GroupReplies.resultOf(sent, reply));
  }

  private void onResult(KvResult result) {
    switch (result) {
      case KvReply.Unavailable _, KvReply.OutcomeUnknown _ when redirects < MAX_REDIRECTS && !groups.contains(owner()) -> {
        redirects++; // The key has moved meanwhile, and its former group may no longer exist.
        repeat(this::attempt);
      }
      case KvReply.Unavailable _ when hasOtherCopies && read.isEmpty() -> complete(UNKNOWN);
      case KvReply reply when reply.equals(GroupReplies.NEEDS_UPGRADE) -> awaitLevel();
      case KvReply reply -> complete(reply);
      case KvResult.Elsewhere _ when redirects == MAX_REDIRECTS -> complete(UNKNOWN);
      case KvResult.Elsewhere(var other) -> repeat(() -> follow(other));
      case KvResult.Busy _, KvResult.TryLater _ when ageMillis() >= shared.limit.toMillis() -> giveUp();
      case KvResult.Busy _ -> repeat(() -> awaitTurn().thenCompose(_ -> attempt()));
      case KvResult.TryLater _ -> {
        shared.directory.refresh();
        repeat(() -> shared.time.after(PAUSE).thenCompose(_ -> attempt()));
      }
    }
  }

  /**
   * A new cluster reaches its level a moment after it is ready, and a new leader may not have applied the raise yet.
   * So another copy of the write may be applied, and only a refusal that the session has stored is final.
   */
  private void awaitLevel() {
    if (ageMillis() < shared.limit.toMillis() / 2) {
      repeat(() -> shared.time.after(LEVEL_PAUSE).thenCompose(_ -> attempt()));
    } else {
      then(refuse(GroupReplies.NEEDS_UPGRADE),
          result -> complete(result instanceof KvReply reply && !(reply instanceof KvReply.Unavailable) ? reply : UNKNOWN));
    }
  }

  private void repeat(Supplier<CompletionStage<KvResult>> next) {
    hasOtherCopies = true;
    noteSeveralSteps();
    then(next.get(), this::onResult);
  }

  /** Waits until the other group is ready, and sends the request there. If it does not reply, the move may have been cancelled. */
  private CompletionStage<KvResult> follow(String other) {
    redirects++;
    byte[] wait = KvQuery.CODEC.encode(new MoveQuery.AwaitOwner(request.firstKey()));
    return shared.groups.send(new GroupRequest(other, GroupRequest.Kind.LONG_QUERY, wait, OWNER_LIMIT, true))
        .thenCompose(ready -> ready instanceof GroupReply.Answered ? sendTo(other) : attempt());
  }

  /** An attempt without a claim has reserved nothing, so the next one follows at once. */
  private CompletionStage<?> awaitTurn() {
    if (claim.isEmpty()) {
      claim = Optional.of(new Claim(shared.ids.get(), 0, false));
      return CompletableFuture.completedFuture(null);
    }
    byte[] wait = KvQuery.CODEC.encode(new VoteQuery.AwaitTurn(claim.get().owner()));
    return Asks.gather(groups.stream()
        .map(group -> shared.groups.send(new GroupRequest(group, GroupRequest.Kind.LONG_UNCONFIRMED_QUERY, wait, TURN_LIMIT, true))));
  }

  /**
   * Stores the refusal in the session. Otherwise a delayed copy of the write could still be applied. If the caller supplied the stamp, reports an
   * unknown outcome instead, so that a retry can still succeed.
   */
  private void giveUp() {
    KvReply refusal = new KvReply.Unavailable(KvReply.Reason.LOCKED);
    then(hasCallersStamp ? CompletableFuture.completedFuture(UNKNOWN) : refuse(refusal),
        result -> complete(result instanceof KvReply reply && (reply.equals(refusal) || !(reply instanceof KvReply.Unavailable)) ? reply : UNKNOWN));
  }

  private void complete(KvReply reply) {
    // The state machine drops a reply only after the client has confirmed it. If it was dropped anyway, the outcome of the write is unknown.
    boolean isUnknown = reply instanceof KvReply.OutcomeUnknown || (reply instanceof KvReply.SequenceSuperseded && !hasCallersStamp);
    promise.complete(!isUnknown ? reply : read.isPresent() ? new KvReply.Unavailable(KvReply.Reason.TIMED_OUT) : UNKNOWN);
  }

  private void then(CompletionStage<KvResult> step, Consumer<KvResult> next) {
    step.thenAccept(next).exceptionally(bug -> {
      promise.completeExceptionally(bug);
      return null;
    });
  }

  private void noteSeveralSteps() {
    if (!hasSeveralSteps) {
      hasSeveralSteps = true;
      shared.withSeveralSteps.add(this);
      var _ = promise.whenComplete((_, _) -> shared.withSeveralSteps.remove(this));
    }
  }

  private Claim currentClaim() {
    return claim.orElseThrow().olderBy(ageMillis());
  }

  private long ageMillis() {
    return TimeUnit.NANOSECONDS.toMillis(shared.time.nanos() - startedNanos);
  }

  private String owner() {
    return shared.directory.latest().shards().shardOf(request.firstKey()).group();
  }

  private static GroupRequest.Kind kindOf(KvRequest request) {
    return switch (request) {
      // A full store must still renew and end leases. Otherwise live ones would expire, and locks could not be released.
      case KvRequest.Delete _, KvRequest.KeepAlive _, KvRequest.LeaseWrite _ -> GroupRequest.Kind.RECLAIMING_COMMAND;
      case KvRequest.Write _ -> GroupRequest.Kind.COMMAND;
      case KvRequest.Read read -> switch (read.consistency()) {
        case LINEARIZABLE -> GroupRequest.Kind.QUERY;
        case LEASE -> GroupRequest.Kind.LEASE_QUERY;
        case STALE -> GroupRequest.Kind.STALE_QUERY;
      };
    };
  }
}
