package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The log levels of real nodes. */
@Tag("slow")
@Tag("tools")
class LogLevelTest {
  @TempDir
  private Path folder;

  @Test
  void aLevelChangesAndReturnsOnANodeWithoutALeader() throws IOException, InterruptedException {
    try (LocalCluster cluster = LocalCluster.start(folder.resolve(".flotilla"), 3)) {
      cluster.kill(List.of("n1", "n2"));

      Cli.Result partly = Cli.run(folder, "log-level", "set", "debug", "--logger", "o.a.pekko", "--for", "1h",
          "--timeout", "60", "--endpoint", cluster.url("n1") + "," + cluster.url("n3"));
      assertThat(partly.status()).isEqualTo(1);
      assertThat(partly.err()).contains(cluster.url("n1") + " does not respond");
      assertThat(partly.out()).contains("n3: configured level info", "org.apache.pekko: debug until");
      awaitLine("DEBUG o.a.p");

      Cli.until(result -> result.status() == 0, folder, "log-level", "set", "error", "--for", "1s",
          "--endpoint", cluster.url("n3").toString());
      awaitLine("The temporary log level of 'all' has ended");
      Cli.until(result -> result.out().contains("pekko: debug") && !result.out().contains("all:"), folder, "log-level");
      Cli.until(result -> result.out().contains("no changes"), folder, "log-level", "reset");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"flotilla.log.level", "pekko.log.level"})
  void anUnknownLevelInAJvmOptionStopsTheStart(String property) throws IOException, InterruptedException {
    Path output = folder.resolve("output");
    Process node = Cli.startNode(folder, output, List.of("-D" + property + "=loud"), List.of("--id", "NOT AN ID"));
    try {
      assertThat(node.waitFor(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      assertThat(output).content().contains("-D" + property + "=loud: must be");
    } finally {
      node.destroyForcibly();
    }
  }

  private void awaitLine(String text) {
    Await.until("n3 logs " + text, () -> Files.readString(folder.resolve(".flotilla/logs/n3.log")).contains(text));
  }
}
