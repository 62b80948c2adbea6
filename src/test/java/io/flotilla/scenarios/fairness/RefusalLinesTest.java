package io.flotilla.scenarios.fairness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.etcd.wire.Method;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.etcd.EtcdCluster;
import io.flotilla.scenarios.etcd.GrpcClient;
import io.flotilla.scenarios.files.FilesCluster;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Sends each port its refusals, and finds their lines in the log of a node with access control. */
@Tag("slow")
@Tag("cluster")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RefusalLinesTest {
  private static final String WRONG = "hush-hush";
  private static final int MAX_CALLS = 8;
  private static final int FLOOD = 2000;
  private static final int UNKNOWN_OPCODE = 7000;

  @TempDir
  private static Path folder;
  @AutoClose
  private static FilesCluster cluster;
  @AutoClose
  private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static int restPort;
  private static int etcdPort;
  private static int s3Port;
  private static ZooKeeper zooKeeper;
  private static Login alice;

  @BeforeAll
  static void start() throws IOException {
    etcdPort = LocalCluster.freePorts(3);
    zooKeeper = new ZooKeeper(LocalCluster.freePorts(3));
    Path users = Files.writeString(folder.resolve("users"), "alice:alice\nbob:%s\n".formatted(WRONG));
    cluster = FilesCluster.start(folder.resolve("cluster"), 1, "--etcd-port=" + etcdPort, "--zookeeper-port=" + zooKeeper.port(),
        "flotilla.access=on", "flotilla.zookeeper.sasl-users=" + users, "flotilla.etcd.max-calls=" + MAX_CALLS,
        "flotilla.etcd.max-watchers=1", "flotilla.etcd.max-request-size=16 KiB", "flotilla.etcd.max-txn-operations=2",
        LocalCluster.PATIENT, EtcdCluster.PATIENT);
    restPort = cluster.nodes().url("n1").getPort();
    s3Port = cluster.endpoint("n1").getPort();
    alice = Login.create(cluster.nodes(), "alice");
    try (S3Client admin = cluster.client("n1")) {
      admin.createBucket(bucket -> bucket.bucket("fair"));
    }
  }

  @AfterEach
  void theLogHasNoSecrets() throws IOException {
    assertThat(log()).doesNotContain(WRONG, alice.token(), alice.s3Key().secretAccessKey(), "X-Amz-Signature=", "\u001b");
  }

  @Test
  void rest() throws Exception {
    send(restPort, "GET", "/v1/kv/a", WRONG, "");
    awaitLine("rest", "credentials", "", "unknown, expired or revoked");
    send(restPort, "GET", "/v1/access", alice.token(), "");
    awaitLine("rest", "permission", "alice", "GET /v1/access", "admin");
    send(restPort, "PUT", "/v1/kv/a", alice.token(), "x".repeat((1 << 20) + 1));
    awaitLine("rest", "limit", "alice", "setting=flotilla.kv.max-value-size");
    send(restPort, "PATCH", "/v1/kv/a", alice.token(), "");
    awaitLine("rest", "unsupported", "", "method PATCH");
    send(restPort, "GET", "/v1/kv/" + "a".repeat(50_000), alice.token(), "");
    awaitLine("rest", "limit", "", "setting=flotilla.http.max-target-size");
  }

  @Test
  void etcd() throws Exception {
    try (GrpcClient grpc = new GrpcClient(etcdPort)) {
      grpc.call(Method.AUTHENTICATE, "{'name':'alice','password':'%s'}".formatted(WRONG));
      awaitLine("etcd", "credentials", "alice", "Authenticate", "password");
      grpc.call(Method.RANGE, "{'key':'YQ=='}");
      awaitLine("etcd", "credentials", "", "neither a token nor a certificate", "setting=flotilla.access");
      grpc.call(Method.DEFRAGMENT, "{}", "token", WRONG);
      awaitLine("etcd", "credentials", "", "unknown, expired or revoked");
      grpc.call(Method.SNAPSHOT, "{}", "token", alice.token());
      awaitLine("etcd", "permission", "alice", "Snapshot");
      grpc.call(Method.PUT, "{'key':'YQ==','value':'%s'}".formatted("eHh4".repeat(10_000)), "token", alice.token());
      awaitLine("etcd", "limit", "alice", "setting=flotilla.etcd.max-request-size");
      String read = "{'request_range':{'key':'YQ=='}}";
      grpc.call(Method.TXN, "{'success':[%s,%s,%s]}".formatted(read, read, read), "token", alice.token());
      awaitLine("etcd", "limit", "alice", "setting=flotilla.etcd.max-txn-operations");
      grpc.open(Method.WATCH, "token", alice.token()).send("{'create_request':{'key':'YQ=='}}").send("{'create_request':{'key':'Yg=='}}")
          .next();
      awaitLine("etcd", "limit", "alice", "setting=flotilla.etcd.max-watchers");
      for (int stream = 0; stream < MAX_CALLS; stream++) {
        grpc.open(Method.WATCH, "token", alice.token());
      }
      awaitLine("etcd", "limit", "alice", "streams", "setting=flotilla.etcd.max-calls");
    }
    send(etcdPort, "POST", "/v3/auth/user/add", alice.token(), "{}");
    awaitLine("etcd", "unsupported", "alice", "/v3/auth/user/add", "flotilla access");
  }

  @Test
  void zooKeeper() throws IOException {
    try (Crowd sockets = new Crowd()) {
      Login withWrongPassword = new Login("bob", "", alice.s3Key());
      assertThatThrownBy(() -> zooKeeper.session(sockets, withWrongPassword));
      awaitLine("zookeeper", "credentials", "bob", "setting=flotilla.zookeeper.sasl-users");
      Socket withDigest = zooKeeper.session(sockets);
      assertThatThrownBy(() -> {
        ZooKeeper.call(withDigest, OpCode.auth, new AuthPacket(0, "digest", ("carol:" + WRONG).getBytes(UTF_8)));
        ZooKeeper.call(withDigest, OpCode.getData, new GetDataRequest("/", false));
      });
      awaitLine("zookeeper", "credentials", "carol", "digest");
      AuthPacket withoutScheme = new AuthPacket(0, "carol:" + WRONG, new byte[0]);
      assertThatThrownBy(() -> ZooKeeper.call(zooKeeper.session(sockets), OpCode.auth, withoutScheme));
      awaitLine("zookeeper", "unsupported", "", "not the scheme carol");
      zooKeeper.session(sockets, alice).getOutputStream().write(ByteBuffer.allocate(Integer.BYTES).putInt(100 << 20).array());
      awaitLine("zookeeper", "limit", "alice", "setting=flotilla.zookeeper.max-frame-size");
      Socket session = zooKeeper.session(sockets, alice);
      assertThatThrownBy(() -> ZooKeeper.call(session, UNKNOWN_OPCODE));
      awaitLine("zookeeper", "unsupported", "alice", Integer.toString(UNKNOWN_OPCODE));
    }
  }

  @Test
  void s3() {
    try (S3Client wrong = s3ClientWith(WRONG); S3Client s3 = s3ClientWith(alice.s3Key().secretAccessKey())) {
      assertThatThrownBy(wrong::listBuckets).isInstanceOf(S3Exception.class);
      awaitLine("s3", "credentials", alice.s3Key().accessKeyId(), "signature does not match");
      assertThatThrownBy(() -> s3.createBucket(bucket -> bucket.bucket("other"))).isInstanceOf(S3Exception.class);
      awaitLine("s3", "permission", "alice", "s3://other");
      assertThatThrownBy(() -> s3.putObject(put -> put.bucket("fair").key("a").metadata(Map.of("a", "x".repeat(9000))), RequestBody.empty()))
          .isInstanceOf(S3Exception.class);
      awaitLine("s3", "limit", "alice", "bytes of stored headers");
      assertThatThrownBy(() -> s3.putObject(put -> put.bucket("fair").key("a").ssekmsKeyId("key"), RequestBody.empty()))
          .isInstanceOf(S3Exception.class);
      awaitLine("s3", "unsupported", "alice", "x-amz-server-side-encryption");
    }
  }

  /** Each refusal differs from the others. It runs last, because it uses up the lines that a port logs at once. */
  @Test
  @Order(Integer.MAX_VALUE)
  void aFloodGetsFewLinesWhileThePortsServe() throws Exception {
    List<Protocol> ports = List.of(new Rest(new Http(CLIENT, restPort), Map.of()), new Etcd(new Http(CLIENT, etcdPort)),
        new S3(new Http(CLIENT, s3Port)), zooKeeper);
    cluster.nodes().complete("n1", "PUT", "/v1/access/carol", "{'read':['other/']}");
    String reader = cluster.nodes().expect(201, "POST", "/v1/access/carol/tokens", "{}").path("token").asString();
    long beganNanos = System.nanoTime();
    try (Crowd sockets = new Crowd()) {
      Socket session = zooKeeper.session(sockets, alice);
      for (int number = 0; number < FLOOD; number++) {
        assertThat(send(restPort, "GET", "/v1/kv/" + number, reader, "")).isEqualTo(403);
        assertThat(send(etcdPort, "POST", "/v3/" + number, alice.token(), "")).isEqualTo(501);
        assertThat(send(s3Port, "GET", "/fair/" + number, "", "")).isEqualTo(403);
        CreateRequest withoutAcl = new CreateRequest("/" + number, new byte[0], List.of(), 0);
        assertThatThrownBy(() -> ZooKeeper.call(session, OpCode.create, withoutAcl)).hasMessageContaining("-114");
        if (number % (FLOOD / 4) == 0) {
          for (Protocol port : ports) {
            port.write(alice, Protocol.SMALL_BYTES);
          }
        }
      }
    }
    long maxLines = 2 * 20 + 1 + Duration.ofNanos(System.nanoTime() - beganNanos).toSeconds() / 10;
    for (String port : List.of("rest", "etcd", "zookeeper", "s3")) {
      assertThat(linesOf(port).count()).as("lines of %s", port).isBetween(20L, maxLines);
    }
  }

  private static S3Client s3ClientWith(String secret) {
    return cluster.clientBuilder("n1")
        .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(alice.s3Key().accessKeyId(), secret))).build();
  }

  /** Returns the status. An empty token stands for none. */
  private static int send(int port, String method, String target, String token, String body) throws IOException, InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + target)).timeout(Await.LIMIT)
        .method(method, HttpRequest.BodyPublishers.ofString(body));
    if (!token.isEmpty()) {
      request.header("Authorization", "Bearer " + token);
    }
    return CLIENT.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  private static void awaitLine(String port, String kind, String user, String... texts) {
    String start = ".*kind=%s address=127\\.0\\.0\\.1:[0-9]+ user=\"%s\" reason=.*".formatted(kind, user);
    Await.until("%s logs a refusal of the kind %s for '%s' with %s".formatted(port, kind, user, List.of(texts)),
        () -> linesOf(port).anyMatch(line -> line.matches(start) && Arrays.stream(texts).allMatch(line::contains)));
  }

  private static Stream<String> linesOf(String port) throws IOException {
    return log().lines().filter(line -> line.contains("refused: port=" + port + " "));
  }

  private static String log() throws IOException {
    return Files.readString(folder.resolve("cluster/logs/n1.log"));
  }
}
