package io.flotilla.scenarios.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.http.ApiContract;
import io.flotilla.node.LocalToken;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Sends the requests and runs the commands of exchanges. It sets the variables {@code url}, {@code etcdUrl} and
 * {@code folder}. Paths below {@code /v3/} go to etcd's port.
 */
final class Player implements AutoCloseable {
  private static final List<String> HEADERS = List.of("Content-Type", "ETag", "Flotilla-Version", "Location", "Allow",
      "Set-Cookie", "WWW-Authenticate", "Flotilla-Cacheable", "Flotilla-Offset");
  /** These recorded commands leave out parts of their cluster. Since 2.0.0, an option must name those. */
  private static final Map<String, String> NAMED_LOSSES = Map.of(
      "backup create shop.gz --json", " --without files",
      "backup salvage rescued.gz .flotilla/n1 --base shop.gz", " --without files,registers");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");

  private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Map<String, String> variables = new HashMap<>();
  private final URI url;
  private final URI s3Url;
  private final URI etcdUrl;
  private final Path nodeFolder;
  private final Path workingFolder;

  /** Requests have the local token of the node in {@code nodeFolder}, unless they have their own. */
  Player(URI url, URI s3Url, URI etcdUrl, Path nodeFolder, Path workingFolder) {
    this.url = url;
    this.s3Url = s3Url;
    this.etcdUrl = etcdUrl;
    this.nodeFolder = nodeFolder;
    this.workingFolder = workingFolder;
  }

  /** Fails at the first answer that differs from the recorded one. */
  void replay(Path file) throws IOException, InterruptedException {
    replay(file.toString(), Exchange.readAll(file));
  }

  void replay(String source, List<Exchange> exchanges) throws IOException, InterruptedException {
    for (Exchange exchange : exchanges) {
      Answer answer = play(exchange);
      assertThat(Differences.between(exchange.answer(), answer.toJson(exchange), exchange.varies())).as("""
          %s: the answer to '%s' has changed. Programs rely on its status and fields, so keep them. You may add fields.
          Today: %s""", source, exchange.title(), answer).isEmpty();
      keep(exchange, answer);
    }
  }

  /** Returns the exchanges with today's answers. */
  List<Exchange> record(List<Exchange> script) throws IOException, InterruptedException {
    List<Exchange> answered = new ArrayList<>();
    for (Exchange exchange : script) {
      Answer answer = play(exchange);
      answered.add(exchange.withAnswer(answer.toJson(exchange)));
      keep(exchange, answer);
    }
    return answered;
  }

  /** Like {@link #record}, but each request must succeed, unless its line has an answer with another status. */
  List<Exchange> succeed(String script) throws IOException, InterruptedException {
    List<Exchange> answered = new ArrayList<>();
    for (Exchange line : Exchange.parseAll(script)) {
      answered.addAll(record(List.of(line)));
      JsonNode answer = answered.getLast().answer();
      var status = assertThat(answer.path("status").asInt()).as("%s: %s", line.title(), answer);
      if (line.answer() != null && line.answer().has("status")) {
        status.isEqualTo(line.answer().path("status").asInt());
      } else {
        status.isBetween(200, 299);
      }
    }
    return answered;
  }

  /** Does what {@code flotilla upgrade finish} does. Returns once all groups have today's level. */
  void finishUpgrade() throws IOException, InterruptedException {
    succeed("""
        {"request":"POST /v1/cluster/upgrade","until":"finished.:true"}
        {"request":"GET /v1/cluster/upgrade","until":"finished.:true"}""");
  }

  /** Replaces the variables that answers have set. The others stay, because a later node has other ports. */
  String expandKept(String text) {
    return expand(text, variables);
  }

  private String expand(String text) {
    return expand(expandKept(text),
        Map.of("url", url.toString(), "etcdUrl", etcdUrl.toString(), "folder", workingFolder.toString()));
  }

  private static String expand(String text, Map<String, String> values) {
    return VARIABLE.matcher(text)
        .replaceAll(name -> Matcher.quoteReplacement(values.getOrDefault(name.group(1), name.group())));
  }

  private void keep(Exchange exchange, Answer answer) {
    exchange.keep().forEach((name, pattern) -> variables.put(name,
        Pattern.compile(pattern).matcher(answer.text()).results().findFirst()
            .orElseThrow(() -> new AssertionError("%s: no %s in %s".formatted(exchange.title(), pattern, answer)))
            .group(1)));
  }

  private Answer play(Exchange exchange) throws IOException, InterruptedException {
    for (Map.Entry<String, String> file : exchange.files().entrySet()) {
      Files.writeString(workingFolder.resolve(file.getKey()), expand(file.getValue()));
    }
    if (exchange.kill() != null) {
      LocalCluster.of(nodeFolder.getParent()).kill(exchange.kill());
    }
    if (exchange.request() != null) {
      HttpRequest request = exchange.s3Key() == null ? request(exchange) : s3Request(exchange);
      return untilFinal(exchange, () -> send(request, exchange));
    }
    if (LocalCommandLine.supports(exchange.command())) {
      return untilFinal(exchange, () -> runHere(exchange));
    }
    return runProcess(exchange);
  }

