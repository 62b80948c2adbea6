package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code up} on a folder whose nodes are already running. */
@Tag("slow")
@Tag("tools")
class RepeatedUpTest {
  @TempDir
  private Path folder;

  /** The suspended node stands for one that is slow to end, because it is still closing its files or freeing a large heap. */
  @Test
  void upStartsANodeThatItFoundRunningAndThatThenEnds() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(folder.resolve("data"), 1)) {
      cluster.expect(200, "PUT", "/v1/kv/kept", "1");
      cluster.suspend("n1");
      Path output = folder.resolve("up.out");
      Process up = Cli.start(folder, output, "up", "--detach", "--data", "data");
      Await.until("up has found the node", () -> Files.readString(output).contains("n1 is already running"));

      cluster.kill("n1");

      assertThat(up.waitFor()).as(Files.readString(output)).isZero();
      try (LocalCluster restarted = LocalCluster.of(cluster.folder())) {
        assertThat(output).content().contains("n1 has ended, so 'up' starts it again.");
        assertThat(restarted.get("n1", "/v1/kv/kept").statusCode()).isEqualTo(200);
      }
    }
  }
}
