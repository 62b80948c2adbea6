package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogLevelRoutesTest {
  private static TestServer server;

  @BeforeAll
  static void start() {
    server = new TestServer("");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {"level":"debug"}             | 200 | {"logger":"all","level":"debug","until":"1970-01-01T00:10:00Z"}
      {"level":"WARN","for":"1d"}   | 200 | {"logger":"all","level":"warn","until":"1970-01-02T00:00:00Z"}
      {"level":"loud"}              | 400 | must be debug, info, warn or error, not 'loud'
      {"level":"trace"}             | 400 | not 'trace'
      {"for":"1m"}                  | 400 | /level: missing
      {"level":"debug","for":"25h"} | 400 | must be from 1s to 1d
      {"level":"debug","for":"0s"}  | 400 | must be from 1s to 1d
      """)
  void onlyAKnownLevelForALimitedTimeIsApplied(String body, int status, String text) {
    assertThat(server.send("DELETE", "/v1/log-levels", "").body()).contains("\"changes\":[]");

    HttpResponse<String> answer = server.send("PUT", "/v1/log-levels/all", body, "Content-Type", "application/json");

    assertThat(answer.statusCode()).isEqualTo(status);
    assertThat(answer.body()).contains(text);
    assertThat(server.get("/v1/log-levels").body()).contains(status == 200 ? text : "\"changes\":[]");
  }
}
