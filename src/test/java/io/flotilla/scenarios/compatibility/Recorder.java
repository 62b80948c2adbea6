package io.flotilla.scenarios.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.scenarios.cluster.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records the files of a level at its release, from the jars of this checkout. No build runs it by itself: {@code mvn
 * verify -Dtest=Recorder -Dlevel=N -Dexchanges=FILE}. FILE has the requests and commands that the level adds.
 * Those of former levels are replayed from their own files.
 */
class Recorder {
  @Test
  void recordLevel(@TempDir Path scratch) throws Exception {
    assumeTrue(System.getProperty("level") != null, "give -Dlevel=N and -Dexchanges=FILE");
    int level = Integer.parseInt(System.getProperty("level"));
    Path exchanges = Levels.file(level, ExchangesTest.FILE);
    assertThat(exchanges.getParent()).as("A level is recorded only once").doesNotExist();
    Files.createDirectory(exchanges.getParent());

    Path home = Path.of(System.getProperty("flotilla.home", ""));
    Files.copy(home.resolve(ReleasedConfigurationTest.FILE), Levels.file(level, ReleasedConfigurationTest.FILE));
    Zips.pack(home.resolve("examples/src"), Levels.file(level, ReleasedExamplesTest.SOURCES));
    GoldenFolder.record(level, scratch);
    GoldenMachineTest.record(level, scratch.resolve("embedded"));
    try (LocalCluster cluster = ExchangesTest.startCluster(level, scratch);
        Player player = ExchangesTest.playerOf(cluster)) {
      Exchange.writeAll(player.record(Exchange.readAll(Path.of(System.getProperty("exchanges")))), exchanges);
    }
  }
}
