package io.flotilla.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** A fake node that gives prepared answers: a status, a space, and a body with single quotes. */
final class ScriptedNode implements AutoCloseable {
  /** Closes the connection instead, as a node does that dies. */
  static final String NO_ANSWER = "";

  /** Method, target, and the sequence number if there is one. */
  final List<String> requests = new CopyOnWriteArrayList<>();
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

  /** Runs a command with this node, and returns its exit status. */
  int run(CapturedCommandLine flotilla, String line, String... responses) {
    answers.addAll(List.of(responses));
    return flotilla.run((line + " --endpoint http://127.0.0.1:" + server.getAddress().getPort()).split(" "));
  }

  private void answer(HttpExchange exchange) throws IOException {
    String sequence = exchange.getRequestHeaders().getFirst("Flotilla-Sequence");
    requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + (sequence == null ? "" : " " + sequence));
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
