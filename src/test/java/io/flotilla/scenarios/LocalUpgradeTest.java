package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.Program;
import io.flotilla.scenarios.cluster.Release;
import io.flotilla.tls.LocalCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that the {@code up} of 1.5.0 has started has no certificate. */
@Tag("slow")
@Tag("release")
class LocalUpgradeTest {
  private static final int LAST_LEVEL_WITHOUT_CERTIFICATE = 7;

  @TempDir
  private Path folder;

  @Test
  void itsNodesRestartOneByOneAndGetTheCertificateTogether() throws IOException, InterruptedException {
    List<String> oldUp = new ArrayList<>(Release.ofLevel(LAST_LEVEL_WITHOUT_CERTIFICATE).command(Program.COMMAND));
    oldUp.addAll(List.of("up", "--detach", "--heap", "256m", "--http-port", Integer.toString(LocalCluster.freePorts(3))));
    oldUp.add("-Dflotilla.mapreduce.bad-record-attempts=3"); // Its folder must open although this setting is gone.
    Cli.Result started = Cli.run(new ProcessBuilder(oldUp).directory(folder.toFile()));
    try (LocalCluster cluster = LocalCluster.of(folder.resolve(".flotilla"))) {
      assertThat(started.status()).as(started.err()).isZero();
      Path certificate = cluster.folder().resolve(LocalCertificate.FILE);
      cluster.expect(200, "PUT", "/v1/kv/key", "value");

      cluster.kill("n2");
      Cli.Result refused = Cli.run(folder, "up", "--detach", "-Dflotilla.access=on");
      assertThat(refused.status()).isEqualTo(1);
      assertThat(refused.err()).contains("Run 'down' and then 'up'");
      cluster.up(3);
      assertThat(cluster.get("n2", "/v1/kv/key").body()).isEqualTo("value");
      assertThat(Cli.run(folder, "up", "--detach").err()).contains("admit every account of this machine");
      assertThat(certificate).doesNotExist();

      assertThat(Cli.run(folder, "down").status()).isZero();
      cluster.up(3);
      assertThat(cluster.ids()).allMatch(id -> cluster.configOf(id).getString("flotilla.remoting.tls.ca").equals(certificate.toString()));
      Cli.until(result -> result.status() == 0, folder, "upgrade", "finish");
      assertThat(cluster.get("n3", "/v1/kv/key").body()).isEqualTo("value");
    }
  }
}
