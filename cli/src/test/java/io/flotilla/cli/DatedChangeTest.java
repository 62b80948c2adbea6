package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.flotilla.cluster.registry.RegistryCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which number the copies of an operator's change carry. The fake node's number grows with each read. */
class DatedChangeTest {
  private static final int LOST = 0;
  private static final String SHOP = "{'name':'shop','read':['a/'],'write':['b/'],'jobs':true}";

  private final CapturedCommandLine flotilla = new CapturedCommandLine();
  private final List<String> numbers = new CopyOnWriteArrayList<>();
  private final AtomicInteger number = new AtomicInteger();

  /** The statuses answer the copies of the change. Returns the exit status. */
  private int run(String command, Integer... statuses) throws IOException {
    Iterator<Integer> next = List.of(statuses).iterator();
    HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext("/", exchange -> {
      try (exchange) {
        if (exchange.getRequestMethod().equals("GET")) {
          answer(exchange, 200, "{'number':%d,'groups':['g2'],'names':[{'name':'app'},%s]}"
              .formatted(number.incrementAndGet(), SHOP));
        } else {
          numbers.add(exchange.getRequestHeaders().getFirst("Flotilla-As-Of"));
          answer(exchange, next.next(), "{'detail':'it has %s'}".formatted(RegistryCommand.AsOf.OUTDATED));
        }
      }
    });
    node.start();
    try {
      return flotilla.run((command + " --endpoint http://127.0.0.1:" + node.getAddress().getPort()).split(" "));
    } finally {
      node.stop(0);
    }
  }

  private static void answer(HttpExchange exchange, int status, String json) throws IOException {
    if (status != LOST) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"groups remove g2", "groups members g2 --voters n1", "groups unpin g2", "nodes remove n1", "nodes repair n1",
      "nodes drain n1", "nodes resume n1", "nodes pause n1 --for 1h", "shards move s1 --to g2", "shards split s1", "shards merge s1",
      "shards unpin s1", "access remove app", "access add app"})
  void aChangeKeepsItsNumberOnceACopyIsLost(String command) throws IOException {
    assertThat(run(command, LOST, 409)).isEqualTo(1);
    assertThat(numbers).containsExactly("1", "1");
  }

  @ParameterizedTest
  @CsvSource({"access add shop --token, jobs", "access add shop --jobs --read a/ --read b/, write", "access add shop --jobs --write a/, b/"})
  void aChangeThatWouldDropAPermissionIsNotSent(String command, String dropped) throws IOException {
    assertThat(run(command, 400)).isEqualTo(1);
    assertThat(numbers).isEmpty();
    assertThat(flotilla.err()).contains(dropped, "--replace");
  }

  @ParameterizedTest
  @ValueSource(strings = {"access add shop --replace", "access add shop --admin", "access add shop --jobs --write a --write b/"})
  void aChangeThatDropsNothingOrNamesItIsSent(String command) throws IOException {
    run(command, 400);
    assertThat(numbers).hasSize(1);
  }

  @Test
  void aChangeThatWasOnlyOvertakenBeginsAgain() throws IOException {
    assertThat(run("groups members g2 --voters n1", 409, 202, 409)).isEqualTo(1);
    assertThat(numbers).containsExactly("1", "2", "2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"groups remove g3", "access remove other"})
  void theRemovalOfAnUnknownThingIsNotSent(String command) throws IOException {
    assertThat(run(command)).isEqualTo(1);
    assertThat(flotilla.err()).contains("does not exist");
    assertThat(numbers).isEmpty();
  }
}
