package io.flotilla.scenarios.files;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.os.OpenFiles;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.zookeeper.wire.Jute;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.proto.ConnectRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** A node with the default heap and all ports has as many clients as it allows, and none of them reads. */
@Tag("slow")
@Tag("files")
class StalledClientsTest {
  private static final String ID = "n1";
  private static final String OK = "HTTP/1.1 200";
  private static final String HEADERS = " HTTP/1.1\r\nHost: localhost\r\n";
  private static final int OBJECT_BYTES = 16 << 20;
  /** Together, these take about half of the pool's heap. Downloads then take its direct memory, and watchers the rest. */
  private static final int REQUESTS = 500;
  private static final int SESSIONS = Math.min(4000, OpenFiles.ofProcess().withFileStore(true).forZooKeeper());

  private final List<SocketChannel> clients = new ArrayList<>();

  @AfterEach
  void closeClients() throws IOException {
    for (SocketChannel client : clients) {
      client.close();
    }
  }

  @Test
  void theNodeSurvivesAndServes(@TempDir Path folder) throws Exception {
    int zooKeeperPort = LocalCluster.freePorts(3);
    try (FilesCluster cluster = FilesCluster.start(folder, 1, "--heap=512m", "--zookeeper-port=" + zooKeeperPort, LocalCluster.PATIENT,
        "flotilla.files.s3.silence-timeout=1 h", "flotilla.http.idle-timeout=1 h",
        "flotilla.zookeeper.min-session-timeout=1 h", "flotilla.zookeeper.max-session-timeout=1 h")) {
      LocalCluster node = cluster.nodes();
      URL object = storeObject(cluster);
      node.expect(200, "PUT", "/v1/kv/value", "x".repeat(15_000));

      stallHttp(node);
      stallSessions(zooKeeperPort);
      stallDownloads(object);
      stallWatchers(node);

      node.expect(200, "PUT", "/v1/kv/during", "x");
      closeClients();
      Await.until("a download works", () -> {
        try (var content = object.openStream()) {
          return content.readAllBytes().length == OBJECT_BYTES;
        }
      });
      assertThat(Files.readString(folder.resolve("logs/n1.log")) + Files.readString(folder.resolve("logs/n1.out")))
          .doesNotContain("OutOfMemory", "StackOverflow");
    }
  }

  private static URL storeObject(FilesCluster cluster) {
    try (S3Client s3 = cluster.client(ID);
        S3Presigner presigner = S3Presigner.builder().endpointOverride(cluster.endpoint(ID)).region(Region.US_EAST_1)
            .serviceConfiguration(S3Configuration.builder().pathStyleAccessEnabled(true).build())
            .credentialsProvider(StaticCredentialsProvider.create(cluster.key())).build()) {
      s3.createBucket(bucket -> bucket.bucket("large"));
      s3.putObject(put -> put.bucket("large").key("object"), RequestBody.fromBytes(new byte[OBJECT_BYTES]));
      return presigner.presignGetObject(signing -> signing.signatureDuration(Duration.ofHours(1))
          .getObjectRequest(get -> get.bucket("large").key("object"))).url();
    }
  }

  /** Each client also sends more bytes, so that the node's buffers are full in both directions. */
  private void stallDownloads(URL object) throws IOException {
    String head = "GET %s HTTP/1.1\r\nHost: %s\r\n".formatted(object.getFile(), object.getAuthority());
    // The port fills before any client stalls, because it closes stalled downloads if others need their buffers.
    List<SocketChannel> downloads = new ArrayList<>();
    while (isServed(object.getPort(), head + "Range: bytes=0-0\r\n\r\n")) {
      downloads.add(clients.getLast());
    }
    assertThat(downloads).hasSizeGreaterThan(500);
    for (SocketChannel client : downloads) {
      client.configureBlocking(false);
      client.write(ByteBuffer.allocate(1 << 20).put(0, (head + "\r\n").getBytes(US_ASCII)));
    }
  }

  private void stallWatchers(LocalCluster node) throws IOException {
    String request = "GET /v1/watch?prefix=watched" + HEADERS + "Accept: text/event-stream\r\n\r\n";
    int watchers = 0;
    while (isServed(node.url(ID).getPort(), request)) {
      watchers++;
    }
    assertThat(watchers).as("the minimum of watchers").isGreaterThan(100);
    // This makes room for the test's own HTTP client.
    clients.getFirst().close();
    clients.getLast().close();
    for (int number = 0; number < 3; number++) {
      node.expect(200, "PUT", "/v1/kv/watched", "x".repeat(100_000));
    }
  }

  private boolean isServed(int port, String request) throws SocketTimeoutException {
    try {
      return firstBytesOf(connect(port, request.getBytes(US_ASCII))).startsWith("HTTP/1.1 20");
    } catch (SocketTimeoutException silent) {
      throw silent;
    } catch (IOException _) {
      return false;
    }
  }

  private void stallHttp(LocalCluster node) throws IOException {
    int port = node.url(ID).getPort();
    // So many requests in one read must not overflow the stack.
    assertThat(firstBytesOf(connect(port, "GET /livez HTTP/1.1\nHost:a\n\n".repeat(1000).getBytes(US_ASCII)))).isEqualTo(OK);
    for (int number = 0; number < REQUESTS; number++) {
      String requests = ("GET /v1/kv/value" + HEADERS + "\r\n").repeat(20);
      assertThat(firstBytesOf(connect(port, requests.getBytes(US_ASCII)))).isEqualTo(OK);
    }
  }

  /** Each session stops inside its first request. */
  private void stallSessions(int port) throws IOException {
    byte[] handshake = new Jute.Writer().write(new ConnectRequest(0, 0, 0, 0, new byte[16], false)).take();
    byte[] bytes = ByteBuffer.allocate(handshake.length + 1000).putInt(handshake.length).put(handshake).putInt(2000).array();
    List<SocketChannel> sessions = new ArrayList<>();
    for (int number = SESSIONS; number > 0; number--) {
      sessions.add(connect(port, bytes));
    }
    for (SocketChannel session : sessions) {
      assertThat(firstBytesOf(session)).hasSameSizeAs(OK);
    }
  }

  private SocketChannel connect(int port, byte[] request) throws IOException {
    SocketChannel client = SocketChannel.open();
    clients.add(client);
    client.setOption(StandardSocketOptions.SO_RCVBUF, 4096).connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    client.write(ByteBuffer.wrap(request));
    return client;
  }

  private static String firstBytesOf(SocketChannel client) throws IOException {
    client.socket().setSoTimeout((int) Await.LIMIT.toMillis());
    return new String(client.socket().getInputStream().readNBytes(OK.length()), US_ASCII);
  }
}
