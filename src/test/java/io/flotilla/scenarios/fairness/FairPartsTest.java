package io.flotilla.scenarios.fairness;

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
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.S3Client;

/** One user fills each limit of a node, and another user is still served. */
@Tag("slow")
@Tag("clients")
class FairPartsTest {
  private static final int LIMIT = 12;
  private static final String WATCH = "{'create_request':{'key':'YQ=='}}";

  @TempDir
  private static Path folder;
  @AutoClose
  private static FilesCluster cluster;
  private static int etcdPort;
  private static ZooKeeper zooKeeper;
  private static Login greedy;
  private static Login quiet;
  @AutoClose
  private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  @AutoClose
  private final Crowd crowd = new Crowd();

  @BeforeAll
  static void start() throws IOException {
    etcdPort = LocalCluster.freePorts(1);
    zooKeeper = new ZooKeeper(LocalCluster.freePorts(1));
    Path users = Files.writeString(folder.resolve("users"), "greedy:greedy\nquiet:quiet\n");
    Stream<String> limits = Stream.of("http.max-connections", "http.max-watchers", "etcd.max-connections", "etcd.max-watchers",
        "zookeeper.max-connections", "zookeeper.max-watches", "files.s3.max-connections").map(name -> "flotilla." + name + "=" + LIMIT);
    Stream<String> others = Stream.of("--etcd-port=" + etcdPort, "--zookeeper-port=" + zooKeeper.port(), "flotilla.access=on",
        "flotilla.zookeeper.sasl-users=" + users, LocalCluster.PATIENT, EtcdCluster.PATIENT);
    cluster = FilesCluster.start(folder.resolve("cluster"), 1, Stream.concat(limits, others).toArray(String[]::new));
    greedy = Login.create(cluster.nodes(), "greedy");
    quiet = Login.create(cluster.nodes(), "quiet");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/kv?prefix=a", "/v1/watch?key=a"})
  void restConnectionsAndWatchers(String target) {
    Http http = new Http(client, cluster.nodes().url("n1").getPort());
    fill(() -> isServed(http, http.head("GET", target, greedy.token(), 0)));
    assertThat(isServed(http, http.head("GET", target, "wrong", 0))).isFalse();
    assertThat(isServed(http, http.head("GET", target, quiet.token(), 0))).isTrue();
  }

  @Test
  void s3Connections() {
    try (S3Client admin = cluster.client("n1")) {
      admin.createBucket(bucket -> bucket.bucket("fair"));
    }
    Http http = new Http(client, cluster.endpoint("n1").getPort());
    Predicate<Login> puts = user -> isServed(http, http.head("PUT", new S3(http).target(user, true, "a"), "", 0));
    fill(() -> puts.test(greedy));
    assertThat(puts.test(quiet)).isTrue();
  }

  @Test
  void etcdConnections() {
    Http http = new Http(client, etcdPort);
    String body = "{\"key\":\"YQ==\"}";
    fill(() -> isServed(http, http.head("POST", "/v3/kv/range", greedy.token(), body.length()) + body));
    try (GrpcClient grpc = new GrpcClient(etcdPort)) {
      String token = grpc.call(Method.AUTHENTICATE, "{'name':'quiet','password':'%s'}".formatted(quiet.token())).path("token").asString();
      assertThat(grpc.call(Method.PUT, "{'key':'Yg=='}", "token", token).has("header")).isTrue();
    }
  }

  @Test
  void etcdWatchers() {
    try (GrpcClient first = new GrpcClient(etcdPort); GrpcClient second = new GrpcClient(etcdPort)) {
      GrpcClient.OpenCall many = first.open(Method.WATCH, "token", greedy.token());
      GrpcClient.OpenCall few = second.open(Method.WATCH, "token", quiet.token());
      assertThat(fill(() -> !many.send(WATCH).next().has("canceled"))).isEqualTo(LIMIT);
      assertThat(fill(() -> !few.send(WATCH).next().has("canceled"))).isEqualTo(LIMIT / 2);
      assertThat(many.next().path("cancel_reason").asString()).contains("too many requests");
    }
  }

  @Test
  void zooKeeperConnections() throws IOException {
    fill(() -> {
      try {
        Socket session = zooKeeper.session(crowd, greedy);
        ZooKeeper.call(session, OpCode.ping);
        return true;
      } catch (IOException _) {
        return false;
      }
    });
    zooKeeper.write(quiet, Protocol.SMALL_BYTES);
  }

  @Test
  void zooKeeperWatches() throws IOException {
    Socket many = zooKeeper.session(crowd, greedy);
    for (int number = 0; number < LIMIT; number++) {
      ZooKeeper.call(many, OpCode.addWatch, new AddWatchRequest("/w" + number, 0));
    }
    ZooKeeper.call(zooKeeper.session(crowd, quiet), OpCode.addWatch, new AddWatchRequest("/w", 0));
    assertThatThrownBy(() -> ZooKeeper.call(many, OpCode.ping)).isInstanceOf(IOException.class);
  }

  /** Takes places until one is refused, and returns their number. Those of an earlier test may need a moment to become free. */
  private static int fill(BooleanSupplier takesPlace) {
    AtomicInteger taken = new AtomicInteger();
    Await.until("the limit is reached", () -> {
      while (taken.get() <= LIMIT && takesPlace.getAsBoolean()) {
        taken.incrementAndGet();
      }
      return taken.get() >= LIMIT / 2;
    });
    assertThat(taken).hasValueLessThanOrEqualTo(LIMIT);
    return taken.get();
  }

  /** Sends a request on a new connection, which stays open. */
  private boolean isServed(Http http, String request) {
    try {
      Socket socket = crowd.connect(http.port());
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      String success = "HTTP/1.1 200";
      return new String(socket.getInputStream().readNBytes(success.length()), StandardCharsets.US_ASCII).equals(success);
    } catch (IOException _) {
      return false;
    }
  }
}
