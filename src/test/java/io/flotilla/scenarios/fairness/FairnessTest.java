package io.flotilla.scenarios.fairness;

import static io.flotilla.scenarios.fairness.Protocol.LARGE_BYTES;
import static io.flotilla.scenarios.fairness.Protocol.SMALL_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.etcd.EtcdCluster;
import io.flotilla.scenarios.files.FilesCluster;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.ObjectMapper;

/**
 * The same crowds stall at each port of a node with access control, and an ordinary client must notice nothing. The time
 * limits of the ports are long, so that only the budget can help.
 */
@Tag("slow")
@Tag("clients")
class FairnessTest {
  private static final int STRANGERS = 440;
  private static final int CROWD = 100;
  private static final int ROUNDS = 5;

  @TempDir
  private static Path folder;
  @AutoClose
  private static FilesCluster cluster;
  @AutoClose
  private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static Map<String, Protocol> ports;
  private static Login ordinary;
  private static Login stalling;

  /** What one client of a crowd does. */
  private interface Stall {
    void begin() throws IOException;
  }

  @BeforeAll
  static void start() throws Exception {
    int etcdPort = LocalCluster.freePorts(3);
    int zooKeeperPort = LocalCluster.freePorts(3);
    Path users = Files.writeString(folder.resolve("users"), "ordinary:ordinary\nstalling:stalling\n");
    cluster = FilesCluster.start(folder.resolve("cluster"), 1, "--heap=512m", "--etcd-port=" + etcdPort,
        "--zookeeper-port=" + zooKeeperPort, "flotilla.access=on", "flotilla.zookeeper.sasl-users=" + users,
        LocalCluster.PATIENT, EtcdCluster.PATIENT, "flotilla.http.body-timeout=1 h", "flotilla.files.s3.silence-timeout=1 h",
        "flotilla.http.max-connections=1000", "flotilla.etcd.max-connections=1000", "flotilla.files.s3.max-connections=1000");
    LocalCluster node = cluster.nodes();
    try (S3Client s3 = cluster.client("n1")) {
      s3.createBucket(bucket -> bucket.bucket("fair"));
    }
    ordinary = Login.create(node, "ordinary");
    stalling = Login.create(node, "stalling");
    Etcd etcd = new Etcd(new Http(CLIENT, etcdPort));
    Await.until("the node knows both users", () -> {
      etcd.write(stalling, SMALL_BYTES);
      return true;
    });
    etcd.grantLease(ordinary);
    Http rest = new Http(CLIENT, node.url("n1").getPort());
    ports = Map.of("REST", new Rest(rest, Map.of(ordinary, leaseOf(ordinary, rest), stalling, leaseOf(stalling, rest))), "etcd", etcd,
        "ZooKeeper", new ZooKeeper(zooKeeperPort), "S3", new S3(new Http(CLIENT, cluster.endpoint("n1").getPort())));
  }

  private static String leaseOf(Login user, Http rest) throws Exception {
    String granted = rest.call("POST", "/v1/leases", user.token(), "{\"key\":\"lease\",\"ttl\":\"1h\"}");
    return new ObjectMapper().readTree(granted).path("lease").asString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"REST", "etcd", "ZooKeeper", "S3"})
  void anOrdinaryClientNoticesNoStalledOnes(String name) throws Exception {
    Protocol port = ports.get(name);
    port.write(ordinary, SMALL_BYTES);
    port.write(ordinary, LARGE_BYTES);

    try (Crowd crowd = new Crowd()) {
      stallAndServe(port, STRANGERS, () -> port.stallAsStranger(crowd));
      stallAndServe(port, CROWD, () -> port.stallWrite(crowd, stalling, 1));
      stallAndServe(port, CROWD, () -> port.stallWrite(crowd, stalling, LARGE_BYTES - 1));
      stallAndServe(port, CROWD, () -> port.stallRead(crowd, stalling));
    }

    Await.until("the crowd's memory is free", () -> cluster.nodes().get("n1", "/metrics").body().lines()
        .filter(line -> line.matches("flotilla_\\w+_bytes_in_flight .*")).map(line -> line.endsWith(" 0.0")).toList()
        .equals(List.of(true, true, true, true)));
    assertThat(Files.readString(folder.resolve("cluster/logs/n1.log"))).doesNotContain("ERROR", "LEAK", "OutOfMemory");
  }

  /** Small requests pass even for the user whose other connections stall. Large ones pass for another user. */
  private static void stallAndServe(Protocol port, int clients, Stall stall) throws Exception {
    for (int number = 0; number < clients; number++) {
      stall.begin();
    }
    for (int round = 0; round < ROUNDS; round++) {
      port.readAndRenew(ordinary);
      port.readAndRenew(stalling);
      port.write(ordinary, round == 0 ? LARGE_BYTES : SMALL_BYTES);
    }
  }
}
