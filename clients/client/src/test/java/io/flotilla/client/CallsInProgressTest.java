package io.flotilla.client;

import static io.flotilla.client.FakeCluster.assertNotApplied;
import static io.flotilla.client.FakeCluster.await;
import static io.flotilla.client.FakeCluster.failureOf;
import static io.flotilla.client.FakeCluster.resultOf;
import static io.flotilla.client.FakeNode.SILENT;
import static io.flotilla.client.FakeNode.line;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.flotilla.client.FakeCluster.Way;
import io.flotilla.client.FakeNode.Received;
import io.flotilla.client.NotAppliedException.Reason;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Many calls at once, and how close and an interrupt end them. */
class CallsInProgressTest {
  @RegisterExtension
  final FakeCluster cluster = new FakeCluster();

  /** Answers each key, which is a number, with that revision, last line first. A key below 0 gets no answer. */
  private static void echo(Received request) throws IOException {
    List<Long> keys = keysOf(request);
    request.beginChunks();
    for (int index = keys.size() - 1; index >= 0; index--) {
      if (keys.get(index) >= 0) {
        request.chunk(line(index, 200, "\"version\":1,\"revision\":" + keys.get(index)));
      }
    }
    if (keys.stream().allMatch(key -> key >= 0)) {
      request.chunk("");
    }
  }

  private static List<Long> keysOf(Received request) {
    return request.lines().stream().map(line -> Long.valueOf(line.split("\"", 9)[7])).toList();
  }

  private static Set<Long> keysAt(FakeNode node) {
    return node.requests.stream().flatMap(request -> keysOf(request).stream()).collect(Collectors.toSet());
  }

  private static List<CompletableFuture<Result>> putAll(Flotilla client, int from, int before) {
    return IntStream.range(from, before).mapToObj(key -> client.async().put(Integer.toString(key), "")).toList();
  }

  @Test
  void eachCallGetsItsOwnLineAndAPipelineHasAtMost256() {
    FakeNode node = cluster.node(CallsInProgressTest::echo);
    List<CompletableFuture<Result>> writes = putAll(cluster.client(node.url()), 0, 3000);

    assertThat(writes.stream().map(write -> (int) resultOf(write).revision()).toList())
        .isEqualTo(IntStream.range(0, 3000).boxed().toList());
    assertThat(node.requests.stream().map(request -> request.lines().size())).allMatch(lines -> lines <= 256);
  }

  @Test
  void linesThatWaitDelayNoOthers() {
    FakeNode node = cluster.node(CallsInProgressTest::echo);
    List<CompletableFuture<Result>> writes = putAll(cluster.client(node.url()), -20, 20);

    writes.subList(20, 40).forEach(FakeCluster::resultOf);
    assertThat(writes.subList(0, 20)).noneMatch(CompletableFuture::isDone);
  }

  @Test
  void callsBeyondTheLimitWaitAndCloseSaysWhichHaveLeft() {
    FakeNode node = cluster.node(SILENT);
    Flotilla client = cluster.client(node.url());
    List<CompletableFuture<Result>> writes = putAll(client, 0, 1030);
    await("the admitted writes", () -> keysAt(node).size() == 1024);
    writes.get(0).cancel(false);
    await("the next write", () -> keysAt(node).contains(1024L));

    client.close();

    assertThat(keysAt(node)).hasSize(1025);
    assertThat(writes.subList(1, 1025)).allMatch(write -> failureOf(write) instanceof OutcomeUnknownException);
    writes.subList(1025, 1030).forEach(write -> assertNotApplied(failureOf(write), Reason.CLOSED));
    assertNotApplied(failureOf(Way.LINE.put(client)), Reason.CLOSED);
  }

  @Test
  void aCallbackMayMakeABlockingCall() {
    Flotilla client = cluster.client(cluster.node(CallsInProgressTest::echo).url());
    putAll(client, 0, 5).stream().map(write -> write.thenApply(first -> client.put("9", ""))).toList()
        .forEach(nested -> assertThat(resultOf(nested).revision()).isEqualTo(9));
  }

  @Test
  void anInterruptLeavesAWriteUnknownAndKeepsItsFlag() {
    Thread caller = Thread.currentThread();
    Flotilla client = cluster.client(cluster.node(request -> caller.interrupt()).url());
    Throwable failure = catchThrowable(() -> client.put("k", "v"));
    assertThat(Thread.interrupted()).isTrue();
    assertThat(failure).isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void closeLeavesNoThreadAndNoConnection() {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    FakeNode node = cluster.node(CallsInProgressTest::echo);
    Flotilla client = cluster.client(node.url());
    CompletableFuture<?> read = client.async().get("-1");
    client.put("1", "");

    client.close();

    assertNotApplied(failureOf(read), Reason.CLOSED);
    await("no connection", () -> node.openConnections() == 0);
    await("no thread", () -> Thread.getAllStackTraces().keySet().stream().filter(thread -> !before.contains(thread))
        .noneMatch(thread -> thread.getName().matches("flotilla-client.*|HttpClient.*")));
  }
}
