package io.flotilla.client;

import static io.flotilla.client.FakeCluster.await;
import static io.flotilla.client.FakeCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** Watches wait on virtual threads, and nothing else does. The tests count the threads of the whole JVM. */
@Isolated
class WatchThreadsTest {
  private static final int WATCHES = 100;
  private static final String NO_EVENTS = "{\"events\":[],\"next\":\"1\"}";

  @RegisterExtension
  final FakeCluster cluster = new FakeCluster();

  @Test
  void aWaitingWatchTakesNoPlatformThread() {
    FakeNode node = cluster.node(request -> {
      if (!isPoll(request)) {
        request.reply(200, NO_EVENTS);
      }
    });
    Flotilla client = cluster.client(node.url());

    IntStream.range(0, WATCHES).forEach(number -> client.watch("key" + number, _ -> {}));

    await("all watches wait", () -> node.requests.stream().filter(WatchThreadsTest::isPoll).count() >= WATCHES);
    assertThat(Thread.getAllStackTraces().values()).filteredOn(stack -> Arrays.toString(stack).contains("internal.Connection.run"))
        .hasSizeLessThan(WATCHES / 2);
  }

  @Test
  void theListenerAndOtherCallsStayOffTheThreadOfAWatch() {
    FakeNode node = cluster.node(request -> {
      if (isPoll(request)) {
        request.reply(200, "{\"events\":[{\"revision\":2,\"changes\":[],\"id\":\"2\"}],\"next\":\"2\"}");
      } else if (request.isPipeline()) {
        FakeNode.SUCCEEDS.answer(request);
      } else {
        request.reply(200, NO_EVENTS);
      }
    });
    Flotilla client = cluster.client(node.url());
    CompletableFuture<Thread> listener = new CompletableFuture<>();

    client.watch("key", _ -> {
      client.put("key", "");
      listener.complete(Thread.currentThread());
    });

    assertThat(resultOf(listener).isVirtual()).isFalse();
    List<FakeNode.Received> all = List.copyOf(node.requests);
    assertThat(all).filteredOn(WatchThreadsTest::isPoll).extracting(FakeNode.Received::socket)
        .doesNotContainAnyElementsOf(all.stream().filter(request -> !isPoll(request)).map(FakeNode.Received::socket).toList());
  }

  private static boolean isPoll(FakeNode.Received request) {
    return request.target().contains("after=");
  }
}