  private static Answer untilFinal(Exchange exchange, Callable<Answer> attempt) {
    return Await.value("the final answer to " + exchange, () -> {
      Answer answer = attempt.call();
      // An election on a busy machine may cause a 503. The request was not applied then.
      if (answer.status() == 503 || (exchange.until() != null && !isComplete(exchange, answer.text()))) {
        throw new IOException("the last answer was " + answer);
      }
      return Optional.of(answer);
    });
  }

  private static boolean isComplete(Exchange exchange, String text) {
    return Pattern.compile(exchange.until()).matcher(text).find();
  }

  private List<String> argumentsOf(Exchange exchange) {
    // Before 2.0.0, naming the folder of a snapshot as --log-dir accepted the lack of logs. Now only an option that names the loss does.
    String command = exchange.command().replaceFirst("^zk import (\\S+) --log-dir \\1\\b", "$0 --without-last-writes")
        + NAMED_LOSSES.getOrDefault(exchange.command(), "");
    return Stream.of(command.split(" ")).map(this::expand).toList();
  }

  private Answer runHere(Exchange exchange) {
    Stream<String> cluster = Stream.of("--data", nodeFolder.getParent().toString(), "--timeout", "60");
    return LocalCommandLine.run(Stream.concat(argumentsOf(exchange).stream(), cluster).toList());
  }

  private Answer runProcess(Exchange exchange) throws IOException, InterruptedException {
    String[] arguments = argumentsOf(exchange).toArray(String[]::new);
    if (exchange.until() == null) {
      Cli.Result result = arguments[0].equals("node")
          ? Cli.node(workingFolder, List.of(arguments).subList(1, arguments.length)) : Cli.run(workingFolder, arguments);
      return new Answer(result.status(), Map.of(), result.out(), result.err());
    }
    Path output = Files.createTempFile(workingFolder, "cli", ".out");
    Process process = Cli.start(workingFolder, output, arguments);
    try {
      return new Answer(0, Map.of(), Await.value("the output of " + exchange + " in " + output,
          () -> Optional.of(Files.readString(output)).filter(text -> isComplete(exchange, text))), "");
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private Answer send(HttpRequest request, Exchange exchange) throws IOException, InterruptedException {
    HttpResponse<InputStream> response = http.send(request, HttpResponse.BodyHandlers.ofInputStream());
    Map<String, String> headers = new TreeMap<>();
    HEADERS.forEach(name -> response.headers().firstValue(name).ifPresent(value -> headers.put(name, value)));
    try (InputStream body = response.body()) {
      boolean isStream = headers.getOrDefault("Content-Type", "").startsWith("text/event-stream");
      String text = isStream ? readEvents(exchange, body) : new String(body.readAllBytes(), UTF_8);
      if (request.uri().getPort() == url.getPort()) {
        ApiContract.check(new ApiContract.Request(request.method(), request.uri().toString(), bodyOf(exchange)),
            new ApiContract.Response(response.statusCode(), response.headers(), text));
      }
      return new Answer(response.statusCode(), headers, text, "");
    }
  }

  /** A stream sends progress every 15 s, so the time limit is checked even if the events never come. */
  private static String readEvents(Exchange exchange, InputStream stream) throws IOException {
    long deadline = System.nanoTime() + Await.LIMIT.toNanos();
    ByteArrayOutputStream events = new ByteArrayOutputStream();
    for (int next = stream.read(); next >= 0 && System.nanoTime() - deadline < 0; next = stream.read()) {
      events.write(next);
      if (isComplete(exchange, events.toString(UTF_8))) {
        break;
      }
    }
    return events.toString(UTF_8);
  }

  private HttpRequest request(Exchange exchange) throws IOException {
    String[] line = expand(exchange.request()).split(" ", 2);
    URI port = line[1].startsWith("/v3/") ? etcdUrl : url;
    HttpRequest.Builder request = HttpRequest.newBuilder(port.resolve(line[1])).timeout(Await.LIMIT);
    Path token = nodeFolder.resolve(LocalToken.FILE);
    if (Files.exists(token)) {
      request.header("Authorization", "Bearer " + Files.readString(token).strip());
    }
    if (exchange.body() != null && !exchange.body().isString()) {
      request.header("Content-Type", "application/json");
    }
    exchange.headers().forEach((name, value) -> request.setHeader(name, expand(value)));
    return request.method(line[0], HttpRequest.BodyPublishers.ofString(bodyOf(exchange))).build();
  }

  private HttpRequest s3Request(Exchange exchange) {
    String[] line = expand(exchange.request()).split(" ", 2);
    return S3Key.parse(expand(exchange.s3Key())).sign(line[0], s3Url.resolve(line[1]), exchange.headers(), bodyOf(exchange));
  }

  private String bodyOf(Exchange exchange) {
    JsonNode body = exchange.body();
    return body == null ? "" : expand(body.isString() ? body.asString() : body.toString());
  }

  /** Sends a request whose answer never comes, because the node is stopped before that. */
  void begin(Exchange exchange) throws IOException {
    var _ = http.sendAsync(request(exchange), HttpResponse.BodyHandlers.discarding());
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
