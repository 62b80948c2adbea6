package io.flotilla.cli.common;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.node.LocalToken;
import io.flotilla.text.Printable;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Pause;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Sends requests to the nodes of a cluster, over HTTP. Every node can answer every request, so if one is unreachable, the next is tried.
 * Only {@link #write} and {@link Request#withSession} add a session, which makes it safe to send a change again.
 */
public final class Endpoints {
  private static final int SERVICE_UNAVAILABLE = 503;
  private static final int FIRST_ERROR = 400;
  private static final int ROUNDS = 2;
  private static final Duration RETRY_PAUSE = Duration.ofMillis(200);
  private static final int MAX_CONNECT_MILLIS = 2_000;
  private static final byte[] NO_BODY = new byte[0];

  static {
    // The JDK keeps only one idle connection to each node. Otherwise a retry after a silence could take another dead one.
    System.setProperty("http.maxConnections", "1");
  }

  /** A request, without the node that it is sent to. */
  public record Request(String method, String path, Map<String, String> headers, byte[] body) {
    public Request {
      headers = Map.copyOf(headers);
    }

    public static Request get(String path) {
      return of("GET", path);
    }

    public static Request of(String method, String path) {
      return new Request(method, path, Map.of(), NO_BODY);
    }

    public static Request json(String method, String path, Object body) {
      return new Request(method, path, Map.of("Content-Type", "application/json"), JSON.writeValueAsBytes(body));
    }

    boolean isChange() {
      return !method.equals("GET");
    }

    boolean hasSession() {
      return headers.containsKey("Flotilla-Session");
    }

    /** With it, a node notices if a proxy has turned the key {@code a//b} into {@code a/b}. */
    private long pathChecksum() {
      CRC32 checksum = new CRC32();
      checksum.update(URI.create(path).getPath().getBytes(StandardCharsets.UTF_8));
      return checksum.getValue();
    }

    /** Adds a session, by which the cluster recognises a retry of this request. */
    public Request withSession() {
      return withSession(UUID.randomUUID().toString(), 0);
    }

    /** The same for one of several writes in a session. */
    public Request withSession(String session, long sequence) {
      Map<String, String> more = new HashMap<>(headers);
      more.putIfAbsent("Content-Type", "application/octet-stream"); // otherwise HttpURLConnection declares the value as a form
      more.put("Flotilla-Session", session);
      more.put("Flotilla-Sequence", Long.toString(sequence));
      return new Request(method, path, more, body);
    }
  }

  /**
   * A node's response.
   *
   * @param headers by name in lower case
   */
  public record Answer(int status, Map<String, String> headers, byte[] body) {
    public Answer {
      headers = Map.copyOf(headers);
    }

    public boolean isOk() {
      return status >= 200 && status < 300;
    }

    public JsonNode json() throws IOException {
      return Problem.read(body).orElseThrow(() -> new IOException("the response is not JSON"));
    }

    /** The detail of a problem document, or else the status. */
    public String problem() {
      if (status == HttpURLConnection.HTTP_UNAUTHORIZED) {
        return ("the node needs a valid credential: set %s, or use --token-file, --cert or the node's --data. "
            + "An administrator's token is in the file %s in the node's data folder").formatted(Tokens.VARIABLE, LocalToken.FILE);
      }
      return lacksRoute() ? "the node runs an older version; upgrade it first" : Problem.text(body).orElse("status " + status);
    }

    private boolean lacksRoute() {
      return Problem.read(body).filter(problem -> problem.path("missing").asString().equals("route")).isPresent();
    }

    /** The status for an error message, with the location of a redirect. */
    private String describeStatus() {
      boolean isRedirect = status / 100 == 3 && headers.containsKey("location");
      return "status " + status + (isRedirect ? ", a redirect to " + Printable.line(headers.get("location")) : "");
    }
  }

  /** Reads problem documents (RFC 9457). */
  public static final class Problem {
    private Problem() {}

    /** The document's detail, followed by the outcome of a write. */
    public static Optional<String> text(byte[] body) {
      return read(body).flatMap(problem -> problem.hasNonNull("outcome")
          ? detail(problem).map(text -> text + " (" + problem.path("outcome").asString("") + ")") : detail(problem));
    }

    /** The document's detail, or else its title. */
    public static Optional<String> detail(byte[] body) {
      return read(body).flatMap(Problem::detail);
    }

    private static Optional<String> detail(JsonNode problem) {
      return Optional.ofNullable(problem.path("detail").asString(problem.path("title").asString(null)));
    }

    /** Empty if the body is not JSON. */
    public static Optional<JsonNode> read(byte[] body) {
      try {
        return Optional.of(JSON.readTree(body));
      } catch (JacksonException _) {
        return Optional.empty();
      }
    }
  }

  /** What follows when a request has reached a node, but no response comes. */
  private enum AfterLoss { TRY_NEXT_NODE, FAIL }

  private final List<URI> nodes;
  private final Duration timeout;
  private final Optional<SSLSocketFactory> trusted;
  private final Tokens tokens;
  /** Index of the node that answered last. It is tried first, because an unreachable node can cost a whole timeout. */
  private volatile int first;
  private volatile boolean hasLostChange;

  /**
   * Creates a client of these nodes.
   *
   * @param timeout time limit for each response. After this time in total, no node is tried again
   * @param trusted creates the sockets for HTTPS, instead of the JVM's default factory
   */
  public Endpoints(List<URI> nodes, Duration timeout, Optional<SSLSocketFactory> trusted, Tokens tokens) {
    this.tokens = tokens;
    this.nodes = List.copyOf(nodes);
    this.timeout = timeout;
    this.trusted = trusted;
  }

  /** For a command that sends many small requests at once. Call it before the first request. */
  public static void keepConnections(int count) {
    System.setProperty("http.maxConnections", Integer.toString(count));
  }

  /** A client of the running nodes of a local cluster, with their own tokens. */
  public static Endpoints ofLocal(List<LocalNode> nodes, Duration timeout, Path folder) {
    return new Endpoints(nodes.stream().map(node -> URI.create(node.entry().http())).toList(), timeout, Optional.empty(),
        new Tokens(Optional.empty(), false, Optional.of(folder)));
  }

  /** The same nodes with another time limit. */
  public Endpoints withTimeout(Duration limit) {
    return new Endpoints(nodes, limit, trusted, tokens);
  }

  /** The nodes that accept requests without any name. A node that does not answer is left out. */
  public List<URI> withoutAccessControl() {
    return nodes.stream().filter(node -> {
      try {
        Answer session = new Endpoints(List.of(node), Duration.ofMillis(MAX_CONNECT_MILLIS), trusted, tokens).send(Request.get("/v1/session"));
        return session.isOk() && !session.json().path("accessControl").asBoolean();
      } catch (IOException _) {
        return false;
      }
    }).toList();
  }

  /** One instance for each node, for a request that concerns only the node that gets it. */
  List<Endpoints> each() {
    return nodes.stream().map(node -> new Endpoints(List.of(node), timeout, trusted, tokens)).toList();
  }

  /** The node that has answered last. */
  public URI answeringNode() {
    return nodes.get(first);
  }

  URI firstNode() {
    return nodes.getFirst();
  }

  /** Repeats a request until it is answered, for commands that run for long. Reports the first failure. */
  public Answer untilAnswered(Request request, PrintWriter err) throws InterruptedException {
    for (boolean isFirst = true;; isFirst = false) {
      String problem;
      try {
        Answer answer = send(request);
        if (answer.status() < HttpURLConnection.HTTP_INTERNAL_ERROR) {
          return answer;
        }
        problem = answer.problem();
      } catch (IOException e) {
        problem = e.getMessage();
      }
      if (isFirst) {
        err.println("trying again: " + problem);
      }
      Pause.of(RETRY_PAUSE);
    }
  }

  /** Writes keys. The write is applied at most once, however often it is sent. */
  public Answer write(Request request) throws IOException {
    return send(request.withSession());
  }

  /**
   * Tries one node after another until one gives a response other than 503.
   *
   * @return that response, or else the last 503
   * @throws IOException no node answered in time. If a change reached a node that then did not answer, the message says that the outcome
   *     is unknown, even if other nodes refused the change: they cannot know whether the first node applied it
   */
  public Answer send(Request request) throws IOException {
    return send(request, Optional.empty(), AfterLoss.TRY_NEXT_NODE);
  }

  /**
   * Like {@link #send}, for a body of any size. The caller must close it.
   *
   * @throws CommandFailedException the response reports a problem
   */
  public InputStream download(Request request) throws IOException {
    AtomicReference<InputStream> body = new AtomicReference<>();
    Answer answer = send(request, Optional.of(body::set), AfterLoss.TRY_NEXT_NODE);
    if (!answer.isOk()) {
      throw new CommandFailedException(answer.problem());
    }
    return body.get();
  }

  /** {@code reader} gets the unread body of a successful response. */
  private Answer send(Request request, Optional<Consumer<InputStream>> reader, AfterLoss afterLoss) throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    Attempts attempts = new Attempts(request, reader, afterLoss);
    int begin = first;
    for (int attempt = 0; attempt < nodes.size() || mayAskAgain(attempt, deadline); attempt++) {
      int index = (begin + attempt) % nodes.size();
      Optional<Answer> answer = attempts.tryAt(nodes.get(index));
      if (answer.isPresent()) {
        first = index;
        return answer.get();
      }
    }
    return attempts.lastAnswerOrThrow();
  }

  /** The attempts at one request, with their latest failure of each kind. */
  private final class Attempts {
    private final Request request;
    private final Optional<Consumer<InputStream>> reader;
    private final AfterLoss afterLoss;
    private IOException refused = new IOException("no endpoint");
    private Optional<IOException> insecure = Optional.empty();
    private Optional<IOException> lost = Optional.empty();
    private Optional<Answer> unavailable = Optional.empty();

    Attempts(Request request, Optional<Consumer<InputStream>> reader, AfterLoss afterLoss) {
      this.request = request;
      this.reader = reader;
      this.afterLoss = afterLoss;
    }

    /** Empty after a failure that is worth another attempt. */
    Optional<Answer> tryAt(URI node) throws IOException {
      Optional<String> token = tokens.tokenFor(serverOf(node));
      HttpURLConnection connection = open(node, token, request);
      if (!maybeConnect(node, connection)) {
        return Optional.empty();
      }
      try {
        Answer answer = exchange(connection, request, reader);
        if (answer.status() == HttpURLConnection.HTTP_UNAUTHORIZED && token.isEmpty() && hasTokenForAnother(node)) {
          return Optional.empty();
        }
        return onAnswer(answer);
      } catch (IOException e) {
        lost = Optional.of(new IOException("%s: %s%s".formatted(node, e.getMessage(), request.isChange() ? " (unknown)" : ""), e));
        if (request.isChange()) {
          hasLostChange = true;
        }
        if (afterLoss == AfterLoss.FAIL) {
          throw lost.get();
        }
        return Optional.empty();
      }
    }

    /** With {@code --data} of one node, the command has a token for only one of its endpoints. */
    private boolean hasTokenForAnother(URI node) throws IOException {
      for (URI other : nodes) {
        if (!other.equals(node) && tokens.tokenFor(serverOf(other)).isPresent()) {
          return true;
        }
      }
      return false;
    }

    private boolean maybeConnect(URI node, HttpURLConnection connection) {
      try {
        connection.connect();
        return true;
      } catch (SSLException e) {
        insecure = Optional.of(new IOException("%s: no secure connection (%s); use --cacert to specify the CA certificates to trust"
            .formatted(node, e.getMessage()), e));
      } catch (IOException e) {
        refused = new IOException("%s does not respond".formatted(node), e);
      }
      return false;
    }

    /** A proxy's page counts as a lost response. For a read, its 5xx only means that the cluster is unavailable. */
    private Optional<Answer> onAnswer(Answer answer) throws IOException {
      boolean isFromProxy = Outcomes.isFromProxy(answer);
      if (isFromProxy && (request.isChange() || answer.status() < HttpURLConnection.HTTP_INTERNAL_ERROR)) {
        throw new IOException(answer.describeStatus() + ", not from Flotilla but probably from a proxy");
      }
      if (isFromProxy || answer.status() == SERVICE_UNAVAILABLE) {
        unavailable = Optional.of(answer);
        return Optional.empty();
      }
      return Optional.of(lost.isPresent() ? Outcomes.afterLostCopy(request, answer) : answer);
    }

    Answer lastAnswerOrThrow() throws IOException {
      if (unavailable.isPresent() && (lost.isEmpty() || !request.isChange())) {
        return unavailable.get();
      }
      throw lost.orElse(insecure.orElse(refused));
    }
  }

  /** Whether a change has reached a node that then did not answer. */
  boolean hasLostChange() {
    return hasLostChange;
  }

  /** Like {@link #send}, but tries the next node only if the change has certainly not been applied. */
  public Answer sendAtMostOnce(Request request) throws IOException {
    return send(request, Optional.empty(), AfterLoss.FAIL);
  }

  private boolean mayAskAgain(int attempt, long deadline) {
    return attempt < nodes.size() * ROUNDS && System.nanoTime() - deadline < 0;
  }

  /** Where a connection to the node ends. Empty if a proxy chooses that, or if the host is unknown. */
  private static Optional<InetSocketAddress> serverOf(URI node) throws IOException {
    if (ProxySelector.getDefault().select(node).getFirst().type() != Proxy.Type.DIRECT) {
      return Optional.empty();
    }
    InetSocketAddress server = new InetSocketAddress(node.getHost(), node.getPort() < 0 ? node.toURL().getDefaultPort() : node.getPort());
    return server.isUnresolved() ? Optional.empty() : Optional.of(server);
  }

  /** Uses the JDK's old HTTP client. The new one takes a quarter of a second to load, which is most of a command's run time. */
  private HttpURLConnection open(URI node, Optional<String> token, Request request) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) node.resolve(request.path()).toURL().openConnection();
    if (connection instanceof HttpsURLConnection secure) {
      trusted.ifPresent(secure::setSSLSocketFactory);
    }
    connection.setInstanceFollowRedirects(false); // Otherwise a proxy's login page could pass for a value.
    connection.setRequestProperty("Flotilla-Path-Checksum", Long.toString(request.pathChecksum()));
    connection.setConnectTimeout((int) Math.min(timeout.toMillis(), MAX_CONNECT_MILLIS));
    connection.setReadTimeout((int) timeout.toMillis());
    token.ifPresent(secret -> connection.setRequestProperty("Authorization", "Bearer " + secret));
    connection.setRequestMethod(request.method());
    request.headers().forEach(connection::setRequestProperty);
    if (request.isChange()) {
      connection.setDoOutput(true);
      connection.setFixedLengthStreamingMode(request.body().length); // also disables the client's own retries
    }
    return connection;
  }

  private static Answer exchange(HttpURLConnection connection, Request request, Optional<Consumer<InputStream>> reader)
      throws IOException {
    if (request.isChange()) {
      try (OutputStream out = connection.getOutputStream()) {
        out.write(request.body());
      }
    }
    int status = connection.getResponseCode();
    Map<String, String> headers = new HashMap<>();
    connection.getHeaderFields().forEach((name, values) -> {
      if (name != null) { // the status line
        headers.put(name.toLowerCase(Locale.ROOT), values.getFirst());
      }
    });
    if (status == HttpURLConnection.HTTP_OK && reader.isPresent()) {
      reader.get().accept(connection.getInputStream());
      return new Answer(status, headers, NO_BODY);
    }
    try (InputStream in = status < FIRST_ERROR ? connection.getInputStream() : connection.getErrorStream()) {
      return new Answer(status, headers, in == null ? NO_BODY : in.readAllBytes());
    }
  }

  /** Encodes text as one segment of a path, or as the value of a query parameter. */
  public static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /**
   * Returns the body of a successful response.
   *
   * @throws CommandFailedException the response reports a problem
   */
  public static JsonNode ok(Answer answer) throws IOException {
    if (!answer.isOk()) {
      throw new CommandFailedException(answer.problem());
    }
    return answer.json();
  }
}
