package io.flotilla.scenarios.zookeeper;

import static org.apache.zookeeper.CreateMode.EPHEMERAL;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.files.FilesCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.apache.zookeeper.ZooKeeper;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** A copy of the data folder is put back. After {@code flotilla restored}, no number from the lost time is given out again. */
@Tag("slow")
@Tag("zookeeper")
class RestoredCopyTest {
  private static final int LOST_WRITES = 50;

  @TempDir
  private Path folder;

  private record Numbers(long zxid, long registerVersion, long objectVersion) {}

  @Test
  void theSessionsEndAndNoNumberRepeats() throws Exception {
    try (ZooKeeperCluster cluster = ZooKeeperCluster.start(folder.resolve("cluster"), 1, LocalCluster.PATIENT,
        "--files", "--s3-port=" + LocalCluster.freePorts(3),
        "flotilla.zookeeper.min-session-timeout=10 m", "flotilla.zookeeper.max-session-timeout=10 m")) {
      LocalCluster nodes = cluster.nodes();
      try (S3Client s3 = new FilesCluster(nodes).client("n1")) {
        s3.createBucket(bucket -> bucket.bucket("state").objectLockEnabledForBucket(true));
      }
      write(cluster, 1);
      ZooKeeper holder = cluster.connect();
      holder.create("/lock", null, OPEN_ACL_UNSAFE, EPHEMERAL);
      nodes.kill("n1");
      holder.close();
      assertThat(Cli.script(folder, "cp -a cluster/n1 copy").status()).isZero();
      restart(nodes);
      Numbers lost = write(cluster, LOST_WRITES);
      nodes.kill("n1");
      Files.move(folder.resolve("cluster/n1"), folder.resolve("lost"));
      Files.move(folder.resolve("copy"), folder.resolve("cluster/n1"));
      restart(nodes);

      Cli.Result restored = Cli.run(folder, "restored", "--data", "cluster");

      assertThat(restored.status()).as(restored.err()).isZero();
      long ephemerals = nodes.expect(200, "GET", "/v1/zookeeper/summary", "").required("ephemerals").asLong();
      String register = nodes.get("n1", "/v1/registers/site").body();
      Numbers next = write(cluster, 1);
      SoftAssertions.assertSoftly(softly -> {
        softly.assertThat(ephemerals).as("ephemeral znodes").isZero();
        softly.assertThat(register).as("the register's value").isEqualTo("0");
        softly.assertThat(next.zxid()).as("zxid").isGreaterThan(lost.zxid());
        softly.assertThat(next.registerVersion()).as("the register's version").isGreaterThan(lost.registerVersion());
        softly.assertThat(next.objectVersion()).as("the object's version").isGreaterThan(lost.objectVersion());
      });
    }
  }

  private static void restart(LocalCluster nodes) {
    nodes.restart("n1");
    nodes.awaitReady(nodes.ids());
  }

  /** Returns the numbers of the last writes. */
  private static Numbers write(ZooKeeperCluster cluster, int times) throws Exception {
    ZooKeeper client = cluster.connect();
    try (S3Client s3 = new FilesCluster(cluster.nodes()).client("n1")) {
      Numbers last;
      int count = 0;
      do {
        last = new Numbers(client.setData("/", null, -1).getMzxid(), putRegister(cluster.nodes(), count), putObject(s3));
      } while (++count < times);
      return last;
    } finally {
      client.close();
    }
  }

  private static long putRegister(LocalCluster nodes, int value) throws IOException {
    return nodes.expect(200, "PUT", "/v1/registers/site", Integer.toString(value)).required("version").asLong();
  }

  private static long putObject(S3Client s3) {
    return HexFormat.fromHexDigitsToLong(s3.putObject(put -> put.bucket("state").key("a"), RequestBody.empty()).versionId());
  }
}
