package io.flotilla.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.KvReply;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.RequestMonitor;
import io.flotilla.traffic.ServedRequest;
import io.flotilla.traffic.ServedRequest.Kind;
import io.flotilla.traffic.Usage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the REST API reports of its requests. */
@Timeout(120)
class RequestReportTest {
  @AutoClose
  private static final TestServer SERVER = new TestServer("");

  private final BlockingQueue<ServedRequest> served = new LinkedBlockingQueue<>();

  @BeforeEach
  void listen() {
    SERVER.reset();
    SERVER.requests = served::add;
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      PUT    | /v1/kv/a/%C3%A4+b                    | TIMED   | /v1/kv/{key}                     | a/ä+b
      GET    | /v1/kv/%FF                           | TIMED   | /v1/kv/{key}                     | ''
      GET    | /v1/kv?cursor=secret&prefix=a+b%2F   | TIMED   | /v1/kv                           | a b/
      GET    | /v1/kv?prefix=&start=m               | TIMED   | /v1/kv                           | m
      GET    | /v1/registers/a/b                    | TIMED   | /v1/registers/{name}             | a/b
      GET    | /v1/tables/t/rows/r?equals=secret    | TIMED   | /v1/tables/{table}/rows/{row}    | t/r
      GET    | /v1/files/buckets/b/object?key=o     | TIMED   | /v1/files/buckets/{bucket}/object | b/o
      GET    | /v1/leases/secret                    | TIMED   | /v1/leases/{lease}               | ''
      DELETE | /v1/cache/holds/secret?prefix=p      | TIMED   | /v1/cache/holds/{hold}           | p
      GET    | /v1/cache/holds/secret?prefix=p      | WAITING | /v1/cache/holds/{hold}           | p
      POST   | /v1/locks/l                          | TIMED   | /v1/locks/{name}                 | l
      POST   | /v1/locks/l?wait=1s                  | WAITING | /v1/locks/{name}                 | l
      GET    | /v1/watch?lock=l&wait=secret         | WAITING | /v1/watch                        | l
      DELETE | /v1/access/secret/tokens/secret      | WAITING | /v1/access/{name}/tokens/{token} | ''
      POST   | /v1/tables/t/sweep                   | WAITING | /v1/tables/{table}/sweep         | t/
      POST   | /v1/reclaim                          | WAITING | /v1/reclaim                      | ''
      """)
  void aRequestIsReportedOnceWithItsKey(String method, String target, Kind kind, String template, String key) {
    var response = SERVER.send(method, target, "");

    assertThat(served).map(RequestReportTest::summaryOf)
        .containsExactly("%s %s %s [%s] %d".formatted(kind, method, template, key, response.statusCode()));
    assertThat(served.element().responseBytes()).isEqualTo(response.body().getBytes(UTF_8).length);
    assertThat(served.toString()).contains("127.0.0.1:").doesNotContain("secret");
  }

  @Test
  void aRequestWithoutARouteShowsNoneOfItsText() {
    SERVER.get("/secret");
    try (RawConnection raw = SERVER.connect()) {
      raw.send("secret\r\n\r\n").receive();
    }
    assertThat(served).map(RequestReportTest::summaryOf).containsExactly("TIMED unknown [] 404", "TIMED unknown [] 400");
  }

  @Test
  void aBatchHasItsFirstKey() {
    SERVER.send("POST", "/v1/batch", """
        {"ops":[{"op":"delete","key":"a"},{"op":"delete","key":"b"}]}""", "Content-Type", "application/json");
    assertThat(served).map(RequestReportTest::summaryOf).containsExactly("TIMED POST /v1/batch [a] 200");
  }

  @Test
  void eachKeyOfABatchCountsForItsOwnPrefix() {
    RequestMonitor monitor = new RequestMonitor(Duration.ZERO, () -> 0);
    SERVER.requests = monitor;
    SERVER.send("POST", "/v1/batch", """
        {"if":[{"key":"open","absent":true}], "then":[{"op":"add","key":"stock/lamp","by":1},{"op":"put","key":"sale/1","value":""}],
         "else":[{"op":"get","key":"sale/2"}]}""", "Content-Type", "application/json");

    assertThat(monitor.lastMinute().rows()).filteredOn(row -> row.dimension() == Usage.Dimension.PREFIX).map(Usage::name)
        .containsExactlyInAnyOrder("open", "stock/", "stock/lamp", "sale/", "sale/1", "sale/2");
  }

  @Test
  void onlyTheLinesOfAPipelineCount() {
    List<String> lines = List.of("{\"op\":\"delete\",\"key\":\"a\"}", "{\"op\":\"get\",\"key\":\"b\"}", "{}");
    SERVER.send("POST", "/v1/pipeline", String.join("\n", lines), "Content-Type", "application/jsonl");

    SERVER.awaitAssert(() -> assertThat(served).map(RequestReportTest::summaryOf)
        .containsExactly("TIMED pipeline delete [a] 200", "TIMED pipeline get [b] 404", "TIMED pipeline refused [] 400"));
    assertThat(served).map(request -> (int) request.requestBytes()).isEqualTo(lines.stream().map(String::length).toList());
  }

  @Test
  void aRequestIsReportedAfterItsClientHasLeft() throws InterruptedException {
    CompletableFuture<KvReply> reply = new CompletableFuture<>();
    SERVER.store.answerWhenDone(reply);
    try (RawConnection raw = SERVER.connect()) {
      raw.send("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 3\r\n\r\nabc");
      assertThat(SERVER.store.awaitRequest()).isTrue();
    }
    reply.complete(new KvReply.Written(1, 1, 3));

    assertThat(served.take()).returns("a", ServedRequest::key).returns(11L, ServedRequest::requestBytes);
  }

  @Test
  void theBytesOfAStreamCountOnceAsTheyFlow() {
    Pieces endless = new Pieces() {
      @Override
      public CompletionStage<Optional<byte[]>> next() {
        return CompletableFuture.completedFuture(Optional.of(new byte[7]));
      }

      @Override
      public void close() {}
    };
    Response sent = new RequestReport(served::add, ClientAddress.UNKNOWN)
        .onAnswered(1, Response.of(new Content.Streamed("", endless, false)), true);
    var _ = ((Content.Streamed) sent.content()).pieces().next();
    sent.content().close();

    assertThat(served).map(request -> request.kind() + " " + request.responseBytes()).containsExactly("TIMED 0", "STREAMED 7");
  }

  private static String summaryOf(ServedRequest request) {
    return "%s %s [%s] %s".formatted(request.kind(), request.operation(), request.key(), request.status());
  }
}
