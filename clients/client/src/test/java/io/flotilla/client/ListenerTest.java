package io.flotilla.client;

import static io.flotilla.client.FakeCluster.await;
import static io.flotilla.client.FakeCluster.failureOf;
import static io.flotilla.client.FakeCluster.inTurn;
import static io.flotilla.client.FakeNode.SILENT;
import static io.flotilla.client.FakeNode.SUCCEEDS;
import static io.flotilla.client.FakeNode.refuses;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.FakeNode.Script;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a {@link FlotillaListener} is told. */
class ListenerTest {
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final Script GRANTS = request -> request.reply(200, "{\"lease\":\"L\",\"token\":1,\"revision\":1}");

  @RegisterExtension
  final FakeCluster cluster = new FakeCluster();
  private final Queue<Thread> starts = new ConcurrentLinkedQueue<>();
  private final Queue<String> retries = new ConcurrentLinkedQueue<>();
  private final Queue<String> ends = new ConcurrentLinkedQueue<>();
  private final Queue<String> losses = new ConcurrentLinkedQueue<>();
  private volatile Flotilla client;

  private final class Recorder implements FlotillaListener {
    @Override
    public Call onCall(String operation) {
      starts.add(Thread.currentThread());
      return new Call() {
        @Override
        public void onRetry() {
          retries.add(operation);
        }

        @Override
        public void onEnd(Outcome outcome, Optional<FlotillaException> error) {
          ends.add(operation + " " + outcome + (error.isPresent() ? " error" : ""));
        }
      };
    }

    @Override
    public void onLeaseLost(String leaseId, String reason) {
      losses.add(leaseId);
    }
  }

  private record Thrower(boolean throwsAtStart) implements FlotillaListener, FlotillaListener.Call {
    @Override
    public Call onCall(String operation) {
      if (throwsAtStart) {
        throw new NoClassDefFoundError("start");
      }
      return this;
    }

    @Override
    public void onRetry() {
      throw new IllegalStateException("retry");
    }

    @Override
    public void onEnd(Outcome outcome, Optional<FlotillaException> error) {
      throw new AssertionError("end");
    }
  }

  private FlotillaBuilder at(Script script) {
    return Flotilla.at(cluster.node(script).url()).listener(new Recorder());
  }

  private static Script grantsExcept(String target, Script script) {
    return request -> (request.target().contains(target) ? script : GRANTS).answer(request);
  }

  private static void holdLongPolls(FakeNode.Received request) throws IOException {
    if (!request.target().contains("wait=5")) {
      request.reply(200, "{\"lease\":\"L\",\"ahead\":1,\"revision\":1,\"events\":[],\"next\":\"1\"}");
    }
  }

  @AfterEach
  void eachStartHasOneEnd() {
    client.close();
    await("all ends", () -> ends.size() >= starts.size());
    assertThat(ends).hasSameSizeAs(starts);
  }

  @Test
  void aRetriedWriteIsOneCallThatEndsBeforeItReturns() {
    client = at(inTurn(refuses(503), FakeNode.HANGS_UP, SUCCEEDS)).build();
    client.put("k", "v");

    assertThat(starts).containsExactly(Thread.currentThread());
    assertThat(retries).hasSizeGreaterThanOrEqualTo(2);
    assertThat(ends).containsExactly("put SUCCESS");
  }

  @ParameterizedTest
  @CsvSource({"404, get SUCCESS", "412, get CONDITION_FAILED", "403, get NOT_APPLIED error"})
  void expectedRefusalsAreNoErrors(int status, String end) {
    client = at(refuses(status)).build();
    failureOf(client.async().get("k"));
    assertThat(ends).containsExactly(end);
  }

  @Test
  void aTimeoutEndsACall() {
    client = at(SILENT).timeout(FakeCluster.SHORT).build();
    failureOf(client.async().get("k"));
    assertThat(ends).containsExactly("get NOT_APPLIED error");
  }

  @Test
  void aCloseLeavesOnlyASentWriteUnknown() {
    client = at(request -> client.close()).build();
    failureOf(client.async().put("k", "v"));
    failureOf(client.async().delete("k"));
    assertThat(ends).containsExactly("put UNKNOWN error", "delete NOT_APPLIED error");
  }

  @Test
  void aFutureThatTheCallerEndsIsCancelled() {
    client = at(SILENT).build();
    client.async().put("k", "v").cancel(false);
    client.async().get("k").complete(Optional.empty());
    client.async().scan("k").completeExceptionally(new TimeoutException());
    client.async().tryLock("k", LONG).complete(Optional.empty());

    assertThat(ends).containsExactlyInAnyOrder(
        "put CANCELLED", "get CANCELLED", "scan CANCELLED", "lease.grant CANCELLED", "lock.acquire CANCELLED");
  }

