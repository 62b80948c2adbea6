package io.flotilla.scenarios.etcd;

import static io.flotilla.scenarios.etcd.Messages.base64;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.Method;
import io.flotilla.scenarios.cluster.Await;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Bad requests, slow clients and floods, at one node with a small heap. */
@Tag("slow")
@Tag("etcd")
class EtcdLimitsTest {
  private static final String ALL = "'key':'AA==','range_end':'AA=='";
  private static final int LARGE_BYTES = 1_400_000;
  private static final int MAX_WATCHERS = 200;
  private static final int MAX_CALLS = 600;

  @TempDir
  private static Path folder;
  @AutoClose
  private static EtcdCluster cluster;

  @AutoClose
  private final GrpcClient grpc = new GrpcClient(cluster.port("n1"));
  @AutoClose
  private final JsonClient json = new JsonClient(cluster.url("n1"));

  @BeforeAll
  static void start() {
    cluster = EtcdCluster.start(folder.resolve("cluster"), 1, "flotilla.etcd.max-watchers=" + MAX_WATCHERS,
        "flotilla.etcd.max-calls=" + MAX_CALLS);
  }

  /** Nothing of a client may stay, and no request may have met a bug. */
  @AfterEach
  void expectAnIdleNode() throws IOException {
    grpc.close();
    json.close();
    for (String gauge : List.of("calls", "watchers", "request_bytes_in_flight", "answer_bytes_in_flight")) {
      Await.until(gauge + " is 0", () -> cluster.metric("n1", "flotilla_etcd_" + gauge) == 0);
    }
    assertThat(Files.readString(cluster.nodes().folder().resolve("logs/n1.log"))).doesNotContain("ERROR", "LEAK");
  }

  private long revision() {
    return grpc.call(Method.RANGE, "{'key':'YQ=='}").path("header").path("revision").asLong();
  }

