package io.flotilla.cli.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.flotilla.signer.ClientKey;
import io.flotilla.signer.S3Target;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Deletes at a server that leaves the outcome of the first attempt unknown, and gives the retry the error that the key names. */
class DeletionTest {
  private final List<Headers> attempts = new CopyOnWriteArrayList<>();

  @Test
  void aRetryNamesItsCallAndTheVersionAndAcceptsThatTheObjectIsGone() throws Exception {
    delete("NoSuchKey");

    assertThat(attempts).map(headers -> headers.getFirst("amz-sdk-request")).containsExactly("attempt=1", "attempt=2");
    assertThat(attempts).map(headers -> headers.getFirst("amz-sdk-invocation-id")).doesNotContainNull()
        .containsOnly(attempts.getFirst().getFirst("amz-sdk-invocation-id"));
    assertThat(attempts).map(headers -> headers.getFirst("if-match")).containsOnly("\"listed\"");
  }

  @Test
  void aNewerObjectIsReported() {
    assertThatThrownBy(() -> delete("PreconditionFailed")).hasMessageContaining("was written while this command ran");
  }

  private void delete(String key) throws IOException, InterruptedException {
    HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", this::answer);
    server.start();
    URI node = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    try (S3Transport transport = new S3Transport(new S3Target(List.of(node, node), new ClientKey("a", "b"), "c"), S3RouteTest.DIRECT,
        Duration.ofSeconds(30), Duration.ZERO, new PrintWriter(Writer.nullWriter()))) {
      var object = new StoreCalls.ListedObject(new S3Url("docs", key), 1, Instant.EPOCH, "listed");
      RmCommand.deleteAll(new StoreCalls(transport), List.of(object), new PrintWriter(Writer.nullWriter()));
    } finally {
      server.stop(0);
    }
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      attempts.add(exchange.getRequestHeaders());
      exchange.sendResponseHeaders(attempts.size() == 1 ? 503 : 400, 0);
      String code = exchange.getRequestURI().getPath().substring("/docs/".length());
      exchange.getResponseBody().write("<Error><Code>%s</Code></Error>".formatted(code).getBytes(UTF_8));
    }
  }
}
