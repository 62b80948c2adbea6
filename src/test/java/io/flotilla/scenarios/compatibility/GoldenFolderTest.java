package io.flotilla.scenarios.compatibility;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens the data folder of each release. Its node was killed during a job, a move and a transaction, as
 * {@link GoldenFolder} describes. Today's node must finish all three, and then answer as the release did.
 */
@Tag("slow")
class GoldenFolderTest {
  @ParameterizedTest
  @MethodSource("io.flotilla.scenarios.compatibility.Levels#released")
  void theFolderOpensWithEverythingInIt(int level, @TempDir Path folder) throws Exception {
    Zips.unpack(Levels.file(level, GoldenFolder.DATA), SingleNode.dataIn(folder));
    try (SingleNode node = new SingleNode(folder, level); Player player = node.player()) {
      player.replay(Levels.file(level, GoldenFolder.ANSWERS));
    }
  }
}
