package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** An invalid request must get an error message with the wrong value and the rule, and must not be applied. */
class BadInputTest {
  private static final String UUID = "123e4567-e89b-12d3-a456-426614174000";

  private static TestServer server;

  @BeforeAll
  static void start() {
    server = new TestServer("");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @AfterEach
  void nothingWasApplied() {
    assertThat(server.store.requests()).isEmpty();
    assertThat(server.cluster.changes()).isEmpty();
    assertThat(server.jobs.submissions()).isEmpty();
    assertThat(server.jobs.cancelled()).isEmpty();
  }

  private static Arguments row(String requestLine, String headers, String body, int status, String... details) {
    return Arguments.of(requestLine, headers, body, status, details);
  }

  static Stream<Arguments> badRequests() {
    return Stream.of(
        // Keys.
        row("PUT /v1/kv/", "", "x", 400, "key: 0 bytes", "1 to 4096"),
        row("POST /v1/kv//append", "", "x", 400, "key: 0 bytes", "1 to 4096"),
        row("PUT /v1/kv/" + "k".repeat(4097), "", "x", 400, "key: 4097 bytes", "1 to 4096"),
        row("PUT /v1/kv/%FF", "", "x", 400, "key", "not UTF-8"),
        row("PUT /v1/kv/%C3", "", "x", 400, "key", "not UTF-8"),
        row("PUT /v1/kv/%ED%A0%80", "", "x", 400, "key", "not UTF-8"),
        row("PUT /v1/kv/%C0%AF", "", "x", 400, "key", "not UTF-8"),
        row("PUT /v1/kv/%zz", "", "x", 400, "%zz", "two hexadecimal digits"),
        row("PUT /v1/kv/a%4", "", "x", 400, "%4", "two hexadecimal digits"),
        row("PUT /v1/kv/ä", "", "x", 400, "request-target", "percent-encoded"),
        row("PUT /v1/keys/a", "", "x", 404, "/v1/kv/KEY"),
        row("POST /v1/kv/a/b", "", "x", 405, "GET, HEAD, PUT, DELETE"),
        // Parameters.
        row("PUT /v1/kv/a?versoin=1", "", "x", 400, "'versoin'", "must be one of version"),
        row("PUT /v1/kv/a?version=1&version=1", "", "x", 400, "'version'", "more than once"),
        row("PUT /v1/kv/a?version=", "", "x", 400, "version: must be a whole number from 0 to 9223372036854775807, not ''"),
        row("PUT /v1/kv/a?version", "", "x", 400, "version: must be a whole number from 0 to 9223372036854775807, not ''"),
        row("PUT /v1/kv/a?version=-1", "", "x", 400, "'-1'", "from 0 to 9223372036854775807"),
        row("PUT /v1/kv/a?version=1.5", "", "x", 400, "'1.5'", "whole number"),
        row("PUT /v1/kv/a?version=9223372036854775808", "", "x", 400, "'9223372036854775808'", "9223372036854775807"),
        row("PUT /v1/kv/a?version=99999999999999999999999", "", "x", 400, "'99999999999999999999999'", "9223372036854775807"),
        row("PUT /v1/kv/a?version=abc", "", "x", 400, "'abc'", "whole number"),
        row("GET /v1/kv/a?version=1", "", "", 400, "'version'", "must be one of consistency"),
        row("GET /v1/kv/a?consistency=strong", "", "", 400, "'strong'", "linearizable, lease, stale"),
        row("GET /v1/kv?limit=0", "", "", 400, "limit: must be a whole number from 1 to 10000, not '0'"),
        row("GET /v1/kv?limit=10001", "", "", 400, "limit: must be a whole number from 1 to 10000, not '10001'"),
        row("GET /v1/kv?limit=many", "", "", 400, "limit: must be a whole number from 1 to 10000, not 'many'"),
        row("GET /v1/kv?prefx=a", "", "", 400, "'prefx'", "prefix, start, end, limit, cursor, consistency"),
        row("GET /v1/kv?prefix=%FF", "", "", 400, "prefix", "not UTF-8"),
        row("GET /v1/kv?start=" + "k".repeat(4097), "", "", 400, "start: 4097 bytes", "at most 4096"),
        row("GET /livez?verbose=1", "", "", 400, "'verbose'", "must be one of timeout"),
        row("GET /metrics?verbose=1", "", "", 400, "'verbose'", "has no parameters"),
        // Conditions.
        row("PUT /v1/kv/a", "If-Match: 7", "x", 400, "If-Match: must be", "not 7", "double quotes"),
        row("PUT /v1/kv/a", "If-Match: \"7\" \"8\"", "x", 400, "If-Match: must be", "double quotes"),
        row("PUT /v1/kv/a", "If-Match: \"7\", *", "x", 400, "If-Match: must be", "double quotes"),
        row("PUT /v1/kv/a", "If-None-Match: 7", "x", 400, "If-None-Match: must be", "not 7"),
        row("PUT /v1/kv/a", "Content-Range: bytes 0-0/9", "x", 400, "Content-Range", "a part of a value"),
        row("POST /v1/batch", "Content-Type: application/json\r\nContent-Encoding: gzip", "x", 415, "Content-Encoding", "gzip"),
        row("PUT /v1/kv/a?version=1", "If-Match: \"7\"", "x", 400, "2 are given", "at most one"),
        row("DELETE /v1/kv/a", "If-Match: \"7\"\r\nIf-None-Match: *", "", 400, "2 are given", "at most one"),
        // Sessions.
        row("PUT /v1/kv/a", "Flotilla-Session: " + UUID, "x", 400, "Flotilla-Sequence", "must be sent together"),
        row("PUT /v1/kv/a", "Flotilla-Sequence: 1", "x", 400, "Flotilla-Session", "must be sent together"),
        row("PUT /v1/kv/a", "Flotilla-Session: me\r\nFlotilla-Sequence: 1", "x", 400, "'me'", "UUID"),
        row("PUT /v1/kv/a", "Flotilla-Session: 1-1-1-1-1\r\nFlotilla-Sequence: 1", "x", 400, "'1-1-1-1-1'", "UUID"),
        row("PUT /v1/kv/a", "Flotilla-Session: " + UUID + "\r\nFlotilla-Sequence: -1", "x", 400, "'-1'", "from 0 to"),
        // Methods and media types.
        row("POST /v1/kv/a", "", "x", 405, "POST", "GET, HEAD, PUT, DELETE"),
        row("PATCH /v1/kv/a", "", "x", 405, "PATCH", "GET, HEAD, PUT, DELETE"),
        row("DELETE /v1/kv", "", "", 400, "query", "a prefix, or both start and end"),
        row("DELETE /v1/kv?prefix=", "", "", 400, "parameter prefix", "must not be empty"),
        row("DELETE /v1/kv?prefix=a&end=", "", "", 400, "parameter end", "must not be empty"),
        row("DELETE /v1/kv?start=a", "", "", 400, "query", "both start and end"),
        row("DELETE /v1/kv?start=&end=z", "", "", 400, "parameter start", "must not be empty"),
        row("DELETE /v1/kv?start=b&end=a", "", "", 400, "the range is empty", "start must be before end"),
        row("DELETE /v1/kv?prefix=a&start=b", "", "", 400, "the range is empty", "fit the prefix"),
        row("DELETE /v1/kv?prefix=a&limit=0", "", "", 400, "parameter limit", "1 to 10000"),
        row("DELETE /v1/kv?prefix=a&limit=10001", "", "", 400, "parameter limit", "1 to 10000"),
        row("DELETE /v1/kv?prefix=a&cursor=x", "", "", 400, "parameter cursor", "same deletion"),
        row("DELETE /v1/kv?prefix=%FF", "", "", 400, "parameter prefix", "UTF-8"),
        row("DELETE /v1/kv?prefix=" + "k".repeat(4097), "", "", 400, "parameter prefix: 4097 bytes", "4096"),
        row("DELETE /v1/kv?prefix=a&reverse=true", "", "", 400, "unknown parameter 'reverse'", "prefix, start, end"),
        row("DELETE /v1/kv?prefix=a", "If-Match: *", "", 400, "If-Match", "not allowed for a range"),
        row("GET /v1/kv?reverse=yes", "", "", 400, "parameter reverse", "true or false"),
        row("GET /v1/kv?reverse=true&delimiter=/", "", "", 400, "parameter reverse", "delimiter"),
        row("GET /v1/kv?reverse=true&checkable=true", "", "", 400, "parameter reverse", "checkable"),
        row("PUT /v1/kv", "", "x", 405, "PUT", "GET, HEAD"),
        row("GET /v1/batch", "", "", 405, "GET", "POST"),
        row("DELETE /livez", "", "", 405, "DELETE", "GET, HEAD"),
        row("BREW /v1/kv/a", "", "", 405, "BREW", "GET, HEAD, PUT, POST, DELETE"),
        row("POST /v1/batch", "", "{}", 415, "application/octet-stream", "must be application/json"),
        row("POST /v1/batch", "Content-Type: text/plain", "{}", 415, "text/plain", "must be application/json"),
        row("POST /v1/groups", "Content-Type: text/plain", "{}", 415, "text/plain", "must be application/json"),
        row("PUT /v1/mapreduce/jobs", "", "{}", 405, "PUT", "GET, HEAD, POST"),
        row("POST /v1/mapreduce/jobs/j", "", "{}", 405, "POST", "GET, HEAD, DELETE"),
        row("POST /v1/mapreduce/jobs", "Content-Type: text/plain", "{}", 415, "text/plain", "must be application/json"),
        row("POST /v1/mapreduce/jobs?job=wordcount", "Content-Type: application/json", "{}", 400, "'job'", "has no parameters"),
        row("GET /v1/mapreduce/jobs?state=running", "", "", 400, "'state'", "has no parameters"),
        row("DELETE /v1/mapreduce/jobs/%FF", "", "", 400, "job", "not UTF-8"),
        row("DELETE /v1/mapreduce/jobs/", "", "", 400, "job: blank"),
        row("DELETE /v1/groups/" + "g".repeat(33), "", "", 400, "group: must be 1 to 32"),
        row("DELETE /v1/groups/%2E%2E", "", "", 400, "group: must be 1 to 32", "'..'"),
        row("GET /v1/groups/%00", "", "", 400, "group: must be 1 to 32"),
        row("GET /v1/mapreduce", "", "", 404, "path: not found"),
        row("GET /v1/mapreduce/tasks", "", "", 404, "path: not found"),
        row("GET /v2/kv/a", "", "", 404, "path: not found"),
        row("GET /console/..%2Flogback.xml", "", "", 404, "no such file"));
  }

  static Stream<Arguments> badDocuments() {
    return Stream.of(
        batch("", "empty", "one JSON object"),
        batch("{\"ops\":[", "malformed JSON", "line 1, column"),
        batch("{\"ops\":[]} x", "malformed JSON"),
        batch("{\"ops\":[]} {}", "malformed JSON", "unexpected text after"),
        batch("{\"ops\":[NaN]}", "malformed JSON", "NaN"),
        batch("{\"ops\":[0x1f]}", "malformed JSON", "'x'"),
        batch("{\"ops\":[}", "malformed JSON", "expected ']'"),
        batch("{ops:[]}", "malformed JSON", "field name"),
        batch("[]", "must be an object, not an array"),
        batch("{}", "must have exactly one of then, ops"),
        batch("{\"ops\":{}}", "/ops: must be an array, not an object"),
        batch("{\"ops\":[]}", "/ops: the batch has 0 checks and operations", "1 to 1000"),
        batch("{\"ops\":[" + "{},".repeat(1000) + "{}]}", "/ops: the batch has 1001", "1 to 1000"),
        batch("{\"ops\":[],\"ops\":[]}", "malformed JSON", "Duplicate"),
        batch("{\"ops\":[],\"more\":1}", "/more: unknown field", "must be one of if, then, else, ops"),
        batch("{\"ops\":[7]}", "/ops/0: must be an object, not a number"),
        batch("{\"ops\":[{\"key\":\"a\"}]}", "/ops/0/op: missing"),
        batch("{\"ops\":[{\"op\":\"swap\",\"key\":\"a\"}]}", "/ops/0/op: must be one of put, append, add, delete, get, not 'swap'"),
        batch("{\"ops\":[{\"op\":\"put\",\"key\":\"a\"}]}", "/ops/0/value: missing"),
        batch("{\"ops\":[{\"op\":\"put\",\"key\":1,\"value\":\"\"}]}", "/ops/0/key: must be a string, not a number"),
        batch("{\"ops\":[{\"op\":\"put\",\"key\":\"\",\"value\":\"\"}]}", "/ops/0/key: 0 bytes", "1 to 4096"),
        batch("{\"ops\":[{\"op\":\"put\",\"key\":\"\\ud800\",\"value\":\"\"}]}", "/ops/0/key", "surrogate"),
        batch("{\"ops\":[{\"op\":\"put\",\"key\":\"a\",\"value\":\"?\"}]}", "/ops/0/value", "base64"),
        batch("{\"ops\":[{\"op\":\"put\",\"key\":\"a\",\"value\":\"YQ\"}]}", "/ops/0/value", "padding"),
        batch("{\"ops\":[{\"op\":\"put\",\"key\":\"a\",\"value\":\"YR==\"}]}", "/ops/0/value", "base64"),
        batch("{\"ops\":[{\"op\":\"delete\",\"key\":\"a\",\"value\":\"\"}]}", "/ops/0/value: unknown field", "op, key, version, revision"),
        batch("{\"ops\":[{\"op\":\"delete\",\"key\":\"a\",\"version\":-1}]}", "/ops/0/version: must be", "0 to 9223372036854775807, not -1"),
        batch("{\"ops\":[{\"op\":\"delete\",\"key\":\"a\",\"version\":1.5}]}", "/ops/0/version: must be a whole number", "not 1.5"),
        batch("{\"ops\":[{\"op\":\"delete\",\"key\":\"a\",\"version\":9223372036854775808}]}", "/ops/0/version: must be", "not 9223372036854775808"),
        batch("{\"ops\":[{\"op\":\"delete\",\"key\":\"a\",\"version\":1,\"revision\":1}]}", "/ops/0/revision", "one condition"),
        batch("[".repeat(1000), "malformed JSON", "nesting depth"),
        row("POST /v1/batch", "Content-Type: application/json\r\nIf-Match: \"1\"", "{}", 400, "If-Match", "each operation"),
        json("POST /v1/groups", "{\"id\":\" \",\"replicas\":[\"n1\"]}", "/id: must be 1 to 32", "' '"),
        json("POST /v1/groups", "{\"id\":\"../g\",\"replicas\":[\"n1\"]}", "/id: must be 1 to 32", "'../g'"),
        json("POST /v1/groups", "{\"id\":\"g2\",\"replicas\":[\"n1\\u0000\"]}", "/replicas: must be 1 to 32", "'n1\\u0000'"),
        json("POST /v1/groups/g1/leader", "{\"node\":\"N1\"}", "/node: must be 1 to 32", "'N1'"),
        json("PUT /v1/groups/g1/members", "{\"voters\":[\"" + "a".repeat(65_515) + "\"]}", "/voters: must be 1 to 32"),
        json("PUT /v1/groups/g1/members", "{\"voters\":[\"n1\"],\"learners\":[\"\\ud800\"]}", "/learners", "surrogate"),
        json("PUT /v1/groups/g1/members", "{\"voters\":[\"n1\"],\"learners\":[\"N 1\"]}", "/learners: must be 1 to 32"),
        json("PUT /v1/groups/g%201/members", "{\"voters\":[\"n1\"]}", "group: must be 1 to 32", "'g 1'"),
        json("POST /v1/groups", "{\"id\":\"g2\",\"replicas\":[]}", "/replicas: empty"),
        json("POST /v1/groups", "{\"id\":\"g2\",\"replicas\":[\"n1\",\"n1\"]}", "/replicas", "named twice"),
        json("POST /v1/groups", "{\"id\":\"g2\",\"replicas\":[1]}", "/replicas: element 0 must be a string"),
        json("POST /v1/groups/g1/leader", "{\"leader\":\"n1\"}", "/leader: unknown field", "must be one of node"),
        json("PUT /v1/groups/g1/members", "{\"learners\":[]}", "/voters: missing"),
        json("PUT /v1/groups/g1/members", "{\"voters\":[\"n1\"],\"learners\":[\"n1\"]}", "/learners", "'n1'"));
  }

  static Stream<Arguments> badJobs() {
    return Stream.of(
        job("", "empty", "one JSON object"),
        job("[]", "must be an object, not an array"),
        job("{}", "/job: missing"),
        job("{\"job\":7}", "/job: must be a string, not a number"),
        job("{\"job\":\" \"}", "/job: blank", "built-in"),
        job("{\"job\":\"grep\"}", "/input: missing"),
        job("{\"job\":\"grep\",\"input\":\"/a\"}", "/input: must be an array, not a string"),
        job("{\"job\":\"grep\",\"input\":[]}", "/input: empty", "at least one glob"),
        job("{\"job\":\"grep\",\"input\":[\"/a\",7]}", "/input: element 1 must be a string"),
        job("{\"job\":\"grep\",\"input\":[\"a/*.txt\"]}", "/input: must be an absolute path, s3://BUCKET/KEY, kv:PREFIX or table:TABLE/COLUMN, not 'a/*.txt'"),
        job("{\"job\":\"grep\",\"input\":[\"/a\\u0000b\"]}", "/input: not a valid path"),
        job("{\"job\":\"grep\",\"input\":[\"/a\"]}", "/output: missing"),
        job("{\"job\":\"grep\",\"input\":[\"/a\"],\"output\":\"out\"}", "/output: must be an absolute path, s3://BUCKET/KEY, kv:PREFIX or table:TABLE/COLUMN, not 'out'"),
        job(withOutput("\"reducers\":10001"), "/reducers: must be a whole number from 0 to 10000, not 10001"),
        job(withOutput("\"mapper\":\"cat\""), "/mapper: only for the job 'stream'"),
        job(withOutput("\"files\":[\"/a\"]"), "/files: a built-in job"),
        job(withOutput("\"taskTimeoutSeconds\":0"), "/taskTimeoutSeconds", "from 1 to 86400"),
        job(withOutput("\"params\":{\"\\u0000mapper\":\"cat\"}"), "/params", "zero byte"),
        job(withOutput("\"reducers\":-1"), "/reducers: must be", "not -1"),
        job(withOutput("\"reducers\":2.5"), "/reducers: must be a whole number", "not 2.5"),
        job(withOutput("\"reducers\":\"4\""), "/reducers: must be a whole number", "not a string"),
        job(withOutput("\"params\":[]"), "/params: must be an object, not an array"),
        job(withOutput("\"params\":{\"pattern\":1}"), "/params/pattern: must be a string, not a number"),
        job(withOutput("\"jar\":\"a.jar\""), "/jar: must be an absolute path or s3://BUCKET/KEY, not 'a.jar'"),
        job(withOutput("\"inputs\":[]"), "/inputs: unknown field", "job, input, output, reducers, params, jar"),
        row("POST /v1/mapreduce/jobs", "Content-Type: application/json\r\nFlotilla-Sequence: 1", "{}", 400, "Flotilla-Session"));
  }

  private static Arguments job(String body, String... details) {
    return json("POST /v1/mapreduce/jobs", body, details);
  }

  private static String withOutput(String more) {
    return "{\"job\":\"grep\",\"input\":[\"/a\"],\"output\":\"/out\",%s}".formatted(more);
  }

  private static Arguments batch(String body, String... details) {
    return json("POST /v1/batch", body, details);
  }

  private static Arguments json(String requestLine, String body, String... details) {
    return row(requestLine, "Content-Type: application/json", body, 400, details);
  }

  @ParameterizedTest(name = "{0} [{1}]: {3}")
  @MethodSource({"badRequests", "badDocuments", "badJobs"})
  void anInvalidRequestIsRefusedWithTheRule(String requestLine, String headers, String body, int status, String[] details) {
    try (RawConnection connection = server.connect()) {
      RawConnection.Response response = connection.send("%s HTTP/1.1\r\nHost: localhost\r\n%sContent-Length: %d\r\n\r\n%s"
          .formatted(requestLine, headers.isEmpty() ? "" : headers + "\r\n", body.length(), body)).receive();

      assertThat(response.status()).isEqualTo(status);
      assertThat(response.headers()).containsEntry("content-type", "application/problem+json");
      assertThat(response.body().replace("\\\"", "\"")).contains(details)
          .contains("\"status\":" + status, "\"outcome\":\"not-applied\"")
          .doesNotContain("jackson", "StreamRead", "Feature", "REDACTED");
      assertThat(response.headers().containsKey("allow")).isEqualTo(status == 405);
    }
  }

  static Stream<Arguments> brokenMessages() {
    return Stream.of(
        Arguments.of("this-is-no-http-at-all\r\n\r\n", 400),
        Arguments.of("GET /livez HTTP/3.0\r\nHost: localhost\r\n\r\n", 505),
        Arguments.of("GET /livez HTTP/1.1\r\n\r\n", 400),
        Arguments.of("GET /livez HTTP/1.1\r\nHost: localhost\r\nHost: i\r\n\r\n", 400),
        Arguments.of("GET /livez HTTP/1.1\r\nHost: localhost\r\nbad header\r\n\r\n", 400),
        Arguments.of("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: -1\r\n\r\n", 400),
        Arguments.of("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: ten\r\n\r\n", 400),
        Arguments.of("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 99999999999999999999\r\n\r\n", 400),
        Arguments.of("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\nx", 400),
        Arguments.of("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\nx", 400),
        Arguments.of("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: gzip\r\n\r\nx", 400),
        Arguments.of("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n", 400),
        // Netty's decoder alone would accept these, or wait for more.
        Arguments.of("x".repeat(100), 400),
        Arguments.of("GET /livez HTTP/1.1\r\nX: " + "x".repeat(10_000), 431),
        Arguments.of("\026\003\001", 400),
        Arguments.of("GET\t/livez\tHTTP/1.1\r\nHost: localhost\r\n\r\n", 400),
        Arguments.of("GET /livez http/1.1\r\nHost: localhost\r\n\r\n", 505),
        Arguments.of("GET /livez#top HTTP/1.1\r\nHost: localhost\r\n\r\n", 400),
        Arguments.of("GET http://other/livez HTTP/1.1\r\nHost: localhost\r\n\r\n", 400),
        Arguments.of("GET /livez HTTP/1.1\r\nHost: localhost:x\r\n\r\n", 400),
        Arguments.of("GET /livez HTTP/1.1\r\nHost: localhost\r\n" + "X: y\r\n".repeat(64) + "\r\n", 400),
        Arguments.of("GET /livez HTTP/1.1\r\nHost: localhost\r\nContent-Type: a/b\r\nContent-Type: c/d\r\n\r\n", 400),
        Arguments.of("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1, 1\r\n\r\nx", 400),
        Arguments.of("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: gzip, chunked\r\n\r\n0\r\n\r\n", 400),
        Arguments.of("GET /livez HTTP/1.1\r\nHost: localhost\r\n" + "X".repeat(65) + ": y\r\n\r\n", 431),
        Arguments.of("GET /livez HTTP/1.1\r\nHost: localhost\r\nX: " + "x".repeat(10_000) + "\r\n\r\n", 431),
        Arguments.of("GET /" + "x".repeat(60_000) + " HTTP/1.1\r\nHost: localhost\r\n\r\n", 414));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("brokenMessages")
  void invalidHttpIsAnsweredWithAProblem(String message, int status) {
    try (RawConnection connection = server.connect()) {
      RawConnection.Response response = connection.send(message).receive();

      assertThat(response.status()).as(response.body()).isEqualTo(status);
      assertThat(response.headers()).containsEntry("content-type", "application/problem+json");
      assertThat(response.body()).contains("\"status\":" + status, "\"outcome\":\"not-applied\"");
    }
  }

  @Test
  void anIncompleteBodyIsNotApplied() {
    try (RawConnection connection = server.connect()) {
      connection.send("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100\r\n\r\nonly this").endOutput();
      assertThat(connection.receive().status()).isEqualTo(400);
    }
  }

  @Test
  void anIncompleteChunkedBodyIsNotApplied() {
    try (RawConnection connection = server.connect()) {
      connection.send("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nhello\r\n").endOutput();
      assertThat(connection.receive().status()).isEqualTo(400);
    }
  }

  @Test
  void aBodyThatIsDeclaredTooLargeIsRefusedAtOnce() {
    try (RawConnection connection = server.connect()) {
      RawConnection.Response response =
          connection.send("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1048577\r\n\r\n").receive();

      assertThat(response.status()).isEqualTo(413);
      assertThat(response.body()).contains("1048577 bytes", "at most 1048576");
    }
  }

  @Test
  void aChunkedBodyThatBecomesTooLargeIsRefusedAndTheConnectionStaysOpen() {
    try (RawConnection connection = server.connect()) {
      connection.send("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n");
      for (int i = 0; i < 20; i++) {
        connection.send("10000\r\n" + "x".repeat(0x10000) + "\r\n");
      }
      RawConnection.Response response = connection.send("0\r\n\r\n").receive();

      assertThat(response.status()).isEqualTo(413);
      assertThat(response.body()).contains("at most 1048576");
      assertThat(connection.send("GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n").receive().status()).isEqualTo(200);
    }
  }

  @Test
  void aRefusalIsSentInsteadOf100Continue() {
    try (RawConnection connection = server.connect()) {
      connection.send("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2000000\r\nExpect: 100-continue\r\n\r\n");
      assertThat(connection.receive().status()).isEqualTo(413);
    }
  }
}
