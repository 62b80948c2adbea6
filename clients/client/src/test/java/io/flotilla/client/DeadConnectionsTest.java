package io.flotilla.client;

import static io.flotilla.client.FakeCluster.await;
import static io.flotilla.client.FakeCluster.resultOf;
import static io.flotilla.client.FakeNode.SILENT;
import static io.flotilla.client.FakeNode.SUCCEEDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.FakeCluster.Way;
import io.flotilla.client.FakeNode.Received;
import io.flotilla.client.FakeNode.Script;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A machine behind a load balancer is lost. Its connections stay open and silent, while new ones work. */
class DeadConnectionsTest {
  private static final int CONNECTIONS = 8;

  @RegisterExtension
  final FakeCluster cluster = new FakeCluster();

  private final Set<Socket> dead = ConcurrentHashMap.newKeySet();
  private volatile Script onLiveConnection = SILENT;
  private final FakeNode balancer =
      cluster.node(request -> (dead.contains(request.socket()) ? SILENT : onLiveConnection).answer(request));

  /** Fills the client's pool with idle connections, and lets them die. */
  private Flotilla clientWithDeadConnections() throws IOException {
    Flotilla client = cluster.client(balancer.url());
    List<CompletableFuture<Result>> writes = Stream.generate(() -> Way.SINGLE.put(client)).limit(CONNECTIONS).toList();
    await("a connection for each write", () -> balancer.requests.size() >= CONNECTIONS);
    onLiveConnection = SUCCEEDS;
    for (Received request : balancer.requests.stream().limit(CONNECTIONS).toList()) {
      SUCCEEDS.answer(request);
    }
    writes.forEach(FakeCluster::resultOf);
    balancer.requests.forEach(request -> dead.add(request.socket()));
    balancer.requests.clear();
    return client;
  }

  @ParameterizedTest
  @EnumSource
  void theAttemptAfterASilenceHasANewConnection(Way way) throws IOException {
    CompletableFuture<Result> write = way.put(clientWithDeadConnections());

    await("a second copy or the result", () -> balancer.requests.size() >= 2 || write.isDone());

    assertThat(balancer.requests).filteredOn(request -> dead.contains(request.socket())).hasSizeLessThan(2);
    assertThat(resultOf(write).revision()).isEqualTo(7);
  }

  @Test
  void theDeadConnectionsAreClosed() throws IOException {
    resultOf(Way.LINE.put(clientWithDeadConnections()));

    await("the end of the dead connections", () -> dead.stream().allMatch(Socket::isClosed));
  }
}
