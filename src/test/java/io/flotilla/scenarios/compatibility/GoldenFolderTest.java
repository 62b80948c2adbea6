package io.flotilla.scenarios.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens the data folder of each release. Its node was killed during a job, a move and a transaction, as
 * {@link GoldenFolder} describes. Today's node must finish all three, and then answer as the release did.
 */
@Tag("verify")
class GoldenFolderTest {
  @ParameterizedTest
  @MethodSource("io.flotilla.scenarios.compatibility.Levels#released")
  void theFolderOpensWithEverythingInIt(int level, @TempDir Path folder) throws Exception {
    GoldenFolder.unpack(level, folder);
    try (SingleNode node = new SingleNode(folder, level); Player player = node.player()) {
      player.replay(Levels.file(level, GoldenFolder.ANSWERS));
      if (level == 1) {
        assertThatAJobWithATableIsRefused(player);
      }
    }
  }

  /** Older nodes could decode neither its plan nor its tasks. */
  private static void assertThatAJobWithATableIsRefused(Player player) throws Exception {
    List<Exchange> jobs = Exchange.parseAll("""
        {"request":"POST /v1/mapreduce/jobs","body":{"job":"sort","input":["table:a/f:c"],"output":"kv:sorted/"}}
        {"request":"POST /v1/mapreduce/jobs","body":{"job":"sort","input":["kv:"],"output":"table:a/f:c"}}""");
    assertThat(player.record(jobs)).hasSize(2).allSatisfy(job -> {
      assertThat(job.answer().path("status").asInt()).isEqualTo(400);
      assertThat(job.answer().toString()).contains("there is no table 'a'");
    });
  }
}
