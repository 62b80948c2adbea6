package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.flotilla.node.LocalToken;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedirectsTest {
  private final CapturedCommandLine flotilla = new CapturedCommandLine();
  private final List<HttpServer> servers = new ArrayList<>();
  /** One for each request to any server. */
  private final List<String> credentials = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  /** Returns the host and port. */
  private String serve(int status, UnaryOperator<String> locationOfTarget) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
      try (exchange) {
        credentials.add(exchange.getRequestHeaders().getFirst("Authorization"));
        exchange.getResponseHeaders().add("Location", locationOfTarget.apply(exchange.getRequestURI().toString()));
        exchange.sendResponseHeaders(status, 0);
      }
    });
    servers.add(server);
    server.start();
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  @Test
  void aLocalTokenPassesTheOtherEndpoints(@TempDir Path data) throws IOException {
    String own = serve(200, _ -> "");
    String other = serve(401, _ -> "");
    Files.writeString(data.resolve(LocalToken.FILE), "secret");
    Files.writeString(data.resolve(LocalToken.ADDRESS_FILE), ProcessHandle.current().pid() + " " + own.replace(':', ' ') + "\n");

    int status = flotilla.run("kv", "get", "a", "--endpoint", "http://" + other + ",http://" + own, "--data", data.toString());

    assertThat(status).as(flotilla.err()).isZero();
    assertThat(credentials).containsExactly(null, "Bearer secret");
  }

  @ParameterizedTest
  @CsvSource({"get a, http://NODE/login", "get a, http://NODETARGET", "put a x, http://NODETARGET"})
  void aRedirectIsNotFollowedButNamedInTheError(String command, String pattern) throws IOException {
    String location = pattern.replace("NODE", serve(200, _ -> ""));
    String proxy = serve(307, target -> location.replace("TARGET", target));

    assertThat(flotilla.run(("kv " + command + " --endpoint http://" + proxy).split(" "))).isEqualTo(1);
    assertThat(flotilla.err()).contains("redirect to " + location.replace("TARGET", "/v1/kv/a"));
  }
}
