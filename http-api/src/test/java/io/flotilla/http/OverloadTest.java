package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.port.budget.FairBudget;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The server respects its limits. Requests beyond a limit are refused and not applied. */
class OverloadTest {
  private static final String GET = "GET /v1/kv/a HTTP/1.1\r\nHost: localhost\r\n\r\n";
  private static final int LARGE_BYTES = 32 << 20;
  private static final KvReply LARGE = new KvReply.Found(new byte[LARGE_BYTES], 1, 1);
  private static final String PUT = "PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: ";
  private static final String SMALL_BUDGET = """
      flotilla { kv.max-value-size = 100000 B, http { max-batch-size = 100000 B, max-request-bytes-in-flight = 100000 B } }""";

  @Test
  void bodiesBeyondTheMemoryBudgetAreRefusedButSmallOnesPass() throws InterruptedException {
    try (TestServer server = new TestServer(SMALL_BUDGET);
        RawConnection first = server.connect(); RawConnection second = server.connect()) {
      CompletableFuture<KvReply> reply = new CompletableFuture<>();
      server.store.answerKeyWhenDone("a", reply);
      first.send(put(100_000));
      assertThat(server.store.awaitRequest()).isTrue();

      RawConnection.Response refused = second.send(put(50_100)).receive();
      assertThat(refused.status()).isEqualTo(503);
      assertThat(refused.headers()).containsKey("retry-after");
      assertThat(refused.body()).contains("50100 bytes", "max-request-bytes-in-flight", "\"outcome\":\"not-applied\"");
      assertThat(server.store.requests()).hasSize(1);
      assertThat(server.send("PUT", "/v1/kv/b", "x".repeat(16_000)).statusCode()).isEqualTo(200);

      reply.complete(new KvReply.Written(1, 1, 100_000));
      assertThat(first.receive().status()).isEqualTo(200);
      assertThat(second.send(put(50_100)).receive().status()).isEqualTo(200);
    }
  }

  private static String put(int bytes) {
    return PUT + bytes + "\r\n\r\n" + "x".repeat(bytes);
  }

  @Test
  void aBodyCountsWhenItArrivesAndIsDroppedIfItStallsWhileOthersNeedItsRoom() {
    try (TestServer server = new TestServer(SMALL_BUDGET);
        RawConnection stalled = server.connect(); RawConnection other = server.connect()) {
      stalled.send(PUT + "100000\r\nExpect: 100-continue\r\n\r\n");
      assertThat(stalled.receive().status()).isEqualTo(100);
      assertThat(other.send(put(60_000)).receive().status()).isEqualTo(200);

      stalled.send("x".repeat(99_000));
      awaitBytesInFlight(server, 100_000);
      assertThat(other.send(put(60_000)).receive().status()).isEqualTo(503);

      server.awaitAssert(() -> {
        server.budgetNanos.addAndGet(FairBudget.STALL.toNanos());
        assertThat(other.send(put(60_000)).receive().status()).isEqualTo(200);
      });
      assertThat(stalled.isClosedByServer()).isTrue();
      assertThat(server.store.requests()).hasSize(2);
    }
  }

  @Test
  void aResponseThatIsNotReadIsDroppedIfOthersNeedItsRoom() {
    try (TestServer server = new TestServer("flotilla.http.max-request-bytes-in-flight = 40 MiB");
        RawConnection stalled = server.connect(); RawConnection other = server.connect()) {
      server.store.answerWith(LARGE);
      stalled.send(GET);
      awaitBytesInFlight(server, LARGE_BYTES);

      server.awaitAssert(() -> {
        server.budgetNanos.addAndGet(FairBudget.STALL.toNanos());
        assertThat(other.send(GET).receive().status()).isEqualTo(200);
      });
      awaitBytesInFlight(server, 0);
    }
  }

  @Test
  void aSlowBodyTimesOutAndReleasesItsMemory() {
    try (TestServer server = new TestServer("""
        flotilla { kv.max-value-size = 1000 B
          http { max-batch-size = 1000 B, max-request-bytes-in-flight = 1000 B, body-timeout = 100 ms } }""");
        RawConnection slow = server.connect()) {
      assertThat(slow.send(PUT + "1000\r\n\r\nx").receive().status()).isEqualTo(408);
      awaitBytesInFlight(server, 0);
      // On a slow machine a complete body may time out as well.
      assertThat(IntStream.range(0, 600).map(_ -> putOnANewConnection(server)).filter(status -> status != 408).findFirst()).hasValue(200);
      assertThat(server.store.requests()).hasSize(1);
    }
  }

