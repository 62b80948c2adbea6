package io.flotilla.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.KvReply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A pipeline whose lines are not ready together, or whose client is slow. */
class PipelineStreamTest {
  private static final int MIB = 1 << 20;
  private static final KvReply LARGE = new KvReply.Found(new byte[MIB], 1, 1);
  private static final String GET = "{'op':'get','key':'a'}\n";
  private static final String LOCKED_AND_FREE = "{'op':'delete','key':'locked'}\n{'op':'delete','key':'free'}\n";

  private final CompletableFuture<KvReply> locked = new CompletableFuture<>();

  @Test
  void aLockedKeyDelaysNoOtherAndTheConnectionStaysOpen() {
    try (TestServer server = new TestServer(""); RawConnection connection = server.connect()) {
      server.store.answerKeyWhenDone("locked", locked);
      assertThat(connection.send(request(LOCKED_AND_FREE)).receive().headers()).doesNotContainKey("connection");
      assertThat(connection.receiveChunk()).startsWith("{\"index\":1,\"status\":200");
      assertThat(bytesInFlight(server)).as("the body").isGreaterThanOrEqualTo(LOCKED_AND_FREE.length());

      locked.complete(new KvReply.OutcomeUnknown());
      assertThat(rest(connection)).singleElement().asString().contains("\"index\":0", "\"outcome\":\"unknown\"");
      assertThat(connection.send(request(GET)).receive().body()).contains("\"status\":404");
      awaitNoBytesInFlight(server);
    }
  }

  @Test
  void aServerThatStopsLetsAPipelineFinish() {
    try (TestServer server = new TestServer(""); RawConnection connection = server.connect();
        RawConnection other = server.connect()) {
      server.store.answerKeyWhenDone("locked", locked);
      connection.send(request(LOCKED_AND_FREE)).receive();
      connection.receiveChunk();
      other.send(request(GET)).receive();

      CompletableFuture<?> stopped = server.binding.stop().toCompletableFuture();
      assertThat(other.send(request(LOCKED_AND_FREE)).receive().headers()).containsEntry("connection", "close");
      other.receiveChunk();
      locked.complete(new KvReply.Deleted(true, 9));

      assertThat(List.of(rest(connection), rest(other)))
          .allSatisfy(lines -> assertThat(lines).singleElement().asString().contains("\"revision\":9"));
      stopped.join();
    }
  }

  @Test
  void aSlowClientGetsAllValuesButHoldsOnlyAFew() {
    try (TestServer server = new TestServer("flotilla.http.max-request-bytes-in-flight = 8 MiB");
        RawConnection slow = server.connect()) {
      server.store.answerWith(LARGE);
      slow.send(request(GET.repeat(32))).receive();
      server.awaitAssert(() -> assertThat(server.store.requests()).hasSizeGreaterThanOrEqualTo(32));
      assertThat(bytesInFlight(server)).isBetween((double) MIB, 4.1 * MIB);
      assertThat(server.get("/v1/kv/a").statusCode()).isEqualTo(200);

      List<JsonNode> lines = rest(slow);
      assertThat(lines).map(line -> line.get("index").asInt())
          .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 32).boxed().toList());
      assertThat(lines).allMatch(line -> line.path("value").asString().length() == Math.ceilDiv(MIB, 3) * 4);
      awaitNoBytesInFlight(server);
    }
  }

  @Test
  void withoutMemoryAReadIsRefusedButAWriteIsAnswered() {
    try (TestServer server = new TestServer("flotilla.http.max-request-bytes-in-flight = 4 MiB");
        RawConnection stalled = server.connect()) {
      String head = "POST /v1/pipeline HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/jsonl\r\n";
      stalled.send(head + "Expect: 100-continue\r\nContent-Length: " + 4 * MIB + "\r\n\r\n").receive();
      stalled.send(" ".repeat(4 * MIB - 1));
      server.awaitAssert(() -> assertThat(bytesInFlight(server)).isEqualTo(4 * MIB));
      server.store.answerKeyWhenDone("a", CompletableFuture.completedFuture(LARGE));

      String lines = (GET + "{'op':'delete','key':'b'}").replace('\'', '"');
      assertThat(server.send("POST", "/v1/pipeline", lines, "Content-Type", "application/jsonl").body().lines())
          .satisfiesExactly(read -> assertThat(read).contains("\"status\":503", "\"retryAfter\":1"),
              write -> assertThat(write).contains("\"status\":200"));
    }
  }

  @Test
  void aClientThatLeavesLeavesNoMemoryReserved() throws InterruptedException {
    try (TestServer server = new TestServer("")) {
      server.store.answerKeyWhenDone("a", locked);
      try (RawConnection early = server.connect()) {
        early.send(request(GET.repeat(8)));
        assertThat(server.store.awaitRequest()).isTrue();
      }
      locked.complete(LARGE);
      try (RawConnection late = server.connect()) {
        late.send(request(GET.repeat(256))).receive();
      }
      awaitNoBytesInFlight(server);
    }
  }

  private static String request(String lines) {
    return "POST /v1/pipeline HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/jsonl\r\n"
        + "Content-Length: " + lines.length() + "\r\n\r\n" + lines.replace('\'', '"');
  }

  private static List<JsonNode> rest(RawConnection connection) {
    List<String> chunks = new ArrayList<>();
    do {
      chunks.add(connection.receiveChunk());
    } while (!chunks.getLast().isEmpty());
    return String.join("", chunks).lines().map(line -> Json.parse(line.getBytes(UTF_8))).toList();
  }

  private static void awaitNoBytesInFlight(TestServer server) {
    server.awaitAssert(() -> assertThat(bytesInFlight(server)).isZero());
  }

  private static double bytesInFlight(TestServer server) {
    String name = "flotilla_http_request_bytes_in_flight ";
    return server.get("/metrics").body().lines().filter(line -> line.startsWith(name))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length()))).findFirst().orElseThrow();
  }
}