  private static String putOf(String key, int valueBytes) {
    return "{'key':'%s','value':'%s'}".formatted(base64(key), base64("v".repeat(valueBytes)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      /v3/kv/put            | {'key':'YQ==','value':'no base64'}          | 400 | value must be in base64
      /v3/kv/put            | {'key':'YQ==','lease':1.5}                  | 400 | lease must be a whole number
      /v3/kv/put            | {'key':'YQ==','lease':9223372036854775808}  | 400 | lease must be a whole number
      /v3/kv/put            | {'key':'YQ=='                               | 400 | malformed JSON
      /v3/kv/put            | {'key':'YQ=='} {'key':'Yg=='}               | 400 | at most 1 JSON objects
      /v3/kv/put            | ['YQ==']                                    | 400 | the body must be an object
      /v3/kv/put            | ``                                          | 400 | etcdserver: key is not provided
      /v3/kv/range          | {'key':'YQ==','sort_order':7}               | 400 | etcdserver: invalid sort option
      /v3/kv/range          | {'key':'YQ==','sort_order':'UP'}            | 400 | must be one of NONE, ASCEND, DESCEND
      /v3/kv/txn            | {'compare':[{'key':'YQ==','target':9}]}     | 400 | unknown result or target
      /v3/maintenance/alarm | {'action':'ACTIVATE'}                       | 501 | cannot raise an alarm
      /v3/cluster/member/add | {}                                         | 501 | use 'flotilla nodes'
      /v2/keys/a            | {}                                          | 404 | version 3
      """)
  void aBadRequestGetsItsErrorAndChangesNothing(String path, String body, int status, String message) {
    long before = revision();

    HttpResponse<String> response = json.post(path, body);

    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(Messages.parse(response.body()).path("message").asString()).contains(message);
    assertThat(revision()).isEqualTo(before);
  }

  @Test
  void requestsBeyondALimitAreRefused() {
    long before = revision();
    String deep = "{'success':[{'request_txn':".repeat(200) + "{}" + "}]}".repeat(200);

    assertThat(json.post("/v3/kv/put", putOf("a", 1), "Origin", "http://example.invalid").statusCode()).isEqualTo(403);
    assertThat(json.post("/v3/kv/put", putOf("a", 3_000_000)).body()).contains("request is too large");
    assertThat(json.post("/v3/kv/txn", deep).body()).contains("too many operations in txn request");
    assertThat(grpc.call(Method.PUT, putOf("k".repeat(65_537), 1)).toString()).contains("request is too large");
    assertThat(grpc.open(Method.TXN).send(HexFormat.of().parseHex("1200".repeat(500_000))).next().toString())
        .contains("too many operations");
    assertThat(grpc.open(Method.PUT).send(new byte[] {0x0a, 0x7f}).next().path("code").asInt())
        .isEqualTo(Code.INTERNAL.number());
    assertThat(revision()).isEqualTo(before);
  }

  @Test
  void aLargeBodyOfJsonIsStoredOrRefusedLikeASmallOne() {
    String value = "v".repeat(200_000);

    assertThat(json.put("long", value)).isTrue();
    assertThat(json.post("/v3/kv/put", putOf("long", 300_000) + "]").body()).contains("malformed JSON");
    assertThat(json.get("long")).contains(value);
  }

  @Test
  void aCompressedRequestIsLimitedByItsUnpackedSize() {
    grpc.compressRequests();

    assertThat(grpc.call(Method.PUT, putOf("packed", LARGE_BYTES)).has("header")).isTrue();
    assertThat(grpc.call(Method.PUT, putOf("packed", 1_600_000)).toString()).contains("request is too large");
    assertThat(grpc.call(Method.PUT, putOf("packed", 10_000_000)).toString()).contains("received message larger than max");
    assertThat(json.get("packed").orElseThrow()).hasSize(LARGE_BYTES);
  }

  @ParameterizedTest
  @CsvSource({"HEAD, /health, 200", "OPTIONS, /readyz, 200", "HEAD, /livez, 200", "DELETE, /livez, 404", "GET, /livez?verbose=%zz, 400"})
  void probesTakeTheMethodsOfLoadBalancers(String method, String target, int status) throws IOException {
    assertThat(exchange("%s %s HTTP/1.0\r\n\r\n".formatted(method, target).getBytes(UTF_8))).contains(" " + status + " ");
  }

  @Test
  void aDescendingRangeMayBeLargerThanTheMemoryForAnswers() {
    List<String> keys = IntStream.range(10, 25).mapToObj(number -> "down/" + number).toList();
    keys.forEach(key -> grpc.call(Method.PUT, putOf(key, LARGE_BYTES)));

    JsonNode answer = grpc.call(Method.RANGE, "{'key':'%s','range_end':'%s','sort_order':'DESCEND'}".formatted(base64("down/"), base64("down0")));

    assertThat(answer.findValuesAsString("key")).isEqualTo(keys.reversed().stream().map(Messages::base64).toList());
  }

  @Test
  void aSortedRangeOfSeveralPiecesArrivesWholeAndInOrder() {
    List<String> keys = Stream.of("c", "a", "e", "b", "d", "f").map("sorted/"::concat).toList();
    keys.forEach(key -> grpc.call(Method.PUT, putOf(key, 150_000)));
    String range = "{'key':'%s','range_end':'%s','sort_target':'MOD','sort_order':'DESCEND','limit':5}"
        .formatted(base64("sorted/"), base64("sorted0"));

    JsonNode answer = json.call(Method.RANGE, range);

    assertThat(answer.findValuesAsString("key")).isEqualTo(keys.reversed().stream().limit(5).map(Messages::base64).toList());
    assertThat(answer.path("more").asBoolean()).isTrue();
    assertThat(answer.equals(grpc.call(Method.RANGE, range))).isTrue();
  }

  @Test
  void aWatcherBeyondTheLimitIsRefusedAndItsStreamGoesOn() {
    GrpcClient.OpenCall stream = grpc.open(Method.WATCH);
    IntStream.rangeClosed(0, MAX_WATCHERS).forEach(_ -> stream.send("{'create_request':{'key':'dw=='}}"));
    List<JsonNode> responses = Stream.generate(stream::next).limit(MAX_WATCHERS + 1).toList();
    grpc.call(Method.PUT, putOf("w", 1));

    assertThat(responses.getLast().path("cancel_reason").asString()).endsWith("etcdserver: too many requests");
    assertThat(Stream.generate(stream::next).limit(MAX_WATCHERS).map(event -> event.path("watch_id").asLong())
        .distinct()).hasSize(MAX_WATCHERS);
  }

  @Test
  void clientsThatReadNothingHoldUpNoOther() {
    String keys = "'key':'%s','range_end':'%s'".formatted(base64("large/"), base64("large0"));
    int writes = 12;
    try (GrpcClient slow = new GrpcClient(cluster.port("n1"))) {
      List<GrpcClient.OpenCall> streams = Stream.concat(Stream.of(grpc), Collections.nCopies(100, slow).stream())
          .map(client -> client.open(Method.WATCH).send("{'create_request':{%s,'prev_kv':true}}".formatted(keys))).toList();
      streams.forEach(GrpcClient.OpenCall::next);

      for (int write = 0; write < writes; write++) {
        assertThat(grpc.call(Method.PUT, putOf("large/" + write % 6, LARGE_BYTES)).has("header")).isTrue();
        assertThat(streams.getFirst().next().path("events")).hasSize(1);
        slow.open(Method.RANGE).send("{%s}".formatted(keys));
      }

      assertThat(grpc.call(Method.DELETE_RANGE, "{%s,'prev_kv':true}".formatted(keys)).path("prev_kvs")).hasSize(6);
      assertThat(streams.getFirst().next().path("events")).hasSize(6);
    }
  }

  /** The answers exceed the connection's part of the memory, and each one takes seconds. */
  @Test
  void aSlowConnectionLosesOnlyTheStreamThatItsClientDoesNotRead() throws IOException {
    grpc.call(Method.PUT, putOf("slow", LARGE_BYTES));
    String range = "{'key':'%s'}".formatted(base64("slow"));
    try (SlowLine line = new SlowLine(cluster.port("n1"), 2_000_000); GrpcClient slow = new GrpcClient(line.port())) {
      GrpcClient.OpenCall unread = slow.open(Method.RANGE).send(range);
      Await.until("the answer waits", () -> cluster.metric("n1", "flotilla_etcd_answer_bytes_in_flight") > LARGE_BYTES);

      List<GrpcClient.OpenCall> read =
          Stream.generate(() -> slow.open(Method.RANGE).send(range).readAhead()).limit(16).toList();

      assertThat(read.stream().map(call -> call.next().path("kvs").size())).containsOnly(1);
      assertThat(unread.next().path("code").asInt()).isEqualTo(Code.INTERNAL.number());
    }
  }

  @Test
  void requestsThatShareASlowConnectionAllArrive() throws IOException {
    byte[] put = Messages.encode(Method.PUT, putOf("slow", 100_000));
    try (SlowLine line = new SlowLine(cluster.port("n1"), 700_000); GrpcClient slow = new GrpcClient(line.port())) {
      List<GrpcClient.OpenCall> calls = Stream.generate(() -> slow.open(Method.PUT).send(put).readAhead()).limit(45).toList();

      assertThat(calls.stream().map(GrpcClient.OpenCall::next)).allMatch(response -> response.has("header"));
    }
  }

  @Test
  void stoppedWatchersShareAnEventAndGetItWhenTheyContinue() throws IOException {
    grpc.call(Method.PUT, putOf("other", 5_000));
    List<GrpcClient> stopped = Stream.generate(() -> new GrpcClient(cluster.port("n1"))).limit(100).toList();
    try {
      List<GrpcClient.OpenCall> streams = stopped.stream()
          .map(client -> client.open(Method.WATCH).send("{'create_request':{'key':'%s'}}".formatted(base64("wide")))).toList();
      streams.forEach(GrpcClient.OpenCall::next);

      grpc.call(Method.PUT, putOf("wide", 1_000_000));
      assertThat(streams.getFirst().next().path("events")).hasSize(1);

      assertThat(grpc.call(Method.RANGE, "{'key':'%s'}".formatted(base64("other"))).path("kvs")).hasSize(1);
      assertThat(cluster.metric("n1", "flotilla_etcd_answer_bytes_in_flight")).isLessThan(1_100_000);
      assertThat(streams.stream().skip(1)).allMatch(stream -> stream.next().path("events").size() == 1);
    } finally {
      stopped.forEach(GrpcClient::close);
    }
  }

  /** The requests are large and the answers are not, so only the memory for requests runs out. */
  @Test
  void requestsWhoseAnswersAreNotReadLoseTheirMemory() {
    String put = putOf("unread", LARGE_BYTES).replace("}", ",'prev_kv':true}");
    List<GrpcClient> deaf = Stream.generate(() -> new GrpcClient(cluster.port("n1"))).limit(6).toList();
    try {
      for (GrpcClient client : deaf) {
        long revision = grpc.call(Method.PUT, putOf("unread", 200_000)).at("/header/revision").asLong();
        client.open(Method.PUT).send(put);
        Await.until("the write is applied", () -> revision() > revision);
      }

      assertThat(grpc.call(Method.PUT, putOf("other", LARGE_BYTES)).has("header")).isTrue();
    } finally {
      deaf.forEach(GrpcClient::close);
    }
  }

  /** OpenStack's etcd3gw parses each chunk as one response. The revision is larger than a page, and so is the last value. */
  @Test
  void eachResponseOfAJsonStreamIsOneChunk() throws IOException {
    String watch = "{'create_request':{'key':'%s','range_end':'%s'}}".formatted(base64("chunk/"), base64("chunk0"));
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), cluster.port("n1"))) {
      socket.setSoTimeout((int) Await.LIMIT.toMillis());
      socket.getOutputStream().write("POST /v3/watch HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\n%s"
          .formatted(watch.length(), watch.replace('\'', '"')).getBytes(UTF_8));
      BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
      assertThat(in.lines().takeWhile(line -> !line.isEmpty()).toList()).contains("Transfer-Encoding: chunked");
      assertThat(nextChunk(in).path("created").asBoolean()).isTrue();

      grpc.call(Method.TXN, "{'success':[{'request_put':%s},{'request_put':%s},{'request_put':%s}]}"
          .formatted(putOf("chunk/a", 100_000), putOf("chunk/b", 100_000), putOf("chunk/c", 100_000)));
      assertThat(nextChunk(in).path("events")).hasSize(3);
      grpc.call(Method.PUT, putOf("chunk/d", LARGE_BYTES));
      assertThat(nextChunk(in).at("/events/0/kv/value").asString().equals(base64("v".repeat(LARGE_BYTES)))).isTrue();
    }
  }

  private static JsonNode nextChunk(BufferedReader in) throws IOException {
    int length = Integer.parseInt(in.readLine(), 16);
    String line = in.readLine();
    assertThat(line.length() + 1).as("the length of the response and its line feed").isEqualTo(length);
    assertThat(in.readLine()).isEmpty();
    return Messages.parse(line).path("result");
  }

  /** The Go client takes ResourceExhausted as the end of all its watchers. */
  @Test
  void overloadEndsAStreamAsUnavailableAndSparesOtherConnections() {
    List<GrpcClient.OpenCall> streams = Stream.generate(() -> grpc.open(Method.LEASE_KEEP_ALIVE).send("{'ID':999}"))
        .limit(MAX_CALLS).toList();

    assertThat(streams.stream().map(GrpcClient.OpenCall::next).filter(response -> response.has("code"))
        .map(error -> error.path("code").asInt())).isNotEmpty().containsOnly(Code.UNAVAILABLE.number());
    assertThat(json.put("small", "1")).isTrue();
  }

  @Test
  void largeRequestsWaitForMemoryAndSmallOnesPassThem() {
    byte[] put = Messages.encode(Method.PUT, putOf("flood", LARGE_BYTES));

    List<GrpcClient.OpenCall> calls = Stream.generate(() -> grpc.open(Method.PUT).send(put)).limit(30).toList();

    assertThat(json.put("small", "1")).isTrue();
    assertThat(calls.stream().map(call -> call.next().path("header").path("revision").asLong()).distinct()).hasSize(30)
        .doesNotContain(0L);
  }

  @Test
  void aCallThatWaitsEndsAtItsDeadlineAndLeavesTheQueue() {
    Stream.of(101, 102).forEach(id -> grpc.call(Method.LEASE_GRANT, "{'ID':%d,'TTL':600}".formatted(id)));
    grpc.call(Method.LOCK, "{'name':'%s','lease':101}".formatted(base64("held")));

    HttpResponse<String> late =
        json.post("/v3/lock/lock", "{'name':'%s','lease':102}".formatted(base64("held")), "Grpc-Timeout", "500m");

    assertThat(late.body()).contains("context deadline exceeded");
    Await.until("the key of the waiting client is gone", () -> json.get("held/66").isEmpty());
  }

  /** The bytes are those of a valid request in each version of HTTP, with seeded damage. They ask only for a count. */
  @Test
  void damagedBytesChangeNothing() throws IOException {
    String body = "{%s,'count_only':true}".formatted(ALL).replace('\'', '"');
    byte[] http1 = "POST /v3/kv/range HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\n%s"
        .formatted(body.length(), body).getBytes(UTF_8);
    long before = revision();
    assertThat(exchange(http1)).contains("200 OK");
    assertThat(exchange(http2(Messages.encode(Method.RANGE, body)))).isNotEmpty();
    RandomGenerator random = new SplittableRandom(1);

    for (int round = 0; round < 600; round++) {
      byte[] bytes = round % 2 == 0 ? http1.clone() : http2(Messages.encode(Method.RANGE, body));
      IntStream.range(0, 1 + random.nextInt(3)).forEach(_ -> bytes[random.nextInt(bytes.length)] = (byte) random.nextInt());
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), cluster.port("n1"))) {
        socket.getOutputStream().write(bytes, 0, random.nextInt(4) == 0 ? random.nextInt(bytes.length) : bytes.length);
        Await.pass(Duration.ofMillis(random.nextInt(4)));
      }
    }

    assertThat(revision()).isEqualTo(before);
  }

  /** The preface, empty settings, and one call with literal headers. */
  private static byte[] http2(byte[] message) {
    ByteArrayOutputStream headers = new ByteArrayOutputStream();
    for (String text : List.of(":method", "POST", ":scheme", "http", ":path", Method.RANGE.grpcPath(), "content-type",
        "application/grpc")) {
      if (text.startsWith(":") || text.equals("content-type")) {
        headers.write(0);
      }
      headers.write(text.length());
      headers.writeBytes(text.getBytes(UTF_8));
    }
    ByteBuffer out = ByteBuffer.allocate(512).put("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(UTF_8)).putInt(4)
        .put((byte) 0).putInt(0);
    out.putInt(headers.size() << 8 | 1).put((byte) 4).putInt(1).put(headers.toByteArray());
    out.putInt((message.length + 5) << 8).put((byte) 1).putInt(1).put((byte) 0).putInt(message.length).put(message);
    return Arrays.copyOf(out.array(), out.position());
  }

  private static String exchange(byte[] request) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), cluster.port("n1"))) {
      socket.getOutputStream().write(request);
      return new String(socket.getInputStream().readNBytes(15), ISO_8859_1);
    }
  }
}
