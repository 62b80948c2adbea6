package io.flotilla.cli.etcd;

import static io.flotilla.cli.common.Json.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.flotilla.backup.HeapShare;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class RunningEtcdTest {
  private final List<Integer> limits = new CopyOnWriteArrayList<>();

  @Test
  void aPageThatIsTooLargeIsReadAgainWithFewerKeys() throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", this::answer);
    server.start();
    try (JsonGateway gateway = new JsonGateway(URI.create("http://127.0.0.1:" + server.getAddress().getPort()), Optional.empty())) {
      RunningEtcd etcd = new RunningEtcd(gateway);

      assertThat(etcd.next()).isPresent();
      assertThat(etcd.next()).isEmpty();
      assertThat(limits).endsWith(16, 1);
    } finally {
      server.stop(0);
    }
  }

  /** Spaces make each page of several keys too large. */
  private void answer(HttpExchange exchange) throws IOException {
    int limit = JSON.readTree(exchange.getRequestBody()).path("limit").asInt(0);
    limits.add(limit);
    exchange.sendResponseHeaders(200, 0);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write("{\"header\":{},".getBytes(UTF_8));
      byte[] spaces = " ".repeat(1 << 20).getBytes(UTF_8);
      for (long sent = 0; limit > 1 && sent <= HeapShare.BYTES + spaces.length; sent += spaces.length) {
        out.write(spaces);
      }
      out.write("\"kvs\":[{\"key\":\"YQ==\"}]}".getBytes(UTF_8));
    }
  }
}
