package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.LeaseId;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CoordinationRoutesTest {
  private static final String LEASE = new LeaseId(Key.of("{u}"), 1, "").toString();

  private final TestServer server = new TestServer("");

  @AfterAll
  void stop() {
    server.close();
  }

  @ParameterizedTest(name = "{0} {1} {2}")
  @CsvSource(delimiter = '|', textBlock = """
      PUT    | /v1/kv/a?ttl=999ms          | x                                                        | query parameter ttl: must be from 1s to 1d
      PUT    | /v1/kv/a?ttl=1s&lease=keep  | x                                                        | must not be combined with lease
      PUT    | /v1/kv/a?lease=LEASE        | x                                                        | query parameter lease: the lease is for
      POST   | /v1/leases                  | {"key":"a","ttl":"25h"}                                  | /ttl: must be from 1s to 1d
      GET    | /v1/leases/L7               | ''                                                       | must be the id of a lease
      POST   | /v1/locks/a                 | {"lease":"LEASE"}                                        | /lease: the lease is for
      POST   | /v1/locks/a                 | {}                                                       | exactly one of lease, ttl
      POST   | /v1/locks/a                 | {"ttl":"1s","permits":0}                                 | /permits: must be a whole number from 1
      POST   | /v1/locks/a?wait=51s        | {"ttl":"1s"}                                             | wait: must be from 0s to 50s
      DELETE | /v1/locks/a                 | ''                                                       | query parameter lease
      GET    | /v1/watch?key=a&lock=a      | ''                                                       | exactly one of the parameters
      GET    | /v1/watch?key=a&after=LEASE | ''                                                       | query parameter after
      POST   | /v1/batch                   | {"if":[{"key":"a","version":1,"absent":true}],"then":[]} | /if/0: must have exactly one of
      POST   | /v1/batch                   | {"if":[{"prefix":"","count":10001}],"then":[]}           | /if/0/count
      POST   | /v1/batch                   | {"if":[{"start":"b","end":"a"}],"then":[]}               | /if/0/end: must be after start
      POST   | /v1/batch                   | {"then":[],"else":[{"op":"get"}]}                        | /else/0/key: missing
      """)
  void badInputIsRefusedWithItsPlace(String method, String path, String body, String detail) {
    HttpResponse<String> response = server.send(method, path.replace("LEASE", LEASE), body.replace("LEASE", LEASE), "Content-Type", "application/json");
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains(detail);
    assertThat(server.store.requests()).isEmpty();
  }

  /** Each wait would outlast its client by 15 s or more, so these rounds together would exceed the time limit. */
  @ParameterizedTest
  @Timeout(120)
  @CsvSource(delimiter = '|', textBlock = """
      GET /v1/watch?key=a             | ''
      GET /v1/watch?key=a&wait=50s    | ''
      POST /v1/locks/%7Bu%7D?wait=50s | {"lease":"LEASE"}
      """)
  void aWatcherWhoseClientHasClosedFreesItsPlace(String request, String json) {
    String body = json.replace("LEASE", LEASE);
    try (TestServer small = new TestServer("flotilla.http.max-watchers = 1")) {
      if (!body.isEmpty()) {
        small.store.answerWith(new KvReply.Queued(LeaseId.parse(LEASE).orElseThrow(), 1, 1));
      }
      for (int round = 0; round < 20; round++) {
        try (RawConnection client = small.connect()) {
          client.send("%s HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
              .formatted(request, body.length(), body));
          small.awaitAssert(() -> assertThat(small.watchers.count()).isOne());
          client.endOutput(); // A close with unread bytes would send a reset instead.
          small.awaitAssert(() -> assertThat(small.watchers.count()).isZero());
        }
      }
    }
  }

  @Test
  void streamsHaveTheirOwnLimitAndEndWhenTheServerStops() throws IOException {
    try (TestServer small = new TestServer("flotilla.http { max-connections = 1, max-watchers = 1 }");
        InputStream stream = URI.create("http://127.0.0.1:%d/v1/watch?key=a".formatted(small.port())).toURL().openStream()) {
      assertThat(stream.readNBytes(4)).asString(StandardCharsets.UTF_8).isEqualTo("id: ");
      assertThat(small.get("/v1/openapi.json").statusCode()).isEqualTo(200);
      HttpResponse<String> second = small.get("/v1/watch?key=a");
      assertThat(second.body()).contains("the limit of 1 watchers");
      assertThat(second.headers().firstValue("Retry-After")).isPresent();
      small.binding.stop();
      assertThat(stream.readAllBytes()).asString(StandardCharsets.UTF_8).endsWith("event: progress\ndata: {}\n\n");
    }
  }
}
