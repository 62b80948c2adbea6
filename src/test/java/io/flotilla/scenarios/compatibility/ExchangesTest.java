package io.flotilla.scenarios.compatibility;

import io.flotilla.scenarios.cluster.LocalCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays the REST requests and the command lines that were recorded from each release. Those that need access control
 * are among the answers of {@link GoldenFolderTest}.
 */
@Tag("slow")
class ExchangesTest {
  static final String FILE = "exchanges.jsonl";

  @ParameterizedTest
  @MethodSource("io.flotilla.scenarios.compatibility.Levels#released")
  void statusesAndFieldsStay(int level, @TempDir Path folder) throws Exception {
    try (LocalCluster cluster = startCluster(folder); Player player = playerOf(cluster)) {
      player.replay(Levels.file(level, FILE));
    }
  }

  /**
   * Starts n1 with all replicas, and n2 without any, in the default folder of the commands. Nothing moves by itself. A
   * group with one voter keeps its leader, and so the answers do not depend on the speed of the machine.
   */
  static LocalCluster startCluster(Path folder) {
    LocalCluster cluster = LocalCluster.start(folder.resolve(".flotilla"), 1,
        "flotilla.cluster.replication-factor=1", "flotilla.cluster.balance=off", LocalCluster.PATIENT);
    try {
      cluster.up(2);
      return cluster;
    } catch (RuntimeException | AssertionError e) {
      cluster.close();
      throw e;
    }
  }

  static Player playerOf(LocalCluster cluster) {
    return new Player(cluster.url("n1"), cluster.folder().resolve("n1"), cluster.folder().getParent());
  }
}
