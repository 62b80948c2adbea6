package io.flotilla.scenarios.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.etcd.wire.Method;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.etcd.EtcdCluster;
import io.flotilla.scenarios.etcd.GrpcClient;
import io.flotilla.scenarios.files.FilesCluster;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** With access control, a restarted node accepts connections before it can read the users from a majority. */
@Tag("slow")
@Tag("cluster")
class StartingNodeTest {
  @Test
  void theFirstWriteAtEachPortWaitsForTheUsers(@TempDir Path folder) throws Exception {
    int etcdPort = LocalCluster.freePorts(5);
    int zooKeeperPort = LocalCluster.freePorts(5);
    Path users = Files.writeString(folder.resolve("users"), "alice:alice\n");
    try (FilesCluster cluster = FilesCluster.start(folder.resolve("cluster"), 3, "--etcd-port=" + etcdPort,
            "--zookeeper-port=" + zooKeeperPort, "flotilla.access=on", "flotilla.zookeeper.sasl-users=" + users, LocalCluster.PATIENT,
            EtcdCluster.PATIENT, "flotilla.files.request-timeout=50 s");
        HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      LocalCluster nodes = cluster.nodes();
      Login alice = Login.create(nodes, "alice");
      try (S3Client admin = cluster.client("n1")) {
        admin.createBucket(bucket -> bucket.bucket("fair"));
      }
      Http rest = new Http(client, nodes.url("n1").getPort());
      Http s3 = new Http(client, cluster.endpoint("n1").getPort());
      nodes.suspend("n2");
      nodes.suspend("n3");
      nodes.kill("n1");
      nodes.restart("n1");
      Stream.of(rest.port(), etcdPort, zooKeeperPort, s3.port()).forEach(StartingNodeTest::awaitPort);

      List<Future<Object>> calls = Stream.of(write(new Rest(rest, Map.of()), alice), write(new Etcd(new Http(client, etcdPort)), alice),
          write(new ZooKeeper(zooKeeperPort), alice), write(new S3(s3), alice), watch(etcdPort, alice), saveSnapshot(etcdPort, alice))
          .map(threads::submit).toList();
      // Probes and the local token do not wait. Meanwhile the writes arrive.
      assertThat(nodes.get("n1", "/readyz").statusCode()).isEqualTo(503);
      assertThat(nodes.get("n1", "/metrics").statusCode()).isEqualTo(200);
      assertThat(new Http(client, etcdPort).call("GET", "/version", "", "")).contains("etcdserver");
      Await.pass(Duration.ofSeconds(1));
      nodes.resume("n2");
      nodes.resume("n3");
      assertThat(calls).allSatisfy(call -> assertThat(call).succeedsWithin(Await.LIMIT));
      Await.until("the call that has waited counts as alice's", () -> Files.readAllLines(nodes.folder().resolve("logs/n1.log")).stream()
          .anyMatch(line -> line.matches(".*refused: port=etcd kind=permission .* user=\"alice\" .*Snapshot.*")));
    }
  }

  private static void awaitPort(int port) {
    Await.until("port %d accepts".formatted(port), () -> {
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
        return socket.isConnected();
      }
    });
  }

  private static Callable<Object> write(Protocol protocol, Login user) {
    return () -> {
      protocol.write(user, Protocol.SMALL_BYTES);
      return protocol;
    };
  }

  /** The user lacks the permission. */
  private static Callable<Object> saveSnapshot(int port, Login user) {
    return () -> {
      try (GrpcClient grpc = new GrpcClient(port)) {
        return assertThat(grpc.call(Method.SNAPSHOT, "{}", "token", user.token()).toString()).contains("permission denied");
      }
    };
  }

  private static Callable<Object> watch(int port, Login user) {
    return () -> {
      try (GrpcClient grpc = new GrpcClient(port)) {
        GrpcClient.OpenCall stream = grpc.open(Method.WATCH, "token", user.token());
        stream.send("{'create_request':{'key':'YQ==','watch_id':1}}").send("{'create_request':{'key':'Yg==','watch_id':2}}");
        return assertThat(List.of(stream.next(), stream.next())).extracting(created -> created.path("watch_id").asInt()).containsExactly(1, 2);
      }
    };
  }
}
