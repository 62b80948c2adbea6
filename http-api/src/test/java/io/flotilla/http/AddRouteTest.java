package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest.Add;
import io.flotilla.kv.SessionStamp;
import java.net.http.HttpResponse;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code POST /v1/kv/{key}/add}, and the same operation in batches. */
class AddRouteTest {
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

  @Test
  void anAddHasItsBoundsAndItsSessionAndAnswersWithTheSum() {
    UUID session = new UUID(1, 2);
    HttpResponse<String> response = server.send("POST", "/v1/kv/shop/stock/add?by=-3&min=-5&max=+7", "",
        "Flotilla-Session", session.toString(), "Flotilla-Sequence", "4");

    assertThat(server.store.requests()).containsExactly(new Add(Key.of("shop/stock"), -3, -5, 7));
    assertThat(server.store.stamps()).containsExactly(new SessionStamp(session, 4));
    assertThat(response.body()).isEqualTo("{\"value\":-3,\"version\":1,\"revision\":1}");
    assertThat(response.headers().firstValue("ETag")).contains("\"1\"");
  }

  @Test
  void aKeyMayStillEndWithAdd() {
    server.send("PUT", "/v1/kv/to/add", "4");
    server.send("POST", "/v1/kv/to/add/append", "0");
    server.send("POST", "/v1/kv/to/add/add?by=2", "");

    assertThat(server.get("/v1/kv/to/add").body()).isEqualTo("42");
    assertThat(server.send("DELETE", "/v1/kv/to/add", "").body()).contains("\"deleted\":true");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      5    | by=-6&min=0              | 412 | the sum of 5 and -6 must be at least 0
      5    | by=6&min=0&max=10        | 412 | the sum of 5 and 6 must be at most 10
      5    | by=6&max=10              | 412 | "value":5,"revision":1
      five | by=1                     | 409 | key 'a': the value must be a whole decimal number
      5    | by=9223372036854775807   | 409 | must fit into 64 bits
      5    | min=0                    | 400 | query parameter by: missing
      5    | by=                      | 400 | query parameter by: must be a whole number
      5    | by=1.5                   | 400 | not '1.5'
      5    | by=%D9%A5                | 400 | query parameter by: must be a whole number
      5    | by=9223372036854775808   | 400 | not '9223372036854775808'
      5    | by=1&max=1e3             | 400 | query parameter max: must be a whole number
      5    | by=1&min=2&max=1         | 400 | query parameter min: must be at most max, which is 1, not 2
      5    | by=1&version=1           | 400 | unknown parameter 'version'
      """)
  void aRefusedAddChangesNothing(String value, String query, int status, String text) {
    server.send("PUT", "/v1/kv/a", value);
    HttpResponse<String> response = server.send("POST", "/v1/kv/a/add?" + query, "");

    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body()).contains(text, "not-applied");
    assertThat(server.get("/v1/kv/a").body()).isEqualTo(value);
  }

  @Test
  void aConditionInAHeaderIsRefusedAndNotIgnored() {
    HttpResponse<String> response = server.send("POST", "/v1/kv/a/add?by=1", "", "If-Match", "\"7\"");

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("header If-Match: not allowed for an add");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      'min':0                   | /ops/0/by: missing
      'by':1.5                  | /ops/0/by: must be a whole number
      'by':1e3                  | /ops/0/by: must be a whole number
      'by':'1'                  | not a string
      'by':-9223372036854775809 | not -9223372036854775809
      'by':1,'max':null         | /ops/0/max: must be a whole number
      'by':1,'min':2,'max':1    | /ops/0/min: must be at most max
      'by':1,'version':1        | /ops/0/version: unknown field
      """)
  void aBadAddInABatchIsReportedWithItsPlace(String fields, String text) {
    HttpResponse<String> response = batch("{'ops':[{'op':'add','key':'a'," + fields + "}]}");

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains(text);
    assertThat(server.store.requests()).isEmpty();
  }

  @Test
  void inABatchAnAddHasANumberAndAGetHasBytes() {
    HttpResponse<String> response = batch("""
        {'if':[{'key':'a','version':9}],'then':[{'op':'get','key':'a'},{'op':'add','key':'a','by':1}],
         'else':[{'op':'add','key':'a','by':12},{'op':'get','key':'a'}]}""");

    assertThat(response.body()).contains("[{\"value\":12,\"version\":1,\"revision\":1},{\"value\":\"MTI=\",");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      3 | {'op':'delete','key':'c'}                | key 'b': the sum of 3 and -5 | "value":3,"revision":9,"failedOp":1
      3 | {'op':'add','key':'c','by':1,'max':3}    | an add would pass            | "value":3,"revision":9,"failedOp":1
      8 | {'op':'delete','key':'c','version':1}    | the key has version 8        | "version":8,"revision":9,"failedOp":1
      3 | {'op':'delete','key':'c','version':1}    | does not hold, or an add     | "not-applied","revision":9,"failedOp":1
      """)
  void aRefusedBatchHasAValueOnlyIfAnAddHasFailed(long found, String otherwise, String detail, String members) {
    server.store.answerWith(new KvReply.ConditionFailed(found, 9, 1));
    HttpResponse<String> response = batch("""
        {'then':[{'op':'add','key':'a','by':5},{'op':'add','key':'b','by':-5,'min':0}],
         'else':[{'op':'get','key':'a'},%s]}""".formatted(otherwise));

    assertThat(response.statusCode()).isEqualTo(412);
    assertThat(response.body()).contains(detail, members);
  }

  private static HttpResponse<String> batch(String json) {
    return server.send("POST", "/v1/batch", json.replace('\'', '"'), "Content-Type", "application/json");
  }
}
