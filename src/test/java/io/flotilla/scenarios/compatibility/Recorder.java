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
 * verify -Dtest=Recorder -Dlevel=2 -Dexchanges=FILE}. FILE has the requests and commands to record. Begin with a copy
 * of the former level's file, and add what is new.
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
    try (LocalCluster cluster = ExchangesTest.startCluster(scratch); Player player = ExchangesTest.playerOf(cluster)) {
      Exchange.writeAll(player.record(Exchange.readAll(Path.of(System.getProperty("exchanges")))), exchanges);
    }
  }
}
