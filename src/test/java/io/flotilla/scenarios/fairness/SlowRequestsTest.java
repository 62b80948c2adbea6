package io.flotilla.scenarios.fairness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.etcd.wire.Method;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.etcd.EtcdCluster;
import io.flotilla.scenarios.etcd.GrpcClient;
import io.flotilla.scenarios.files.FilesCluster;
import java.io.IOException;
import java.net.Socket;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.Callable;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CreateRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** The log of a node with all ports and access control, for which a request of 1 ms is slow. */
@Tag("slow")
@Tag("cluster")
class SlowRequestsTest {
  private static final String SECRET = "hush-hush";
  /** So large that no machine stores it within the threshold. */
  private static final String VALUE = SECRET.repeat(100_000);
  private static final String KEY = "<b>\" user=\"root\n\u001b[2J";
  private static final String LOGGED_KEY = "<b>\\\" user=\\\"root\\n\\u001b[2J";

  @TempDir
  private static Path folder;
  @AutoClose
  private static FilesCluster cluster;
  @AutoClose
  private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static int etcdPort;
  private static ZooKeeper zooKeeper;
  private static Login alice;

  @BeforeAll
  static void start() throws IOException {
    etcdPort = LocalCluster.freePorts(5);
    zooKeeper = new ZooKeeper(LocalCluster.freePorts(5));
    Path users = Files.writeString(folder.resolve("users"), "alice:alice\n");
    cluster = FilesCluster.start(folder.resolve("cluster"), 3, "--etcd-port=" + etcdPort, "--zookeeper-port=" + zooKeeper.port(),
        "flotilla.access=on", "flotilla.zookeeper.sasl-users=" + users, "flotilla.slow-requests.threshold=1 ms",
        LocalCluster.PATIENT, EtcdCluster.PATIENT);
    alice = Login.create(cluster.nodes(), "alice");
  }

  @AfterEach
  void theLogHasNoSecretsAndNoWaitingRequests() throws IOException {
    assertThat(log()).doesNotContain(SECRET, base64(SECRET), alice.token(), alice.s3Key().secretAccessKey(), "X-Amz",
        "\u001b", "operation=\"Watch\"", "/v1/watch");
  }

  @Test
  void rest() {
    Http http = new Http(CLIENT, cluster.nodes().url("n1").getPort());
    String path = "/v1/kv/" + URLEncoder.encode(KEY, UTF_8).replace("+", "%20");
    awaitLine("rest", "PUT /v1/kv/{key}", LOGGED_KEY, "200", () -> {
      http.call("GET", "/v1/watch?key=none&wait=1s", alice.token(), "");
      return http.call("PUT", path, alice.token(), VALUE);
    });
  }

  @Test
  void etcd() {
    Http http = new Http(CLIENT, etcdPort);
    String put = "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(base64(KEY), base64(VALUE));
    awaitLine("etcd", "Txn", LOGGED_KEY, "ok", () -> {
      http.call("POST", "/v3/auth/authenticate", "", "{\"name\":\"alice\",\"password\":\"%s\"}".formatted(alice.token()));
      return http.call("POST", "/v3/kv/txn", alice.token(), "{\"success\":[{\"request_put\":%s}]}".formatted(put));
    });
    try (GrpcClient grpc = new GrpcClient(etcdPort)) {
      GrpcClient.OpenCall watch = grpc.open(Method.WATCH, "token", alice.token()).send("{'create_request':{'key':'YQ=='}}");
      watch.next();
      watch.cancel();
      awaitLine("etcd", "Put", LOGGED_KEY, "ok", () -> grpc.call(Method.PUT, put, "token", alice.token()));
      awaitLine("etcd", "Range", "", "cancelled", () -> {
        GrpcClient.OpenCall unfinished = grpc.open(Method.RANGE, "token", alice.token());
        Await.pass(Duration.ofMillis(100));
        unfinished.cancel();
        return unfinished;
      });
    }
  }

  /** A valid path has no control characters. */
  @Test
  void zooKeeper() throws IOException {
    try (Crowd sockets = new Crowd()) {
      Socket socket = zooKeeper.session(sockets, alice);
      ZooKeeper.call(socket, OpCode.auth, new AuthPacket(0, "digest", ("bob:" + SECRET).getBytes(UTF_8)));
      CreateRequest create = new CreateRequest("/" + KEY, VALUE.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, 0);
      awaitLine("zookeeper", "create", "/" + LOGGED_KEY, "bad_arguments", () -> ZooKeeper.call(socket, OpCode.create, create));
    }
  }

  @Test
  void s3() {
    try (S3Client admin = cluster.client("n1")) {
      admin.createBucket(bucket -> bucket.bucket("fair"));
    }
    S3 s3 = new S3(new Http(CLIENT, cluster.endpoint("n1").getPort()));
    awaitLine("s3", "PutObject", "fair/" + LOGGED_KEY, "200", () -> s3.http().call("PUT", s3.target(alice, true, KEY), "", VALUE));
  }

  @Test
  void everyNodeShowsTheAddressOfASession() throws IOException {
    try (Crowd sockets = new Crowd()) {
      Socket socket = zooKeeper.session(sockets, alice);
      String client = "\"address\":\"127.0.0.1:%d\",\"node\":\"n1\"".formatted(socket.getLocalPort());
      for (String id : cluster.nodes().ids()) {
        Await.until(id + " shows " + client, () -> {
          ZooKeeper.call(socket, OpCode.ping);
          return cluster.nodes().get(id, "/v1/zookeeper/sessions").body().contains(client);
        });
      }
    }
  }

  /** Repeats the request, because the log's rate limit may drop its line. */
  private static void awaitLine(String port, String operation, String key, String status, Callable<?> request) {
    String start = "port=%s operation=\"%s\" key=\"%s\" user=\"alice\" address=127.0.0.1:".formatted(port, operation, key);
    Pattern line = Pattern.compile(
        Pattern.quote(start) + "\\d+ request_bytes=(\\d+) response_bytes=\\d+ status=\"" + status + "\"");
    MatchResult found = Await.value(line.pattern(), () -> {
      try {
        var _ = request.call();
      } catch (AssertionError _) {
        // The line's status decides whether a refusal is right.
      }
      return line.matcher(log()).results().findFirst();
    });
    assertThat(Integer.parseInt(found.group(1))).isBetween(key.isEmpty() ? 0 : VALUE.length(), 2 * VALUE.length() - 1);
  }

  private static String log() throws IOException {
    return Files.readString(folder.resolve("cluster/logs/n1.log"));
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }
}
