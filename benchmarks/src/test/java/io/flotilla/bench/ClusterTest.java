package io.flotilla.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterTest {
  @Test
  void aLocalWitnessGetsNoLoad(@TempDir Path data) throws IOException {
    Files.writeString(data.resolve("nodes.json"), """
        [{"id":"n1","http":"http://127.0.0.1:1"},{"id":"n3.witness","http":"http://127.0.0.1:3"}]""");
    assertThat(Cluster.ofFolder(data)).containsExactly(URI.create("http://127.0.0.1:1"));
  }
}
