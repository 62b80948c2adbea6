package io.flotilla.cli.simulator;

import static io.flotilla.cli.common.Json.JSON;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.flotilla.cli.common.NodeConfig;
import io.flotilla.http.ConsoleFile;
import io.flotilla.simulation.kernel.Kernel;
import io.flotilla.simulation.scenario.all.Scenarios;
import io.flotilla.simulation.theatre.Catalogue;
import io.flotilla.simulation.theatre.InjectedFault;
import io.flotilla.simulation.theatre.Recording;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Serves the console on loopback, and computes the runs that its theatre asks for, one at a time. */
final class TheatreServer {
  private static final String JSON_TYPE = "application/json";
  private static final List<String> OTHER_SITES = List.of("cross-site", "same-site");
  private static final Pattern LOOPBACK = Pattern.compile("(localhost|127\\.0\\.0\\.1)(:[0-9]+)?");

  private TheatreServer() {}

  /** Starts the server, and returns its URL. */
  static String start(int port) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0, "/", TheatreServer::handle);
    server.setExecutor(Executors.newSingleThreadExecutor(Kernel.threads()));
    server.start();
    return "http://%s:%d/".formatted(NodeConfig.HOST, server.getAddress().getPort());
  }

  static String lines(List<Map<String, Object>> records) {
    StringBuilder lines = new StringBuilder();
    for (Map<String, Object> record : records) {
      lines.append(JSON.writeValueAsString(record)).append('\n');
    }
    return lines.toString();
  }

  private static void handle(HttpExchange exchange) throws IOException {
    URI uri = exchange.getRequestURI();
    try {
      if (uri.getPath().startsWith("/v1/") && exchange.getRequestHeaders().getOrDefault("Sec-Fetch-Site", List.of()).stream().anyMatch(OTHER_SITES::contains)) {
        throw new IllegalArgumentException("origin: other websites must not start runs");
      }
      // Otherwise a website could reach this server by pointing its own name at the loopback address.
      if (!LOOPBACK.matcher(Objects.toString(exchange.getRequestHeaders().getFirst("Host"))).matches()) {
        throw new IllegalArgumentException("Host: must be localhost or 127.0.0.1");
      }
      send(exchange, HttpURLConnection.HTTP_OK, switch (uri.getPath()) {
        // The console asks for its session first. This answer tells it that there is a simulation and no cluster.
        case "/v1/session" -> json(Map.of("scenarios", Catalogue.entries()));
        case "/v1/run" -> new ConsoleFile("application/x-ndjson", lines(run(uri)).getBytes(StandardCharsets.UTF_8));
        default -> ConsoleFile.at(uri.getPath()).orElseThrow(() -> new IllegalArgumentException("path: not found"));
      });
    } catch (IllegalArgumentException refused) {
      send(exchange, HttpURLConnection.HTTP_BAD_REQUEST, json(Map.of("detail", refused.getMessage())));
    }
  }

  private static List<Map<String, Object>> run(URI uri) {
    String name = parameter(uri, "scenario");
    String seed = parameter(uri, "seed");
    if (!seed.matches("[0-9]{1,18}")) {
      throw new IllegalArgumentException("seed '%s': must be a whole number of up to 18 digits".formatted(seed));
    }
    return Recording.of(Scenarios.find(name).orElseThrow(() -> new IllegalArgumentException("there is no scenario '%s'".formatted(name))),
        Long.parseLong(seed), InjectedFault.parse(parameter(uri, "faults")));
  }

  private static String parameter(URI uri, String name) {
    return Stream.ofNullable(uri.getRawQuery()).flatMap(query -> Stream.of(query.split("&"))).filter(pair -> pair.startsWith(name + "=")).findFirst()
        .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8)).orElse("");
  }

  private static ConsoleFile json(Object document) {
    return new ConsoleFile(JSON_TYPE, JSON.writeValueAsBytes(document));
  }

  private static void send(HttpExchange exchange, int status, ConsoleFile file) throws IOException {
    try (exchange) {
      ConsoleFile.HEADERS.forEach(exchange.getResponseHeaders()::set);
      exchange.getResponseHeaders().set("Content-Type", file.contentType());
      exchange.sendResponseHeaders(status, file.content().length);
      exchange.getResponseBody().write(file.content());
    }
  }
}
