package io.flotilla.client;

import static io.flotilla.client.FakeCluster.assertNotApplied;
import static io.flotilla.client.FakeCluster.await;
import static io.flotilla.client.FakeCluster.failureOf;
import static io.flotilla.client.FakeCluster.resultOf;
import static io.flotilla.client.FakeNode.SILENT;
import static io.flotilla.client.FakeNode.SUCCEEDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.FakeCluster.Way;
import io.flotilla.client.NotAppliedException.Reason;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A callback that blocks stops nothing but itself. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BlockingCallbacksTest {
  @RegisterExtension
  final FakeCluster cluster = new FakeCluster();

  private final CompletableFuture<Void> hasCallbacks = new CompletableFuture<>();
  private final CompletableFuture<Void> testEnded = new CompletableFuture<>();
  private final AtomicInteger blocked = new AtomicInteger();
  /** Its node answers late. Otherwise a callback could run on the test's thread. */
  private final Flotilla client = cluster.client(cluster.node(request -> {
    hasCallbacks.join();
    SUCCEEDS.answer(request);
  }).url());

  @AfterEach
  void unblock() {
    testEnded.complete(null);
  }

  private Result block() {
    blocked.incrementAndGet();
    testEnded.join();
    return null;
  }

  private List<CompletableFuture<Result>> putWithCallback(int count, Supplier<Result> callback) {
    List<CompletableFuture<Result>> calls =
        Stream.generate(() -> Way.LINE.put(client).thenApply(first -> callback.get())).limit(count).toList();
    hasCallbacks.complete(null);
    return calls;
  }

  @Test
  void moreCallbacksThanTheClientAdmitsMakeBlockingCalls() {
    assertThat(putWithCallback(2000, () -> client.put("b", ""))).allMatch(call -> resultOf(call).revision() == 7);
  }

  @Test
  void callbacksWaitForLaterCallbacks() {
    assertThat(putWithCallback(2000, () -> Way.LINE.put(client).thenApply(second -> second).join()))
        .allMatch(call -> resultOf(call).revision() == 7);
  }

  @Test
  void callbacksThatNeverReturnStopNoOtherCall() {
    putWithCallback(40, this::block);
    await("each callback has begun", () -> blocked.get() == 40);
    assertThat(client.put("other", "").revision()).isEqualTo(7);
    assertThat(resultOf(Way.SINGLE.put(client)).revision()).isEqualTo(7);
  }

  @Test
  void closeEndsEachCallAndWatchAlthoughTheirCallbacksBlock() {
    Flotilla closing = cluster.client(cluster.node(request -> {
      if (request.target().startsWith("/v1/watch") && !request.target().contains("after=")) {
        request.reply(200, "{\"events\":[],\"next\":\"id\"}");
      }
    }).url());
    Stream.of(closing.watch("a", event -> {}).ended(), closing.watch("b", event -> {}).ended(), closing.async().get("a"),
        closing.async().table("t").read("a"), closing.async().registers().get("a"), closing.async().scan("a"))
        .forEach(stage -> stage.whenComplete((value, failure) -> block()));

    closing.close();

    await("each callback has begun", () -> blocked.get() == 6);
  }

  @Test
  void aCancelledCallHasEndedBeforeItsCallbackRuns() {
    FakeNode node = cluster.node(SILENT);
    CompletableFuture<Result> write = Way.SINGLE.put(cluster.client(node.url()));
    CompletableFuture<Integer> copies = write.handle((value, failure) -> {
      int before = node.requests.size();
      await("no connection", () -> node.openConnections() == 0);
      return node.requests.size() - before;
    });
    await("the request", () -> !node.requests.isEmpty());

    assertThat(write.cancel(false)).isTrue();

    assertThat(write).isCancelled();
    assertThat(resultOf(copies)).as("only a copy that was on its way").isLessThanOrEqualTo(1);
  }

  @Test
  void aCallbackMayCloseTheClient() {
    CompletableFuture<Result> call = putWithCallback(1, () -> {
      client.close();
      return client.put("late", "");
    }).get(0);
    assertNotApplied(failureOf(call).getCause(), Reason.CLOSED);
  }
}
