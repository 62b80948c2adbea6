package io.flotilla.scenarios.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.scenarios.cluster.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records the files of a level at its release, from the jars of this checkout. No build runs it by itself. To release level N:
 *
 * <ol>
 * <li>Add what the level can store to {@code golden-script}, both before and after the restart, with questions about it.
 *     Name its records in {@code GoldenContentsTest}.
 * <li>Write the requests, commands and options that the level adds into a FILE like {@code exchanges.jsonl}, without answers.
 *     Those of former levels are replayed from their own files.
 * <li>Run {@code mvn verify -Dtest=Recorder -Dlevel=N -Dexchanges=FILE}, and read the recorded answers.
 * <li>Raise {@code Levels.OPEN}, and add the digests to {@code ReleasedFilesTest}. Delete the configuration and the examples
 *     of the level before.
 * <li>In a later commit, add the released one to {@code Release}. Only then do tests run its own jars.
 * <li>Before anything new is stored or sent, raise {@code Level.HIGHEST} and the version. A feature names its own level,
 *     never {@code Level.HIGHEST}.
 * <li>Raise {@code Level.FLOOR} to N. Delete the second paths that {@code LevelFloorTest} then lists, and name the release in
 *     {@code AutomaticRaise} and in {@code docs/upgrade.md}.
 * </ol>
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
    GoldenQuarantineTest.record(level, scratch.resolve("quarantine"));
    try (LocalCluster cluster = ExchangesTest.startCluster(level, scratch);
        Player player = ExchangesTest.playerOf(cluster)) {
      Exchange.writeAll(player.record(Exchange.readAll(Path.of(System.getProperty("exchanges")))), exchanges);
    }
  }
}
