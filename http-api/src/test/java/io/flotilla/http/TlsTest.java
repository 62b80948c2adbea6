package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.testing.Authority;
import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** HTTPS, client certificates, and files that change while the server runs. */
@Timeout(300)
class TlsTest {
  private Authority authority;
  private TlsSettings node;

  @BeforeEach
  void issue(@TempDir Path folder) throws Exception {
    authority = Authority.create(folder);
    node = authority.issue("n1", "n1");
  }

  @Test
  void aCertificateProvesItsCommonName() throws Exception {
    TlsSettings alice = authority.issue("alice", "client");
    TlsSettings forged = Authority.create(authority.folder().resolve("other")).issue("alice", "client");
    try (TestServer server = serve(node.key())) {
      send(server, alice.withoutKey(), "PUT", "/v1/access/alice", "Authorization", "Bearer " + TestServer.LOCAL_TOKEN);

      assertThat(send(server, alice, "GET", "/v1/session").body()).contains("\"name\":\"alice\"");
      assertThat(send(server, alice, "GET", "/v1/session", "Authorization", "Bearer wrong").statusCode()).isEqualTo(401);
      assertThat(send(server, alice.withoutKey(), "GET", "/v1/session", "Tls-Session-Info", "CN=alice").statusCode()).isEqualTo(401);
      assertThat(send(server, authority.issue("bob", "client"), "GET", "/v1/session").statusCode()).isEqualTo(401);
      assertThatThrownBy(() -> send(server, new TlsSettings(forged.certificate(), forged.key(), authority.certificate(), false), "GET", "/v1/session"))
          .isInstanceOf(IOException.class);
      assertThatThrownBy(() -> server.get("/livez")).as("without TLS").hasRootCauseInstanceOf(IOException.class);
    }
  }

  @Test
  void noRequestFailsWhileTheFilesAreReplaced() throws Exception {
    TlsSettings next = authority.issue("next", "n1");
    String nextKey = Files.readString(Path.of(next.key()));
    try (TestServer server = serve(node.key())) {
      Files.copy(Path.of(next.certificate()), Path.of(node.certificate()), StandardCopyOption.REPLACE_EXISTING);
      assertThat(namesUntilTheFilesAreRead(server)).containsOnly("CN=n1");
      Files.writeString(Path.of(node.key()), nextKey.substring(0, nextKey.length() / 2));
      assertThat(namesUntilTheFilesAreRead(server)).containsOnly("CN=n1");
      Files.writeString(Path.of(node.key()), nextKey);
      assertThat(namesUntilTheFilesAreRead(server)).endsWith("CN=next");
    }
  }

  @Test
  void unusableFilesAreReportedAtTheStart() throws Exception {
    String otherKey = authority.issue("other", "n1").key();

    assertThatThrownBy(() -> serve("/missing.key")).hasMessageContaining("/missing.key: must be a readable PEM file");
    assertThatThrownBy(() -> serve(otherKey)).hasMessageContaining(otherKey + ": must be the key of CN=n1");
  }

  /** Connects again and again, until one connection has begun after the interval at which the server looks at its files. */
  private List<String> namesUntilTheFilesAreRead(TestServer server) throws Exception {
    long dueNanos = System.nanoTime() + Duration.ofSeconds(1).toNanos();
    List<String> names = new ArrayList<>();
    for (boolean isLast = false; !isLast;) {
      isLast = System.nanoTime() > dueNanos;
      names.add(send(server, node.withoutKey(), "GET", "/livez").sslSession().orElseThrow().getPeerPrincipal().getName());
    }
    return names;
  }

  private TestServer serve(String key) {
    return new TestServer("flotilla { access = on, http.tls { certificate = \"%s\", key = \"%s\", client-ca = \"%s\" } }"
        .formatted(node.certificate(), key, authority.certificate()));
  }

  private static HttpResponse<String> send(TestServer server, TlsSettings as, String method, String path, String... header) throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("https://localhost:" + server.port() + path)).header("Content-Type", "application/json")
        .method(method, HttpRequest.BodyPublishers.ofString(method.equals("GET") ? "" : "{}"));
    try (HttpClient client = HttpClient.newBuilder().sslContext(new TlsFiles(as).context()).build()) {
      HttpRequest whole = (header.length == 0 ? request : request.headers(header)).build();
      return ApiContract.checked(client.send(whole, HttpResponse.BodyHandlers.ofString()), "");
    }
  }
}
