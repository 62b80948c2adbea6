package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.flotilla.backup.BadFileException;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Retries;
import io.flotilla.kv.Key;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class RoomTest {
  private static final String FULL_QUOTA = """
      {"quotas":[{"prefix":"a/","limit":{"bytes":1000},"used":{"bytes":1000,"keys":3}}]}""";
  private static final String NO_QUOTAS = "{'quotas':[]}";
  private static final Optional<byte[]> STORED = Optional.of(new byte[100]);

  private static final class Options {
    @CommandLine.Mixin
    EndpointOptions endpoints;
  }

  @Test
  void aValueThatShrinksMakesNoRoomForALaterOne() throws IOException {
    Room room = roomOf(FULL_QUOTA, "");
    room.book(entryIn(1), STORED, 10);
    room.book(entryIn(2), STORED, 100);

    assertThatThrownBy(() -> room.book(entryIn(3), STORED, 101))
        .isInstanceOf(BadFileException.class).hasMessageStartingWith("line 3: the quota of 'a/'");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      3000 | {'replicas':1,'freeBytes':3000}
      3000 | {'replicas':1,'freeBytes':0}, {'replicas':1,'freeBytes':9000}, {'replicas':1,'freeBytes':3000}
      3000 | {'replicas':1,'freeBytes':9000}, {'replicas':1,'freeBytes':3000}, {'replicas':1,'freeBytes':9000,'witness':true}
      9000 | {'replicas':1,'freeBytes':9000}, {'replicas':0,'freeBytes':0}, {'replicas':1,'freeBytes':null}
      """)
  void theStoreHasTheRoomOfAMajorityOfItsNodes(int freeBytes, String nodes) throws IOException {
    Room room = roomOf(NO_QUOTAS, nodes);
    int fitting = freeBytes / 1000;
    for (int line = 0; line < fitting; line++) {
      room.book(entryIn(line), Optional.empty(), 850);
      room.book(entryIn(line), STORED, 100);
    }

    assertThatThrownBy(() -> room.book(entryIn(fitting), Optional.empty(), 850)).hasMessageStartingWith("line %d: the store has", fitting);
  }

  private static Entry entryIn(int line) {
    return new Entry("line " + line, Key.of("a/" + line), new byte[0]);
  }

  private static Room roomOf(String quotas, String nodes) throws IOException {
    HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    node.createContext("/v1/quotas", exchange -> answer(exchange, quotas));
    node.createContext("/v1/nodes", exchange -> answer(exchange, "{'nodes':[%s]}".formatted(nodes)));
    node.start();
    try {
      EndpointOptions options =
          CommandLine.populateCommand(new Options(), "--endpoint", "http://127.0.0.1:" + node.getAddress().getPort()).endpoints;
      return new Room(new Retries(options.open(), Retries.USUAL_LIMIT, new PrintWriter(new StringWriter())));
    } finally {
      node.stop(0);
    }
  }

  private static void answer(HttpExchange exchange, String body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(body.replace('\'', '"').getBytes(UTF_8));
    }
  }
}