  private static int putOnANewConnection(TestServer server) {
    try (RawConnection connection = server.connect()) {
      return connection.send(PUT + "1000\r\n\r\n" + "x".repeat(1000)).receive().status();
    }
  }

  @Test
  void aLargeResponseCountsUntilTheClientHasReceivedIt() throws InterruptedException {
    try (TestServer server = new TestServer("flotilla.http.max-request-bytes-in-flight = 40 MiB");
        RawConnection slow = server.connect(); RawConnection other = server.connect()) {
      CompletableFuture<KvReply> reply = new CompletableFuture<>();
      server.store.answerWhenDone(reply);
      slow.send(GET);
      assertThat(server.store.awaitRequest()).isTrue();
      reply.complete(LARGE); // more than the system buffers for a client that does not read
      awaitBytesInFlight(server, LARGE_BYTES);

      RawConnection.Response refused = other.send(GET).receive();
      assertThat(refused.status()).isEqualTo(503);
      assertThat(refused.headers()).containsKey("retry-after");
      assertThat(refused.body()).contains("\"outcome\":\"not-applied\"");

      assertThat(slow.receive().body()).hasSize(LARGE_BYTES);
      awaitBytesInFlight(server, 0);
    }
  }

  @Test
  void theMemoryOfADiscardedResponseIsReleased() throws InterruptedException {
    try (TestServer server = new TestServer("flotilla.http.max-request-bytes-in-flight = 40 MiB")) {
      CompletableFuture<KvReply> early = new CompletableFuture<>();
      server.store.answerWhenDone(early);
      RawConnection leaving = server.connect();
      leaving.send(GET);
      assertThat(server.store.awaitRequest()).isTrue();
      early.complete(LARGE);
      leaving.close();
      awaitBytesInFlight(server, 0);

      server.store.answerWith(LARGE);
      assertThat(server.send("HEAD", "/v1/kv/a", "").statusCode()).isEqualTo(200);
      awaitBytesInFlight(server, 0);
    }
  }

  @Test
  void theResponseToAScanCountsAsWell() {
    try (TestServer server = new TestServer(SMALL_BUDGET);
        RawConnection stalled = server.connect(); RawConnection connection = server.connect()) {
      stalled.send(PUT + "100000\r\n\r\n" + "x".repeat(99_000));
      awaitBytesInFlight(server, 100_000);
      server.store.answerWith(new KvReply.Scanned(List.of(new KvReply.Item(Key.of("a"), new byte[50_000], 1, 1)), Optional.empty(), 1));
      assertThat(connection.send("GET /v1/kv HTTP/1.1\r\nHost: localhost\r\n\r\n").receive().status()).isEqualTo(503);
    }
  }

  @Test
  void aLargePageIsSentWholeAndLeavesNoMemoryReserved() {
    try (TestServer server = new TestServer("")) {
      List<KvReply.Item> items = IntStream.range(0, 10_000).mapToObj(i -> new KvReply.Item(Key.of("k" + i), new byte[10], 1, 1)).toList();
      server.store.answerWith(new KvReply.Scanned(items, Optional.empty(), 1));

      assertThat(server.get("/v1/kv").body()).contains("\"k0\"", "\"k9999\"");
      awaitBytesInFlight(server, 0);
    }
  }

  @Test
  void requestsThatArriveTogetherAreAllAnsweredOverManyTurns() {
    String request = "GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n";
    try (TestServer server = new TestServer(""); RawConnection connection = server.connect()) {
      connection.send(request.repeat(600)).endOutput();

      for (int count = 0; count < 600; count++) {
        assertThat(connection.receive().status()).isEqualTo(200);
      }
      assertThat(connection.isClosedByServer()).isTrue();
    }
  }

