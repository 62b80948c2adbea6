package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.DeletionCursor;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.DeleteRange;
import io.flotilla.kv.ScanCursor;
import io.flotilla.kv.SessionStamp;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The range deletion and the reverse scan of {@code /v1/kv}. */
class RangeRoutesTest {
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
  void reset() {
    server.reset();
  }

  private static HttpResponse<String> delete(String query, String... headers) {
    return server.send("DELETE", "/v1/kv?" + query, "", headers);
  }

  @Test
  void aDeletionHasACursorUntilItsLastPage() {
    List.of("a/1", "a/2", "a/3", "b").forEach(key -> server.send("PUT", "/v1/kv/" + key, ""));
    String cursor = DeletionCursor.of(KeyRange.prefix("a/"));

    assertThat(delete("prefix=a/&limit=2").body()).isEqualTo("{\"deleted\":2,\"cursor\":\"%s\",\"revision\":5}", cursor);
    assertThat(delete("prefix=a/&limit=2&cursor=" + cursor).body()).isEqualTo("{\"deleted\":1,\"cursor\":null,\"revision\":6}");
  }

  @ParameterizedTest
  @CsvSource({"prefix=a/, a/, a0, 1000", "start=a&end=c&limit=10000&cursor=, a, c, 10000", "prefix=a/&start=a/5, a/5, a0, 1000",
      "prefix=a/&start=a&end=a/5, a/, a/5, 1000"})
  void theQueryGivesTheRange(String query, String start, String end, int limit) {
    assertThat(delete(query).statusCode()).isEqualTo(200);
    assertThat(server.store.requests()).containsExactly(new DeleteRange(new KeyRange(start, end), limit));
  }

  @Test
  void aCursorMovesTheStartAndASessionIsPassedOn() {
    UUID session = new UUID(1, 2);
    delete("prefix=a/&cursor=" + DeletionCursor.of(new KeyRange("a/m", "")),
        "Flotilla-Session", session.toString(), "Flotilla-Sequence", "7");

    assertThat(server.store.requests()).containsExactly(new DeleteRange(new KeyRange("a/m", "a0")));
    assertThat(server.store.stamps()).containsExactly(new SessionStamp(session, 7));
  }

  @Test
  void theCursorOfAnotherRangeOrOfAScanIsRefused() {
    List<String> cursors = List.of(DeletionCursor.of(KeyRange.prefix("a")), DeletionCursor.of(KeyRange.prefix("a0")),
        DeletionCursor.of(KeyRange.prefix("a/" + "x".repeat(4095))), ScanCursor.of("a/1".getBytes(StandardCharsets.UTF_8)));
    for (String cursor : cursors) {
      HttpResponse<String> response = delete("prefix=a/&cursor=" + cursor);
      assertThat(response.statusCode()).isEqualTo(400);
      assertThat(response.body()).contains("an earlier page of the same deletion");
    }
    assertThat(server.store.requests()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"all, true", "none, false"})
  void aReverseScanHasTheParametersOfAScan(String values, boolean withValues) {
    assertThat(server.get("/v1/kv?reverse=true&prefix=a&limit=7&cursor=c&values=" + values).statusCode()).isEqualTo(200);

    KvRequest.ReverseScan sent = (KvRequest.ReverseScan) server.store.requests().getFirst();
    assertThat(sent.withValues()).isEqualTo(withValues);
    assertThat(sent.scan().prefix()).containsExactly('a');
    assertThat(sent.scan().limit()).isEqualTo(7);
    assertThat(sent.scan().cursor()).contains("c");
  }
}
