package io.flotilla.scenarios.zookeeper.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;

/** Looks into the JVM of a node that the test has started. */
final class NodeJvm {
  private NodeJvm() {}

  /** Runs a command of {@code jcmd}, and returns its output. */
  static String ask(LocalCluster cluster, String id, String command) throws IOException, InterruptedException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    Cli.Result result = Cli.run(new ProcessBuilder(jcmd, Long.toString(cluster.pid(id)), command)
        .directory(cluster.folder().getParent().toFile()));
    assertThat(result.out()).as(result.err()).contains("io.flotilla.node.");
    return result.out();
  }
}
