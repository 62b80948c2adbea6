package io.flotilla.scenarios.compatibility;

import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.etcd.EtcdCluster;
import io.flotilla.scenarios.files.FilesCluster;
import io.flotilla.testing.Authority;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays the REST requests and the command lines that each release has added. Those that need access control
 * are among the answers of {@link GoldenFolderTest}.
 */
@Tag("slow")
@Tag("release")
class ExchangesTest {
  static final String FILE = "exchanges.jsonl";

  /** Each service has two ports, one for each node. */
  private static final int ETCD_AFTER_S3 = 4;

  @ParameterizedTest
  @MethodSource("io.flotilla.scenarios.compatibility.Levels#released")
  void statusesAndFieldsStay(int level, @TempDir Path folder) throws Exception {
    try (LocalCluster cluster = startCluster(level, folder); Player player = playerOf(cluster)) {
      player.replay(Levels.file(level, FILE));
    }
  }

  /**
   * Starts n1 with all replicas, and n2 without any, in the default folder of the commands. Nothing moves by itself. A
   * group with one voter keeps its leader, and so the answers do not depend on the speed of the machine.
   */
  static LocalCluster startCluster(int level, Path folder) throws IOException, InterruptedException {
    List<String> settings = new ArrayList<>(
        List.of("flotilla.cluster.replication-factor=1", "flotilla.cluster.balance=off", LocalCluster.PATIENT));
    int port = LocalCluster.freePorts(6);
    if (level > 5) {
      Authority.create(folder.resolve("tls")).issue("shop", "shop");
      Files.copy(Path.of("examples/target/flotilla-examples.jar"), folder.resolve("examples.jar"));
    }
    if (level > 2) {
      settings.addAll(List.of("--etcd-port=" + (port + ETCD_AFTER_S3), EtcdCluster.PATIENT));
    }
    if (level > 1) {
      settings.addAll(List.of("--files", "--s3-port=" + port, "--zookeeper-port=" + (port + 2),
          "flotilla.files.replication-factor=1", "flotilla.files.reserve=0", "flotilla.http.cached-prefixes=config/"));
      writeZooKeeperData(folder.resolve("zookeeper"));
    }
    LocalCluster cluster = LocalCluster.start(folder.resolve(".flotilla"), 1, settings.toArray(String[]::new));
    try {
      cluster.up(2);
      return cluster;
    } catch (RuntimeException | AssertionError e) {
      cluster.close();
      throw e;
    }
  }

  /** The folder of a new ZooKeeper, for {@code zk import}. */
  private static void writeZooKeeperData(Path folder) throws IOException {
    FileTxnSnapLog files = new FileTxnSnapLog(folder.toFile(), folder.toFile());
    files.save(new DataTree(), new ConcurrentHashMap<>(), true);
    files.close();
  }

  static Player playerOf(LocalCluster cluster) {
    URI s3 = new FilesCluster(cluster).endpoint("n1");
    return new Player(cluster.url("n1"), s3, URI.create("http://127.0.0.1:" + (s3.getPort() + ETCD_AFTER_S3)),
        cluster.folder().resolve("n1"), cluster.folder().getParent());
  }
}