  private static void awaitBytesInFlight(TestServer server, int bytes) {
    server.awaitAssert(() -> assertThat(server.get("/metrics").body())
        .containsPattern("flotilla_http_request_bytes_in_flight %s\\n".formatted(Pattern.quote(Double.toString(bytes)))));
  }

  @Test
  void connectionsBeyondTheLimitGetA503AndAreClosed() {
    try (TestServer server = new TestServer("flotilla.http.max-connections = 1");
        RawConnection first = server.connect()) {
      assertThat(first.send("GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n").receive().status()).isEqualTo(200);
      try (RawConnection second = server.connect()) {
        RawConnection.Response refused = second.send("GET /v1/kv/a HTTP/1.1\r\nHost: localhost\r\n\r\n").receive();

        assertThat(refused.status()).isEqualTo(503);
        assertThat(refused.headers()).containsKey("retry-after").containsEntry("connection", "close");
        assertThat(refused.body()).contains("1 connections");
        assertThat(second.isClosedByServer()).isTrue();
      }
    }
  }

  @Test
  void probesAreServedBeyondTheLimitAndTheirConnectionsAreClosed() {
    try (TestServer server = new TestServer("flotilla.http.max-connections = 1");
        RawConnection idle = server.connect()) {
      assertThat(idle.send("GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n").receive().status()).isEqualTo(200);
      for (String path : List.of("/livez", "/readyz", "/readyz/traffic", "/metrics")) {
        try (RawConnection probe = server.connect()) {
          assertThat(probe.send("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n").receive().status()).as(path).isEqualTo(200);
          assertThat(probe.isClosedByServer()).isTrue();
        }
      }
    }
  }

  @Test
  void aRefusedClientThatLeavesGivesItsPlaceBack() {
    try (TestServer server = new TestServer("flotilla.http.max-connections = 1")) {
      assertThat(server.get("/livez").statusCode()).isEqualTo(200);
      try (RawConnection refused = server.connect()) {
        assertThat(refused.send(PUT + "1\r\n\r\nx").receive().status()).isEqualTo(503);
      }
      server.awaitAssert(() -> assertThat(server.get("/metrics").body()).contains("flotilla_http_connections 1.0\n"));
    }
  }

  @Test
  void aServerThatStopsCompletesRequestsInProgress() throws InterruptedException {
    try (TestServer server = new TestServer(""); RawConnection connection = server.connect()) {
      CompletableFuture<KvReply> reply = new CompletableFuture<>();
      server.store.answerWhenDone(reply);
      connection.send("GET /v1/kv/a HTTP/1.1\r\nHost: localhost\r\n\r\n");
      assertThat(server.store.awaitRequest()).isTrue();

      CompletableFuture<?> stopped = server.binding.stop().toCompletableFuture();
      assertThat(stopped).isNotDone();
      reply.complete(new KvReply.Found(new byte[] {'x'}, 1, 1));

      assertThat(connection.receive().status()).isEqualTo(200);
      stopped.join();
      assertThat(connection.isClosedByServer()).isTrue();
    }
  }

  @Test
  @Tag("slow")
  @Tag("clients")
  void refusedBodiesBeyondThePaceLoseTheirConnectionsAndAreNotRead() {
    try (TestServer server = new TestServer("")) {
      List<RawConnection> flood = IntStream.range(0, 100).mapToObj(_ -> server.connect()).toList();
      flood.forEach(connection -> connection.send(PUT + (8 << 20) + "\r\n\r\nx"));

      assertThat(flood.stream().map(OverloadTest::outcomeOf)).containsOnly("413", "closed");
      assertThat(server.send("PUT", "/v1/kv/a", "small").statusCode()).isEqualTo(200);
      flood.forEach(RawConnection::close);
    }
  }

  private static String outcomeOf(RawConnection connection) {
    try {
      return Integer.toString(connection.receive().status());
    } catch (UncheckedIOException _) {
      return "closed";
    }
  }

  @Test
  void aClientThatFirstSendsItsWholeBodyStillGetsTheRefusal() {
    try (TestServer server = new TestServer("")) {
      HttpResponse<String> response = server.send("PUT", "/v1/kv/a", "x".repeat(1_100_000));
      assertThat(response.statusCode()).isEqualTo(413);
    }
  }
}
