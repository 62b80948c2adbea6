package io.flotilla.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("cluster")
class LocalClusterTest {
  @Test
  void aFailedStartEndsTheListedNodes(@TempDir Path folder) throws IOException {
    Path data = Files.createDirectory(folder.resolve("data"));
    Process node = new ProcessBuilder("cat").start();
    try {
      Files.writeString(data.resolve("nodes.json"), "[{\"id\":\"n1\",\"pid\":" + node.pid() + "}]");

      assertThatThrownBy(() -> LocalCluster.start(data, 1, "--no-such-option")).hasMessageContaining("ended with 2");

      assertThat(node.toHandle().isAlive()).isFalse();
    } finally {
      node.destroyForcibly();
    }
  }
}
