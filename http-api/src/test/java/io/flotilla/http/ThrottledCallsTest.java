package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.KvReply;
import io.flotilla.traffic.ServedRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** A write that the store never answers fills its user's window. It is so large that its ticket outlasts each test. */
class ThrottledCallsTest {
  private static final int HELD_BYTES = 30 << 20;
  private static final String LARGE = "x".repeat(100_000);
  private static final String LIMITS = "flotilla { kv.max-value-size = 30 MiB, http.max-request-bytes-in-flight = 200 MiB }\n";

  private final CompletableFuture<KvReply> held = new CompletableFuture<>();

  @Test
  void aWriteThatWaitsTooLongIsNotAppliedWhileSmallOnesPass() throws InterruptedException {
    try (TestServer server = new TestServer(LIMITS + "flotilla.kv.request-timeout = 1 s"); RawConnection _ = fillWindow(server)) {
      List<ServedRequest> served = new CopyOnWriteArrayList<>();
      server.requests = served::add;
      HttpResponse<String> refused = server.send("PUT", "/v1/kv/b", LARGE);
      assertThat(refused.statusCode()).isEqualTo(503);
      assertThat(refused.body()).contains("throttled", "not-applied");
      assertThat(served.getFirst().throttledNanos()).isPositive();
      String line = "{\"op\":\"put\",\"key\":\"b\",\"value\":\"%s\"}\n".formatted(LARGE);
      assertThat(server.send("POST", "/v1/pipeline", line, "Content-Type", "application/jsonl").body()).contains("throttled", "not-applied");
      assertThat(server.send("PUT", "/v1/kv/c", "small").statusCode()).isEqualTo(200);
      held.complete(new KvReply.Written(1, 1, HELD_BYTES));
      assertThat(server.send("PUT", "/v1/kv/d", LARGE).statusCode()).isEqualTo(200);
      assertThat(server.store.requests()).hasSize(3);
    }
  }

  @Test
  void aWaiterIsDroppedOnlyIfItsClientHasGone() throws InterruptedException {
    try (TestServer server = new TestServer(LIMITS + "flotilla.kv.request-timeout = 1 m"); RawConnection _ = fillWindow(server);
        RawConnection gone = server.connect(); RawConnection patient = server.connect()) {
      patient.send(head("b", LARGE.length()) + LARGE);
      assertThat(gone.send(head("c", LARGE.length()) + LARGE).endOutput().receive().status()).isEqualTo(503);
      assertThat(server.store.requests()).hasSize(1);
      held.complete(new KvReply.Written(1, 1, HELD_BYTES));
      assertThat(patient.receive().status()).isEqualTo(200);
    }
  }

  private RawConnection fillWindow(TestServer server) throws InterruptedException {
    server.store.answerKeyWhenDone("a", held);
    RawConnection connection = server.connect().send(head("a", HELD_BYTES)).send(new byte[HELD_BYTES]);
    assertThat(server.store.awaitRequest()).isTrue();
    return connection;
  }

  private static String head(String key, int bytes) {
    return "PUT /v1/kv/" + key + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + bytes + "\r\n\r\n";
  }
}
