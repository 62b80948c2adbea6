package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code flotilla files cp} and {@code append} against servers that misbehave. */
class FilesCopyFailuresTest {
  /** The ETag is the MD5 of "abc". */
  private static final String LISTING = """
      <ListBucketResult><Contents><Key>a</Key><Size>3</Size><LastModified>2027-01-01T00:00:00Z</LastModified>
      <ETag>"900150983cd24fb0d6963f7d28e17f72"</ETag></Contents></ListBucketResult>""";

  private final CapturedCommandLine cli = new CapturedCommandLine();
  private final List<HttpServer> nodes = new ArrayList<>();

  @TempDir
  Path data;

  @TempDir
  Path folder;

  @AfterEach
  void stopNodes() {
    nodes.forEach(node -> node.stop(0));
  }

  @Test
  void aDownloadContinuesAtTheNextNodeAfterSilenceAndOverload() throws IOException {
    addNodeWithObject(exchange -> exchange.sendResponseHeaders(206, 3));
    addNodeWithObject(exchange -> reply(exchange, 503, "<Error><Code>SlowDown</Code></Error>"));
    addNodeWithObject(exchange -> reply(exchange, 206, "abc"));

    assertThat(copy("s3://docs/a", folder, 2)).as(cli.err()).isZero();
    assertThat(folder.resolve("a")).hasContent("abc");
  }

  @Test
  void aDamagedDownloadLeavesOnlyTheOldFile() throws IOException {
    Path file = Files.writeString(folder.resolve("a"), "old");
    addNodeWithObject(exchange -> reply(exchange, 206, "abd"));

    assertThat(copy("s3://docs/a", file, 60)).isOne();
    assertThat(cli.err()).contains("damaged");
    assertThat(file).hasContent("old");
    assertThat(folder.toFile().list()).containsExactly("a");
  }

  @Test
  void anInterruptAbortsTheUpload() throws IOException {
    Thread command = Thread.currentThread();
    List<String> methods = new CopyOnWriteArrayList<>();
    addNode(exchange -> {
      methods.add(exchange.getRequestMethod());
      if (exchange.getRequestMethod().equals("PUT")) {
        command.interrupt();
      } else {
        reply(exchange, 200, "<InitiateMultipartUploadResult><UploadId>7</UploadId></InitiateMultipartUploadResult>");
      }
    });

    int status = copy(Files.write(folder.resolve("a"), new byte[8 << 20]), "s3://docs", 60);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(status).isOne();
    assertThat(methods).containsExactly("POST", "PUT", "DELETE");
  }

  @Test
  void anAppendKeepsItsTokenAtTheNextNode() throws IOException {
    List<String> tokens = new CopyOnWriteArrayList<>();
    for (int status : List.of(503, 200)) {
      addNode(exchange -> reply(exchange, 200, "<FlotillaExtensions/>"));
      nodes.getLast().createContext("/docs/a", exchange -> {
        tokens.add(exchange.getRequestHeaders().getFirst("x-amz-client-token"));
        exchange.getResponseHeaders().set("Flotilla-Offset", "7");
        reply(exchange, status, "");
      });
    }

    assertThat(run("append", Files.writeString(folder.resolve("a"), "new"), "s3://docs/a", 60)).as(cli.err()).isZero();
    assertThat(cli.out()).isEqualTo("7\n");
    assertThat(tokens).hasSize(2).doesNotContainNull().containsOnly(tokens.getFirst());
  }

  @Test
  void aServerThatIgnoresUnknownParametersGetsNoAppend() throws IOException {
    AtomicBoolean isReplaced = new AtomicBoolean();
    addNodeWithObject(exchange -> {
      isReplaced.set(true);
      reply(exchange, 200, "");
    });

    assertThat(run("append", Files.writeString(folder.resolve("a"), "new"), "s3://docs/a", 60)).isOne();
    assertThat(cli.err()).contains("must be Flotilla's S3 port");
    assertThat(isReplaced).isFalse();
  }

  private int copy(Object source, Object target, int timeoutSeconds) throws IOException {
    return run("cp", source, target, timeoutSeconds);
  }

  private int run(String command, Object source, Object target, int timeoutSeconds) throws IOException {
    Files.writeString(data.resolve("s3-credentials"), "[default]\naws_access_key_id=ID\naws_secret_access_key=secret");
    String endpoints = nodes.stream().map(node -> "http://127.0.0.1:" + node.getAddress().getPort()).collect(Collectors.joining(","));
    return cli.run("files", command, source.toString(), target.toString(), "--endpoint=" + endpoints, "--data=" + data,
        "--timeout=" + timeoutSeconds);
  }

  private void addNodeWithObject(HttpHandler onGet) throws IOException {
    addNode(exchange -> reply(exchange, 200, LISTING));
    nodes.getLast().createContext("/docs/a", onGet);
  }

  private void addNode(HttpHandler handler) throws IOException {
    nodes.add(HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", handler));
    nodes.getLast().start();
  }

  private static void reply(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, body.length());
      exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    }
  }
}
