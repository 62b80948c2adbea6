package io.flotilla.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.quota.QuotaLimits;
import io.flotilla.cluster.quota.QuotaReport;
import io.flotilla.cluster.quota.QuotaUse;
import io.flotilla.raft.machine.meter.Amount;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

class QuotaRoutesTest {
  private static final String FULL = "the quota of 'q/' has no room for this write: it uses 2 of 2 keys";

  private static TestServer server;

  @BeforeAll
  static void start() {
    server = new TestServer("");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static HttpResponse<String> send(String method, String path, String body, String... headers) {
    return server.send(method, path, body.replace('\'', '"'),
        Stream.concat(Stream.of("Content-Type", "application/json"), Stream.of(headers)).toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      a/           | {}             | 400 | must have bytes, keys or both
      a/           | {'bytes':-1}   | 400 | /bytes
      a/           | {'bytes':'1G'} | 400 | /bytes
      a/           | {'size':1}     | 400 | size
      s3://logs/x  | {'keys':1}     | 400 | one whole bucket
      s3://missing | {'keys':1}     | 404 | the bucket 'missing' does not exist
      s3://silent  | {'keys':1}     | 503 | does not answer
      """)
  void aWrongQuotaIsNotStored(String prefix, String body, int status, String text) {
    HttpResponse<String> answer = send("PUT", "/v1/quotas/" + URLEncoder.encode(prefix, UTF_8), body);

    assertThat(answer.statusCode()).isEqualTo(status);
    assertThat(answer.body()).contains(text);
    assertThat(server.get("/v1/quotas").body()).doesNotContain(prefix);
  }

  @Test
  void aLimitThatIsNotNamedStays() {
    send("PUT", "/v1/quotas/c%2F", "{'bytes':7,'keys':1}");

    assertThat(send("PUT", "/v1/quotas/c%2F", "{'keys':2}").body()).contains("{\"bytes\":7,\"keys\":2}");
    assertThat(send("PUT", "/v1/quotas/c%2F", "{'bytes':null}").body()).contains("{\"bytes\":null,\"keys\":2}");
    assertThat(send("PUT", "/v1/quotas/c%2F", "{'keys':null}").body()).contains("\"status\":409", "no limit");
    assertThat(server.send("DELETE", "/v1/quotas/c%2F", "").statusCode()).isEqualTo(200);
  }

  @Test
  void aLateChangeDoesNotUndoANewerOne() throws IOException {
    String seen = new ObjectMapper().readTree(server.get("/v1/quotas").body()).path("number").asString();
    assertThat(send("PUT", "/v1/quotas/b%2F", "{'bytes':7}", "Flotilla-As-Of", seen).statusCode()).isEqualTo(200);
    assertThat(server.get("/v1/quotas").body()).contains("\"prefix\":\"b/\",\"limit\":{\"bytes\":7,\"keys\":null}");
    assertThat(server.send("DELETE", "/v1/quotas/b%2F", "").statusCode()).isEqualTo(200);

    assertThat(send("PUT", "/v1/quotas/b%2F", "{'bytes':7}", "Flotilla-As-Of", seen).statusCode()).isEqualTo(409);
    assertThat(server.send("DELETE", "/v1/quotas/b%2F", "").statusCode()).isEqualTo(404);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      PUT    | /v1/kv/q/a            | x                                                                            | true
      POST   | /v1/kv/q%2Fn/add?by=1 | ``                                                                           | true
      POST   | /v1/batch             | {'then':[{'op':'delete','key':'q/a'},{'op':'put','key':'q/b','value':''}]}   | true
      POST   | /v1/batch             | {'then':[{'op':'delete','key':'q/a'},{'op':'put','key':'other','value':''}]} | false
      PUT    | /v1/kv/q              | x                                                                            | false
      DELETE | /v1/kv/q/a            | ``                                                                           | false
      """)
  void aFullQuotaRefusesOnlyGrowthUnderItsPrefix(String method, String path, String body, boolean isRefused) {
    server.cluster.quotas.onReport(new QuotaReport(1,
        List.of(new QuotaUse("q/", new QuotaLimits(Optional.empty(), Optional.of(2L)), new Amount(10, 2), true))));

    HttpResponse<String> answer = send(method, path, body);

    assertThat(answer.statusCode() == 403 && answer.body().contains(FULL)).as(answer.body()).isEqualTo(isRefused);
    assertThat(answer.statusCode() < 300).as(answer.body()).isEqualTo(!isRefused);
  }

  /** Keys have 38 bytes. The value of a has 6, and that of n has 2. A step is an operation, a key and the length of its value. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      16 | 16 | put a 6                      | 200
      16 | 99 | put a 3, put n 2             | 200
      16 | 16 | put a 9                      | 403
      16 | 16 | put a 9, put a 6             | 200
      16 | 16 | append a 3                   | 403
      16 | 16 | delete a, put b 6            | 200
      16 | 16 | put a 3, put n 5             | 200
      16 | 16 | delete a, put b 7            | 403
      16 | 16 | delete a, put a 6, put b 0   | 403
      16 | 16 | delete a, delete a, put n 60 | 403
      16 | 16 | delete absent, put b 0       | 403
      16 | 32 | delete a, put b 0            | 403
      0  | 16 | put a 6                      | 403
      """)
  void aFullQuotaTakesABatchThatAddsNothing(long limit, long used, String steps, int status) {
    String prefix = UUID.randomUUID() + "/";
    assertThat(send("PUT", "/v1/kv/" + prefix + "a", "123456").statusCode()).isLessThan(300);
    assertThat(send("PUT", "/v1/kv/" + prefix + "n", "10").statusCode()).isLessThan(300);
    server.cluster.quotas.onReport(new QuotaReport(1,
        List.of(new QuotaUse(prefix, new QuotaLimits(Optional.of(limit), Optional.empty()), new Amount(used, 2), true))));
    String operations = Stream.of(steps.split(", ", -1)).map(step -> operationOf(prefix, step.split(" ", -1))).collect(joining(","));

    HttpResponse<String> answer = send("POST", "/v1/batch", "{'then':[" + operations + "]}");

    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
  }

  private static String operationOf(String prefix, String[] step) {
    String value = step.length == 2 ? "" : ",'value':'" + Base64.getEncoder().encodeToString(new byte[Integer.parseInt(step[2])]) + "'";
    return "{'op':'%s','key':'%s'%s}".formatted(step[0], prefix + step[1], value);
  }
}
