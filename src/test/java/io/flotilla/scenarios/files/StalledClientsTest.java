package io.flotilla.scenarios.files;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.http.HttpSettings;
import io.flotilla.os.OpenFiles;
import io.flotilla.os.ProcessLimits;
import io.flotilla.s3.S3Settings;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.zookeeper.ZooKeeperSettings;
import io.flotilla.zookeeper.wire.Jute;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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
  /** The test's own HTTP client keeps some connections. */
  private static final int KEPT_FREE = 8;

  private final ProcessLimits limits = new ProcessLimits(512 << 20, 384 << 20, OpenFiles.ofProcess().withFileStore(true));
  private final Config config =
      ConfigFactory.parseString("flotilla { files.enabled = on, zookeeper.port = 1 }").withFallback(ConfigFactory.defaultReference());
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

      stallDownloads(object);
      stallHttp(node);
      stallSessions(zooKeeperPort);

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
    String request = "GET %s HTTP/1.1\r\nHost: %s\r\n\r\n".formatted(object.getFile(), object.getAuthority());
    for (int number = S3Settings.from(config, limits).maxConnections(); number > 0; number--) {
      SocketChannel client = connect(object.getPort(), request.getBytes(US_ASCII));
      assertThat(firstBytesOf(client)).isEqualTo(OK);
      client.configureBlocking(false);
      client.write(ByteBuffer.allocate(1 << 20));
    }
  }

  private void stallHttp(LocalCluster node) throws IOException {
    HttpSettings http = HttpSettings.from(config, limits);
    int port = node.url(ID).getPort();
    // So many requests in one read must not overflow the stack.
    assertThat(firstBytesOf(connect(port, "GET /livez HTTP/1.1\nHost:a\n\n".repeat(1000).getBytes(US_ASCII)))).isEqualTo(OK);
    for (int number = 0; number < http.maxWatchers(); number++) {
      String request = "GET /v1/watch?prefix=watched" + HEADERS + "Accept: text/event-stream\r\n\r\n";
      assertThat(firstBytesOf(connect(port, request.getBytes(US_ASCII)))).isEqualTo(OK);
    }
    for (int number = 0; number < 3; number++) {
      node.expect(200, "PUT", "/v1/kv/watched", "x".repeat(100_000));
    }
    for (int number = KEPT_FREE; number < http.maxConnections(); number++) {
      String requests = ("GET /v1/kv/value" + HEADERS + "\r\n").repeat(20);
      assertThat(firstBytesOf(connect(port, requests.getBytes(US_ASCII)))).isEqualTo(OK);
    }
  }

  /** Each session stops inside its first request. */
  private void stallSessions(int port) throws IOException {
    byte[] handshake = new Jute.Writer().write(new ConnectRequest(0, 0, 0, 0, new byte[16], false)).take();
    byte[] bytes = ByteBuffer.allocate(handshake.length + 1000).putInt(handshake.length).put(handshake).putInt(2000).array();
    List<SocketChannel> sessions = new ArrayList<>();
    for (int number = ZooKeeperSettings.from(config, false, limits).port().maxConnections(); number > 0; number--) {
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
