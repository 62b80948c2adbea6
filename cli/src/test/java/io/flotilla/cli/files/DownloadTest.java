package io.flotilla.cli.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.flotilla.signer.ClientKey;
import io.flotilla.signer.S3Target;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Downloads from a server whose objects fail as their keys say. */
class DownloadTest {
  private static final String MD5_OF_A = "0cc175b9c0f1b6a831c399e269772661";

  private final StringWriter messages = new StringWriter();
  private final PrintWriter err = new PrintWriter(messages);
  private HttpServer server;
  private S3Transport transport;

  @TempDir
  Path folder;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", DownloadTest::answer);
    server.start();
    S3Target target = new S3Target(List.of(URI.create("http://127.0.0.1:" + server.getAddress().getPort())), new ClientKey("a", "b"), "c");
    transport = new S3Transport(target, S3RouteTest.DIRECT, Duration.ofSeconds(30), Duration.ZERO, err);
  }

  @AfterEach
  void stop() {
    transport.close();
    server.stop(0);
  }

  @Test
  void anUnreadableObjectDoesNotEndTheBatch() {
    assertThatThrownBy(() -> copy("lost", "cut", "wrong", "good")).hasMessage("copied 1 object; 3 failed");
    assertThat(messages.toString()).contains("docs/lost", "docs/cut", "docs/wrong");
    assertThat(folder.toFile().list()).containsExactly("good");
  }

  @Test
  void aStoreThatIsGoneEndsTheBatch() {
    server.stop(0);
    assertThatThrownBy(() -> copy("one", "two")).hasMessageContaining("does not respond");
  }

  @Test
  void aProtectedFileAndADanglingLinkStay() throws IOException {
    Path file = Files.setPosixFilePermissions(Files.writeString(folder.resolve("file"), "old"), PosixFilePermissions.fromString("r--r--r--"));
    Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("missing"));

    assertThatThrownBy(() -> copy("file", "link")).hasMessageContaining("2 failed");
    assertThat(file).hasContent("old");
    assertThat(link).isSymbolicLink();
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux's /dev/fd")
  void theFileOfADescriptorIsAppendedTo() throws Exception {
    Path log = folder.toRealPath().resolve("log");
    try (OutputStream out = Files.newOutputStream(log)) {
      out.write('1');
      for (var descriptor : Path.of("/dev/fd").toFile().listFiles()) {
        if (descriptor.getCanonicalFile().equals(log.toFile())) {
          Files.createSymbolicLink(folder.resolve("stdout"), descriptor.toPath());
        }
      }
      copy("stdout");
    }
    assertThat(log).hasContent("1a");
  }

  @Test
  void onlyABucketMayBeAnEmptyFolder() throws Exception {
    StoreCalls store = new StoreCalls(transport);
    assertThat(store.objectsIn(new S3Url("docs", ""), err)).isEmpty();
    assertThatThrownBy(() -> store.objectsIn(new S3Url("docs", "a"), err)).hasMessageContaining("there is no such folder");
  }

  private void copy(String... keys) throws IOException, InterruptedException {
    CopyBatch batch = new CopyBatch(err);
    for (String key : keys) {
      var object = new StoreCalls.ListedObject(new S3Url("docs", key), 1, Instant.EPOCH, MD5_OF_A);
      batch.add(1, progress -> new Downloader(new StoreCalls(transport), object, progress).toNamed(folder.resolve(key)));
    }
    batch.run();
  }

  private static void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      String object = path.endsWith("wrong") ? "b" : "a";
      if (!path.endsWith("cut")) {
        exchange.sendResponseHeaders(path.endsWith("lost") ? 500 : 200, 0);
        exchange.getResponseBody().write((exchange.getRequestURI().getQuery() == null ? object : "<ListBucketResult/>").getBytes(UTF_8));
      }
    }
  }
}
