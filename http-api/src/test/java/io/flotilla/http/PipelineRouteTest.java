package io.flotilla.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.KvReply;
import java.net.http.HttpResponse;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What the lines of a pipeline mean, and how they are answered. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PipelineRouteTest {
  private static final String SESSION = "123e4567-e89b-12d3-a456-426614174000";
  private static final String GET = "{'op':'get','key':'a'}\n";
  private static final String PUT = "{'op':'put','key':'a','value':'MQ=='}\n";

  private final TestServer server = new TestServer("flotilla.http.max-batch-size = 100000 B");

  @BeforeEach
  void reset() {
    server.reset();
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void eachOperationGetsOneLine() {
    HttpResponse<String> answer = send(PUT + GET + """
        {'op':'append','key':'a','value':'Mg=='}
        {'op':'add','key':'a','by':3}
        {'op':'delete','key':'a'}""");

    assertThat(answer.headers().firstValue("Content-Type")).contains("application/jsonl");
    assertThat(answer.body()).isEqualTo("""
        {"index":0,"status":200,"version":1,"revision":1}
        {"index":1,"status":200,"value":"MQ==","version":1,"revision":1}
        {"index":2,"status":200,"version":2,"revision":2,"length":2}
        {"index":3,"status":200,"value":15,"version":3,"revision":3}
        {"index":4,"status":200,"deleted":true,"revision":4}
        """);
  }

  @Test
  void aLineIsTheSameRequestAsASingleOne() {
    String stamp = "'session':'%s','sequence':7".formatted(SESSION);
    send("""
        {'op':'put','key':'a','value':'MQ==','ttl':'5s','version':0,%1$s}
        {'op':'append','key':'a','value':'MQ==','revision':4,%1$s}
        {'op':'add','key':'a','by':-1,'min':0,%1$s}
        {'op':'delete','key':'a',%1$s}
        {'op':'get','key':'a','consistency':'stale'}""".formatted(stamp));
    String[] headers = {"Flotilla-Session", SESSION, "Flotilla-Sequence", "7"};
    server.send("PUT", "/v1/kv/a?ttl=5s&version=0", "1", headers);
    server.send("POST", "/v1/kv/a/append", "1", "Flotilla-Session", SESSION, "Flotilla-Sequence", "7", "If-Match", "\"4\"");
    server.send("POST", "/v1/kv/a/add?by=-1&min=0", "", headers);
    server.send("DELETE", "/v1/kv/a", "", headers);
    server.get("/v1/kv/a?consistency=stale");

    assertThat(server.store.requests().subList(0, 5)).usingRecursiveComparison()
        .isEqualTo(server.store.requests().subList(5, 10));
    assertThat(server.store.stamps()).hasSize(8).containsOnly(server.store.stamps().getLast());
  }

  static Stream<KvReply> failures() {
    return Stream.of(new KvReply.ConditionFailed(3, 9, 0), new KvReply.NoLease(), new KvReply.SequenceSuperseded(8),
        new KvReply.Unavailable(KvReply.Reason.NO_LEADER), new KvReply.OutcomeUnknown(), new KvReply.Failed());
  }

  @ParameterizedTest
  @MethodSource("failures")
  void aFailedLineHasTheProblemOfTheSingleRequest(KvReply reply) {
    server.store.answerWith(reply);
    HttpResponse<String> single = server.send("PUT", "/v1/kv/a", "1");
    ObjectNode expected = ((ObjectNode) Json.parse(single.body().getBytes(UTF_8))).put("index", 0);
    single.headers().firstValue("Retry-After").ifPresent(seconds -> expected.put("retryAfter", Integer.parseInt(seconds)));

    assertThat(linesOf(send(PUT))).containsExactly(expected);
  }

  @Test
  void afterABugTheOutcomeOfALineIsUnknown() {
    server.store.answerKeyWhenDone("a", CompletableFuture.failedFuture(new IllegalStateException("a test")));
    List<JsonNode> lines = linesOf(send(PUT + "{'op':'delete','key':'b'}"));

    assertThat(lines).map(line -> line.get("status").asInt()).containsExactly(500, 200);
    assertThat(lines.getFirst().get("outcome").asString()).isEqualTo("unknown");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {'op':'get','key':'a'                               | line 3: malformed JSON at column 22
      {'op':'get','key':'a'} {}                           | line 3: malformed JSON at column
      [1]                                                 | line 3: must be an object, not an array
      {'key':'a'}                                         | line 3 at /op: missing
      {'op':'put','key':'a','value':'?'}                  | line 3 at /value: must be base64
      {'op':'get','key':'a','consistency':'soon'}         | line 3 at /consistency: must be one of
      {'op':'get','key':'a','sequence':1}                 | line 3 at /sequence: unknown field
      {'op':'delete','key':'a','consistency':'stale'}     | line 3 at /consistency: unknown field
      {'op':'delete','key':'a','sequence':1}              | line 3 at /session: missing
      {'op':'delete','key':'a','session':'1','sequence':1}| line 3 at /session: must be a UUID""")
  void aMalformedLineFailsAlone(String line, String detail) {
    List<JsonNode> lines = linesOf(send(PUT + "\n" + line + "\n" + GET));

    assertThat(lines).map(answer -> answer.get("status").asInt()).containsExactly(200, 400, 200);
    assertThat(lines.get(1).get("detail").asString()).startsWith(detail);
    assertThat(server.store.requests()).hasSize(2);
  }

  @Test
  void aRefusedRequestStartsNoLine() {
    assertThat(Stream.of(send(""), send(" \r\n\n"), send(PUT.repeat(257)), send(PUT + " ".repeat(100_000)),
        send(PUT, "Flotilla-Session", SESSION), send(PUT, "If-Match", "*"), send(PUT, "Content-Encoding", "gzip"),
        server.send("POST", "/v1/pipeline", PUT, "Content-Type", "application/json")))
        .map(HttpResponse::statusCode).containsExactly(400, 400, 400, 413, 400, 400, 415, 415);
    assertThat(server.store.requests()).isEmpty();
  }

  @Test
  void theLongestPipelineIsAnsweredAndCounted() {
    HttpResponse<String> answer = server.send("POST", "/v1/pipeline", "{\"op\":\"add\",\"key\":\"a\",\"by\":1,\"max\":0}\n".repeat(256),
        "Content-Type", "application/x-ndjson; charset=utf-8");

    assertThat(linesOf(answer)).map(line -> line.get("index").asInt()).isEqualTo(IntStream.range(0, 256).boxed().toList());
    server.awaitAssert(() -> assertThat(server.get("/metrics").body())
        .contains("flotilla_http_pipeline_operations_seconds_count{op=\"add\",status=\"412\"} 256"));
  }

  private HttpResponse<String> send(String lines, String... more) {
    String[] headers = Stream.concat(Stream.of("Content-Type", "application/jsonl"), Stream.of(more)).toArray(String[]::new);
    return server.send("POST", "/v1/pipeline", lines.replace('\'', '"'), headers);
  }

  private static List<JsonNode> linesOf(HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return answer.body().lines().map(line -> Json.parse(line.getBytes(UTF_8)))
        .sorted(Comparator.comparingInt(line -> line.get("index").asInt())).toList();
  }
}
