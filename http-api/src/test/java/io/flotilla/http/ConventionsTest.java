package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.GroupReplies;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What users of other HTTP services expect. */
class ConventionsTest {
  private static TestServer server;

  @BeforeAll
  static void start() {
    server = new TestServer("");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @BeforeEach
  void writeRevisionOne() {
    server.reset();
    server.send("PUT", "/v1/kv/a", "old");
  }

  @ParameterizedTest
  @CsvSource({"PUT, /v1/kv/config/app/port, config/app/port", "PUT, /v1/kv/a%2Fb/c, a/b/c", "GET, /v1/kv//a//, /a//", "PUT, /v1/kv/a/append, a/append",
      "POST, /v1/kv/a/b/append, a/b", "POST, /v1/kv/append/append, append", "GET, /v1/locks/jobs/backup, jobs/backup"})
  void theRestOfThePathIsTheKey(String method, String path, String key) {
    server.send(method, path, "");

    assertThat(server.store.requests()).hasSize(2);
    assertThat(new String(server.store.requests().getLast().firstKey(), StandardCharsets.UTF_8)).isEqualTo(key);
  }

  /** The checksum is that of {@code /v1/kv/a//é +}. */
  @ParameterizedTest
  @CsvSource({"/v1/kv/a%2F%2F%C3%A9%20%2B, 200", "/v1/kv/a//%c3%a9%20+?lease=keep, 200", "/v1/kv/a/%C3%A9%20+, 400",
      "/v1/kv/%FF, 400", "/v1/elsewhere, 400"})
  void aPathMustMatchItsChecksum(String path, int status) {
    assertThat(server.send("PUT", path, "", "Flotilla-Path-Checksum", "1402572906").statusCode()).isEqualTo(status);
    assertThat(server.store.requests()).hasSize(status == 200 ? 2 : 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/kv/a", "/v1/kv/absent", "/v1/kv", "/v1/cluster", "/readyz"})
  void noProxyMayKeepARead(String path) {
    assertThat(server.get(path).headers().allValues("Cache-Control")).containsExactly("no-store");
  }

  @Test
  void aRetryWithSeveralTagsGetsItsFirstResponseAlthoughNoneMatchesAnyMore() {
    KvRequest.Condition first = new KvRequest.Condition.RevisionIs(8);
    server.store.answerStampedWith(write ->
        ((KvRequest.Put) write).condition().equals(first) ? new KvReply.Written(2, 10, 3) : GroupReplies.STAMP_REUSED);
    String session = "123e4567-e89b-12d3-a456-426614174000";

    assertThat(server.send("PUT", "/v1/kv/a", "new", "If-Match", "\"9\", \"8\"", "Flotilla-Session", session, "Flotilla-Sequence", "0")
        .body()).contains("\"revision\":10");
    assertThat(server.send("PUT", "/v1/kv/a", "new", "If-Match", "\"9\", \"7\"", "Flotilla-Session", session, "Flotilla-Sequence", "0")
        .statusCode()).isEqualTo(409);
  }

  @ParameterizedTest(name = "{0} {1} with {2}: {3} gives {4}")
  @CsvSource(delimiter = '|', value = {
      "PUT    | a      | If-Match      | *              | 200",
      "PUT    | absent | If-Match      | *              | 412",
      "DELETE | a      | If-Match      | *              | 200",
      "DELETE | absent | If-Match      | *              | 412",
      "PUT    | a      | If-Match      | \"9\", \"1\"   | 200",
      "PUT    | a      | If-Match      | \"9\", \"8\"   | 412",
      "PUT    | a      | If-Match      | W/\"1\"        | 412",
      "PUT    | a      | If-Match      | \"seven\"      | 412",
      "PUT    | a      | If-None-Match | \"1\"          | 412",
      "PUT    | a      | If-None-Match | \"9\", W/\"1\" | 412",
      "PUT    | a      | If-None-Match | \"9\"          | 200",
      "GET    | a      | If-None-Match | \"1\"          | 304",
      "HEAD   | a      | If-None-Match | *              | 304",
      "GET    | a      | If-None-Match | \"9\"          | 200",
      "GET    | a      | If-None-Match | 1              | 200",
      "GET    | a      | If-Match      | \"9\"          | 412",
      "GET    | absent | If-None-Match | *              | 404"})
  void conditionsFollowRfc9110(String method, String key, String header, String value, int status) {
    HttpResponse<String> response = server.send(method, "/v1/kv/" + key, method.equals("PUT") ? "new" : "", header, value);

    assertThat(response.statusCode()).isEqualTo(status);
    boolean hasChanged = status == 200 && !method.equals("GET");
    assertThat(server.get("/v1/kv/a").body().equals("old")).isEqualTo(!hasChanged);
    assertThat(server.get("/v1/kv/absent").statusCode()).isEqualTo(404);
  }

  @ParameterizedTest(name = "one chunk of {0} bytes gives {1}")
  @CsvSource({"2000000, 200", "5000000, 413"})
  void aBatchInOneLargeChunkIsAnsweredLikeOneWithALength(int bytes, int status) {
    String batch = "{\"then\":[{\"op\":\"delete\",\"key\":\"a\"}]}";
    try (RawConnection connection = server.connect()) {
      connection.send("POST /v1/batch HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n%x\r\n%s"
          .formatted(bytes, status == 200 ? batch + " ".repeat(bytes - batch.length()) + "\r\n0\r\n\r\n" : batch));

      assertThat(connection.receive().status()).isEqualTo(status);
    }
  }

  @Test
  void anEventSourceIsToldToTryAgainWhereOtherClientsGetA503() {
    server.store.answerWith(new KvReply.Unavailable(KvReply.Reason.NO_LEADER));

    HttpResponse<String> stream = server.send("GET", "/v1/watch?key=a", "", "Accept", "text/event-stream");

    assertThat(stream.statusCode()).isEqualTo(200);
    assertThat(stream.headers().firstValue("Content-Type")).contains("text/event-stream");
    assertThat(stream.body()).contains("no known leader").endsWith("\nretry: 1000\n\n");
    assertThat(server.get("/v1/watch?key=a").statusCode()).isEqualTo(503);
    assertThat(server.send("GET", "/v1/watch?key=a&wait=1s", "", "Accept", "text/event-stream").statusCode()).isEqualTo(503);
  }

  @Test
  void aChallengeHasARealmAndNamesAnInvalidToken() {
    try (TestServer closed = new TestServer("flotilla.access = on")) {
      closed.send("PUT", "/v1/access/eva", "{}", "Authorization", "Bearer " + TestServer.LOCAL_TOKEN, "Content-Type", "application/json");

      assertThat(closed.get("/v1/kv/a").headers().firstValue("WWW-Authenticate")).contains("Bearer realm=\"flotilla\"");
      assertThat(closed.send("GET", "/v1/kv/a", "", "Authorization", "Bearer wrong").headers().firstValue("WWW-Authenticate"))
          .contains("Bearer realm=\"flotilla\", error=\"invalid_token\"");
    }
  }
}
