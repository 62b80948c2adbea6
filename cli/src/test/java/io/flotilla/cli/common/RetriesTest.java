package io.flotilla.cli.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** When a request is repeated, and when that ends. */
class RetriesTest {
  private final StringWriter err = new StringWriter();
  private final AtomicInteger refusals = new AtomicInteger();
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", exchange -> {
      try (exchange) {
        exchange.sendResponseHeaders(refusals.getAndDecrement() > 0 ? 503 : 200, -1);
      }
    });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void anUnavailableClusterIsAskedAgainAndReportedOnce() throws IOException {
    refusals.set(5);

    assertThat(retries(Duration.ofMinutes(3)).send(Request.get("/")).isOk()).isTrue();
    assertThat(err.toString().lines()).singleElement().asString().startsWith("trying again").endsWith("status 503");
  }

  @Test
  void theLastProblemIsReportedAfterTheLimit() {
    refusals.set(Integer.MAX_VALUE);

    assertThatThrownBy(() -> retries(Duration.ofMillis(1)).send(Request.get("/"))).hasMessage("status 503");
  }

  @Test
  void aNodeThatHasNeverAnsweredIsNotAskedAgain() {
    server.createContext("/silent", HttpExchange::close);

    assertThatThrownBy(() -> retries(Duration.ofMinutes(3)).send(Request.get("/silent")))
        .isInstanceOf(CommandFailedException.class).hasMessageStartingWith("http://127.0.0.1:");
    assertThat(err.toString()).isEmpty();
  }

  private Retries retries(Duration limit) throws IOException {
    Options options = CommandLine.populateCommand(new Options(),
        "--endpoint", "http://127.0.0.1:" + server.getAddress().getPort(), "--timeout", "180");
    return new Retries(options.endpoints.open(), limit, new PrintWriter(err));
  }

  static final class Options {
    @Mixin
    private EndpointOptions endpoints;
  }
}