  @Test
  @Tag("slow")
  @Tag("clients")
  void aFullQueueEndsACall() {
    client = at(SILENT).build();
    List<CompletableFuture<?>> calls = new ArrayList<>();
    while (ends.isEmpty() && calls.size() < 200_000) {
      calls.add(client.async().get("k"));
    }
    assertThat(ends).startsWith("get NOT_APPLIED error");
    calls.forEach(call -> call.cancel(false));
  }

  @Test
  void aLockAndItsReleaseStartOnTheCallersThread() {
    client = at(GRANTS).build();
    client.lock("k", LONG).close();
    client.lock("k", client.lease("k", LONG)).close();
    client.close();

    assertThat(ends).containsExactly("lease.grant SUCCESS", "lock.acquire SUCCESS", "lease.revoke SUCCESS",
        "lease.grant SUCCESS", "lock.acquire SUCCESS", "lock.release SUCCESS");
    assertThat(starts).containsOnly(Thread.currentThread());
    assertThat(losses).isEmpty();
  }

  @Test
  void aBusyLockIsNoError() {
    client = at(grantsExcept("/locks", refuses(409))).build();
    assertThat(client.tryLock("k", LONG)).isEmpty();
    assertThat(ends).contains("lock.acquire SUCCESS");
  }

  @Test
  void longPollsHaveTheirOwnNames() {
    client = at(ListenerTest::holdLongPolls).build();
    client.watch("k", event -> {}).close();
    CompletableFuture<Lock> lock = client.async().lock("k", LONG);
    await("the lock's poll", () -> starts.size() >= 5);
    lock.cancel(false);

    await("the ends", () -> ends.containsAll(
        List.of("watch.start SUCCESS", "watch.wait CANCELLED", "lock.acquire SUCCESS", "lock.wait CANCELLED")));
  }

  @Test
  void aCloseCancelsLongPolls() {
    client = at(ListenerTest::holdLongPolls).build();
    client.watch("k", event -> {});
    CompletableFuture<Lock> lock = client.async().lock("k", LONG);
    await("the lock's poll", () -> starts.size() >= 5);
    client.close();
    failureOf(lock);

    await("all ends", () -> ends.size() >= starts.size());
    assertThat(ends).contains("watch.wait CANCELLED", "lock.wait CANCELLED").noneMatch(end -> end.endsWith("error"));
  }

  @Test
  void aCloseCancelsARenewal() {
    client = at(grantsExcept("keepalive", request -> client.close())).build();
    await("a renewal before the expiry", () -> {
      client.lease("k", Duration.ofSeconds(1)).lost().toCompletableFuture().join();
      return ends.stream().anyMatch(end -> end.startsWith("lease.renew"));
    });
    assertThat(ends).contains("lease.renew CANCELLED");
  }

  @Test
  void aSlowListenerDoesNotBlockTheCancellationOfALock() {
    CompletableFuture<Void> entered = new CompletableFuture<>();
    CompletableFuture<Void> mayReturn = new CompletableFuture<>();
    CompletableFuture<Void> hasFuture = new CompletableFuture<>();
    client = at(request -> {
      hasFuture.join(); // Otherwise the poll could begin on the test's thread.
      holdLongPolls(request);
    }).listener(new FlotillaListener() {
      @Override
      public Call onCall(String operation) {
        if (operation.equals("lock.wait")) {
          entered.complete(null);
          mayReturn.completeOnTimeout(null, 1, TimeUnit.MINUTES).join();
        }
        return new Recorder().onCall(operation);
      }
    }).build();
    CompletableFuture<Lock> lock = client.async().lock("k", LONG);
    hasFuture.complete(null);
    await("the listener", entered::isDone);

    lock.cancel(false);

    assertThat(mayReturn.complete(null)).as("the listener was still running").isTrue();
    await("the poll's end", () -> ends.contains("lock.wait CANCELLED"));
  }

  @Test
  void aPingIsNotCountedAsAGet() {
    Script session = request -> request.reply(200, "{\"read\":[],\"write\":[]}");
    client = at(request -> (request.target().equals("/v1/session") ? session : refuses(404)).answer(request)).build();
    client.ping();
    assertThat(ends).containsExactly("ping SUCCESS", "ping SUCCESS");
  }

  @Test
  void aLostLeaseIsReportedOnce() {
    client = at(grantsExcept("keepalive", refuses(404))).build();
    Lease lease = client.lease("k", Duration.ofSeconds(1));
    await("the loss", () -> !losses.isEmpty());
    lease.close();
    assertThat(losses).containsExactly("L");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aListenerThatThrowsStopsNeitherCallsNorRenewals(boolean throwsAtStart) {
    AtomicInteger renewals = new AtomicInteger();
    client = at(inTurn(refuses(503), grantsExcept("keepalive", request -> {
      renewals.incrementAndGet();
      GRANTS.answer(request);
    }))).listener(new Thrower(throwsAtStart)).build();

    await("a lease that outlives its TTL", () -> {
      try (Lease lease = client.lease("k", Duration.ofMillis(600))) {
        renewals.set(0);
        await("renewals", () -> renewals.get() >= 4 || !lease.isValid());
        return lease.isValid();
      }
    });
  }
}
