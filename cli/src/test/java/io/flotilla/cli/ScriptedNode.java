package io.flotilla.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** A fake node that gives prepared answers: a status, a space, and a body with single quotes. */
final class ScriptedNode implements AutoCloseable {
  /** Closes the connection instead, as a node does that dies. */
  static final String NO_ANSWER = "";

  private static final List<String> NUMBERS = List.of("Flotilla-Sequence", "Flotilla-Incarnation", "Flotilla-Revision");

  /** Method, target, and the sequence number, incarnation or revision if there is one. */
  final List<String> requests = new CopyOnWriteArrayList<>();
  /** The bodies of the requests, with single quotes. */
  final List<String> bodies = new CopyOnWriteArrayList<>();
  private final Queue<String> answers = new ConcurrentLinkedQueue<>();
  private final HttpServer server;

  ScriptedNode() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::answer);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.start();
  }

  /** A node's error always has an outcome, unlike that of a proxy. */
  static String refusal(int status) {
    return status + " {'outcome':'not-applied'}";
  }

  /** The same for tests that have their own server. */
  static void refuse(HttpExchange exchange, int status) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write("{\"outcome\":\"not-applied\"}".getBytes(StandardCharsets.UTF_8));
    }
  }

  /** Runs a command with this node, and returns its exit status. */
  int run(CapturedCommandLine flotilla, String line, String... responses) {
    answers.addAll(List.of(responses));
    return flotilla.run((line + " --endpoint http://127.0.0.1:" + server.getAddress().getPort()).split(" "));
  }

  private void answer(HttpExchange exchange) throws IOException {
    String numbers = NUMBERS.stream().map(exchange.getRequestHeaders()::getFirst).filter(Objects::nonNull)
        .map(number -> " " + number).collect(Collectors.joining());
    requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + numbers);
    bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8).replace('"', '\''));
    String[] answer = answers.remove().split(" ", 2);
    if (!answer[0].equals(NO_ANSWER)) {
      byte[] body = answer[1].replace('\'', '"').getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(Integer.parseInt(answer[0]), body.length);
      exchange.getResponseBody().write(body);
    }
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
