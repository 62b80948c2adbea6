package io.flotilla.client;

import static io.flotilla.client.FakeCluster.assertNotApplied;
import static io.flotilla.client.FakeCluster.await;
import static io.flotilla.client.FakeCluster.failureOf;
import static io.flotilla.client.FakeCluster.inTurn;
import static io.flotilla.client.FakeCluster.resultOf;
import static io.flotilla.client.FakeNode.HANGS_UP;
import static io.flotilla.client.FakeNode.SILENT;
import static io.flotilla.client.FakeNode.SUCCEEDS;
import static io.flotilla.client.FakeNode.refuses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.flotilla.client.FakeNode.Received;
import io.flotilla.client.FakeNode.Script;
import io.flotilla.client.NotAppliedException.Reason;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How holders and waiters leave a lock, and what a waiter is told. The lock {@code free} is granted, and others are taken. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReleasesTest {
  /** The first kind leaves by a revocation, and the second one by a release. */
  enum Kind { OWN_LEASE, SHARED_LEASE }

  private static final Duration TTL = Duration.ofMinutes(10);

  @RegisterExtension
  final FakeCluster cluster = new FakeCluster();

  private final CompletableFuture<Void> queued = new CompletableFuture<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private volatile Script onPoll = SILENT;
  /** Only a client that keeps trying gets through. */
  private volatile Script onRelease = inTurn(HANGS_UP, refuses(503), this::confirm);
  private final Flotilla client = cluster.client(cluster.node(this::answer).url());

  private void answer(Received request) throws IOException {
    if (request.target().equals("/v1/leases")) {
      request.reply(201, "{\"lease\":\"id\"}");
    } else if (request.body().isEmpty()) {
      onRelease.answer(request);
    } else if (request.target().contains("wait=")) {
      queued.complete(null);
      onPoll.answer(request);
    } else {
      request.reply(200, request.target().endsWith("/free") ? "{\"token\":1}" : "{\"ahead\":1}");
    }
  }

  private void confirm(Received request) throws IOException {
    released.complete(null);
    SUCCEEDS.answer(request);
  }

  private CompletableFuture<Lock> lock(String name, Kind kind) {
    return kind == Kind.OWN_LEASE ? client.async().lock(name, TTL) : client.async().lock(name, client.lease(name, TTL));
  }

  private Throwable failureOfInterruptedWait() {
    onPoll = inTurn(interrupts(Thread.currentThread()), SILENT);
    Throwable failure = catchThrowable(() -> client.lock("taken", TTL));
    assertThat(Thread.interrupted()).isTrue();
    return failure;
  }

  private static Script interrupts(Thread thread) {
    return request -> thread.interrupt();
  }

  @ParameterizedTest
  @EnumSource
  void closeWithdrawsAWaiter(Kind kind) {
    CompletableFuture<Lock> wait = lock("taken", kind);
    resultOf(queued);
    client.close();
    assertThat(released).isDone();
    assertNotApplied(failureOf(wait), Reason.CLOSED);
  }

  @ParameterizedTest
  @EnumSource
  void closeFinishesAReleaseEvenOnAnInterruptedThread(Kind kind) {
    CompletableFuture<Void> release = resultOf(lock("free", kind)).release();
    Thread.currentThread().interrupt();
    client.close();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(released).isDone();
    resultOf(release);
  }

  @ParameterizedTest
  @EnumSource
  void closeLeavesAHeldLockToItsHolder(Kind kind) {
    Lock lock = resultOf(lock("free", kind));
    client.close();
    assertThat(lock.isHeld()).isFalse();
    assertThat(released).isNotDone();
    lock.close();
    assertThat(released).isDone();
  }

  @Test
  void closeKeepsAHeldLockThatItsLeaseAsksForAgain() {
    Script grantsOnce = inTurn(this::answer, request -> {
      queued.complete(null);
      SILENT.answer(request);
    });
    Flotilla own = cluster.client(cluster.node(request -> {
      Script script = request.target().endsWith("/free") ? grantsOnce : this::answer;
      script.answer(request);
    }).url());
    Lease lease = own.lease("free", TTL);
    Lock lock = own.lock("free", lease);
    CompletableFuture<Lock> again = own.async().lock("free", lease);
    resultOf(queued);
    own.close();
    assertThat(released).isNotDone();
    assertThat(failureOf(again)).isInstanceOf(OutcomeUnknownException.class);
    lock.close();
    assertThat(released).isDone();
  }

  @Test
  void closeReleasesTheHoldOfACacheEvenOnAnInterruptedThread() {
    onRelease = inTurn(request -> request.reply(200, "{\"held\":true,\"ttlMillis\":60000}"), request -> {
      released.complete(null);
      request.reply(200, "{\"released\":true}");
    });
    Flotilla caching = cluster.client(cluster.node(request ->
        (request.target().contains("wait=") ? SILENT : onRelease).answer(request)).url());
    caching.cache("a/");
    Thread.currentThread().interrupt();
    caching.close();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(released).isDone();
  }

  @Test
  void closeEndsWithoutTheStoreAndLeavesTheWaitUnknown() {
    onRelease = SILENT;
    CompletableFuture<Lock> wait = lock("taken", Kind.OWN_LEASE);
    resultOf(queued);
    client.close();
    assertThat(failureOf(wait)).isInstanceOf(OutcomeUnknownException.class).hasMessageContaining("until it expires");
  }

  @ParameterizedTest
  @EnumSource
  void aWaiterWhoseTokenIsRevokedMayKeepItsPlace(Kind kind) {
    onPoll = refuses(401);
    onRelease = refuses(401);
    assertThat(failureOf(lock("taken", kind))).isInstanceOf(OutcomeUnknownException.class);
  }

  @ParameterizedTest
  @EnumSource
  void aWaiterWhoseLeaseHasEndedHasNoPlace(Kind kind) {
    onPoll = refuses(404);
    onRelease = refuses(404);
    assertNotApplied(failureOf(lock("taken", kind)), Reason.LEASE_LOST);
  }

  @Test
  void anInterruptedWaitIsNotAppliedOnceItIsWithdrawn() {
    Throwable failure = failureOfInterruptedWait();
    assertThat(released).isDone();
    assertNotApplied(failure, Reason.INTERRUPTED);
  }

  @Test
  void anInterruptedWaitThatCannotBeWithdrawnIsUnknown() {
    onRelease = refuses(403);
    assertThat(failureOfInterruptedWait()).isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void aRevocationIsRepeatedAfterItsCallHasFailed() {
    onRelease = refuses(500);
    assertNotApplied(failureOf(client.lease("free", TTL).revoke()), Reason.UNAVAILABLE);
    onRelease = this::confirm;
    await("the repetition", released::isDone);
  }

  @Test
  void theCallbackOfALossMayWaitForTheRelease() {
    Lock lock = client.lock("free", TTL);
    lock.lease().lost().thenRun(lock::close);
    lock.close();
    assertThat(released).isDone();
  }
}
