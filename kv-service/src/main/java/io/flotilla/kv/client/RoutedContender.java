package io.flotilla.kv.client;

import io.flotilla.kv.Check;
import io.flotilla.kv.Contender;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.transaction.Share;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * The requests of one transaction. Its first run takes no keys, and shows which ones it needs. If it has to wait for
 * them, its values will be outdated. So it is given up, and the next run reads when it is the transaction's turn.
 */
final class RoutedContender implements Contender {
  private final RoutedClient client;
  private final CallContext context;
  private final KeyWait keyWait;
  private final Reservations reservations;
  private boolean isFirstRun = true;
  private boolean isDoomed;
  /** The keys that this run has got from another transaction of the client, whose {@code Commit} is on its way. */
  private Set<Key> handedOver = Set.of();

  RoutedContender(RoutedClient client, CallContext context) {
    this.client = client;
    this.context = context;
    keyWait = new KeyWait(context);
    reservations = new Reservations(client, context.directory());
  }

  @Override
  public CompletionStage<KvReply> get(Key key) {
    if (isFirstRun && context.queue().hasWriterOf(key)) {
      isDoomed = true;
      return client.execute(new KvRequest.Get(key, KvRequest.Consistency.STALE)); // It does not wait for a lock.
    }
    KvRequest.Get get = new KvRequest.Get(key, KvRequest.Consistency.LINEARIZABLE);
    // A read with a claim follows the Commit through the log, in the same round. A query would still find the lock.
    return handedOver.contains(key) ? client.execute(get, new KeyWait(context).claimed(false), false) : client.execute(get);
  }

  @Override
  public boolean isDoomed() {
    return isDoomed;
  }

  @Override
  public CompletionStage<KvReply> commit(KvRequest.Batch batch, boolean yields) {
    boolean needsNoLocks = isFirstRun && !isDoomed && batch.onlyReads();
    Set<Key> checked = batch.checks().stream().map(Check::key).collect(Collectors.toSet());
    boolean isOutdated = isDoomed || (!keyWait.isInClientsQueue() && checked.stream().anyMatch(context.queue()::hasWriterOf));
    isFirstRun = false;
    isDoomed = false;
    handedOver = Set.of();
    if (needsNoLocks) {
      return client.execute(batch);
    }
    CompletableFuture<Void> reached = keyWait.awaitInClient(groupsOf(batch).size() > 1 ? batch : only(checked, batch));
    if (yields && isOutdated) {
      handedOver = checked;
      return untilClosed(reached.thenApply(_ -> RoutedCall.LOCKED));
    }
    return untilClosed(reached.thenCompose(_ -> send(batch, yields)));
  }

  /** One group applies a batch in one step. So a key that the batch writes without reading it needs no turn. */
  private static KvRequest.Batch only(Set<Key> checked, KvRequest.Batch batch) {
    return new KvRequest.Batch(batch.checks(),
        batch.operations().stream().filter(operation -> checked.contains(operation.key())).toList(), Optional.empty());
  }

  private Set<String> groupsOf(KvRequest.Batch batch) {
    return Share.groupsOf(batch, context.directory().latest().shards());
  }

  private CompletionStage<KvReply> send(KvRequest.Batch batch, boolean yields) {
    return client.execute(batch, keyWait.claimed(true), yields).thenCompose(reply -> {
      reservations.onAnswered(batch, reply);
      if (reply instanceof KvReply.BatchApplied) {
        keyWait.end(); // The next transaction need not wait until this one's thread has woken up.
      }
      return yields && reply.equals(RoutedCall.LOCKED)
          ? keyWait.awaitInGroups(groupsOf(batch)).thenApply(_ -> reply)
          : CompletableFuture.completedFuture(reply);
    });
  }

  private CompletionStage<KvReply> untilClosed(CompletableFuture<KvReply> reply) {
    context.endAtClose(reply);
    return reply;
  }

  @Override
  public void end() {
    if (keyWait.hasClaim()) {
      reservations.end(keyWait.claim().owner());
    }
    keyWait.end();
  }
}
