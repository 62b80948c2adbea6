package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code recover} with a fake node. */
class RecoverCommandTest {
  private final CapturedCommandLine flotilla = new CapturedCommandLine();

  @Test
  void theResultHasTheGroupsOfAllRequests() throws IOException {
    assertThat(run("--lost n1,n2 --yes --json", "{'detail':'g1 has no leader yet','recovering':['g1','meta']}",
        "{'recovered':['g1'],'unrecoverable':[]}")).isZero();

    assertThat(flotilla.out()).isEqualToIgnoringNewLines("{\"recovered\":[\"g1\",\"meta\"],\"unrecoverable\":[]}");
    assertThat(flotilla.err()).contains("g1 has no leader yet");
  }

  @Test
  void anUnrecoverableGroupFailsTheCommand() throws IOException {
    assertThat(run("--lost n1 --yes", "{'recovered':['meta'],'unrecoverable':['g2']}")).isEqualTo(1);

    assertThat(flotilla.out()).contains("Recovered: meta.");
    assertThat(flotilla.err()).contains("Unrecoverable: g2.", "flotilla backup salvage");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"--yes | --lost", "--lost , --yes | at least one", "--lost n1,n1 --yes | only once",
      "--lost N1 --yes | lower-case", "--lost n1,,n2 --yes | lower-case"})
  void badNamesAreWrongUsage(String options, String reason) throws IOException {
    assertThat(run(options)).isEqualTo(2);
    assertThat(flotilla.err()).contains(reason);
  }

  /** The node gives these answers in turn: the last with status 200, and the others with 202. */
  private int run(String options, String... answers) throws IOException {
    Iterator<String> bodies = List.of(answers).iterator();
    HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/v1/cluster/recover", exchange -> {
      try (exchange) {
        byte[] body = bodies.next().replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(bodies.hasNext() ? 202 : 200, body.length);
        exchange.getResponseBody().write(body);
      }
    });
    node.start();
    try {
      return flotilla.run("recover %s --endpoint http://127.0.0.1:%s".formatted(options, node.getAddress().getPort()).split(" "));
    } finally {
      node.stop(0);
    }
  }
}
