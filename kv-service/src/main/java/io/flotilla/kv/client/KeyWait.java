package io.flotilla.kv.client;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.kv.Claim;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.VoteQuery;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * The wait of one request, or of all runs of a transaction, for keys that others use. It waits first in the client's
 * {@link LocalQueue}, and then with a {@link Claim} in the groups. One step at a time uses it.
 *
 * <p>All groups order claims by their ages, and then by their owners. An owner begins with the time of day, and an
 * age grows in steps of {@link #RENEWAL}. So claims are served in the order of their arrival. If a client's clock is
 * wrong, the order is wrong only until the next step.
 */
final class KeyWait {
  /** Shorter than a reservation, which the next attempt renews. */
  private static final Duration RENEWAL = Duration.ofMillis(250);

  private final CallContext context;
  private Optional<Claim> claim = Optional.empty();
  private long claimedNanos;
  private Optional<LocalQueue.Place> place = Optional.empty();
  private boolean hasWaitedInGroups;

  KeyWait(CallContext context) {
    this.context = context;
  }

  /** Creates the claim, unless there is one. */
  KeyWait claimed(boolean reruns) {
    return hasClaim() ? this : with(new Claim(newOwner(), 0, reruns));
  }

  private UUID newOwner() {
    return new UUID(context.time().clock().millis(), context.ids().get().getLeastSignificantBits());
  }

  KeyWait with(Claim first) {
    claim = Optional.of(first);
    claimedNanos = context.time().nanos();
    return this;
  }

  boolean hasClaim() {
    return claim.isPresent();
  }

  /** The claim for the next attempt. */
  Claim claim() {
    long ageMillis = TimeUnit.NANOSECONDS.toMillis(context.time().nanos() - claimedNanos);
    return claim.orElseThrow().olderBy(ageMillis - ageMillis % RENEWAL.toMillis());
  }

  boolean isInClientsQueue() {
    return place.isPresent();
  }

  /** Only the first call waits. A transaction whose keys differ from run to run would otherwise never get its turn. */
  CompletableFuture<Void> awaitInClient(KvRequest.Batch batch) {
    place = place.or(() -> Optional.of(context.queue().enter(batch)));
    return place.orElseThrow().reached;
  }

  /** Waits until nothing blocks the keys that these groups have reserved, or until the claim must be renewed. */
  CompletionStage<?> awaitInGroups(Collection<String> groups) {
    if (!hasClaim()) {
      claimed(false);
      return CompletableFuture.completedFuture(null); // An attempt without a claim has reserved nothing.
    }
    hasWaitedInGroups = true;
    byte[] wait = KvQuery.CODEC.encode(new VoteQuery.AwaitTurn(claim().owner()));
    return Asks.gather(groups.stream().map(group ->
        context.groups().send(new GroupRequest(group, GroupRequest.Kind.LONG_UNCONFIRMED_QUERY, wait, RENEWAL, true))));
  }

  /** Passes the keys on. Idempotent. */
  void end() {
    place.ifPresent(context.queue()::leave);
    if (hasWaitedInGroups) {
      context.groups().flush(); // Other clients are probably waiting for the Commit.
    }
  }
}
