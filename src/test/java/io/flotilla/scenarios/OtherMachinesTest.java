package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.cli.common.Processes;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Nodes on machines whose clock steps, whose memory is small, or that lack a library. */
@Tag("slow")
@Tag("cluster")
class OtherMachinesTest {
  @TempDir
  private Path folder;

  /** Linux derives a process's start time from the current time. So after a step, it differs from the recorded one. */
  @Test
  void downStopsItsNodesAfterAStepOfTheClock() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(folder.resolve("my data"), 1)) {
      ProcessHandle node = ProcessHandle.of(cluster.pid("n1")).orElseThrow();
      Path nodes = cluster.folder().resolve("nodes.json");
      Files.writeString(nodes, Pattern.compile("(\"startedMillis\"\\D+)(\\d+)").matcher(Files.readString(nodes))
          .replaceAll(time -> time.group(1) + (Long.parseLong(time.group(2)) + 5000)));
      Files.createSymbolicLink(folder.resolve("link"), cluster.folder());

      assertThat(Cli.run(folder, "down", "--data", "link").out()).contains("n1 stopped");
      assertThat(Processes.isAlive(node)).isFalse();
    }
  }

  @Test
  void upFitsTheHeapToASmallMachineAndWarnsOfOneThatCannotFit() throws Exception {
    Cli.Result result = Cli.script(folder, """
        export JAVA_TOOL_OPTIONS=-XX:MaxRAM=512m
        ./flotilla up --detach --nodes 1 --http-port %d 2> first >&2; ./flotilla down
        mv .flotilla/logs/n1.log first.log
        ./flotilla up --detach --heap 512m 2>&1; ./flotilla down
        """.formatted(LocalCluster.freePorts(2)));

    assertThat(folder.resolve("first")).content().contains("a heap of 256m").doesNotContain("does not fit");
    assertThat(folder.resolve("first.log")).content().doesNotContain("does not fit");
    assertThat(result.out()).contains("A heap of 512 MiB does not fit", "--heap");
    assertThat(folder.resolve(".flotilla/logs/n1.log")).content().containsPattern("WARN.*A heap of 512 MiB does not fit");
  }

  /** An empty file hides the system's library. */
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux, where RocksDB uses libstdc++")
  void aMissingLibraryIsOneLineThatNamesItsPackage() throws Exception {
    Files.createFile(folder.resolve("libstdc++.so.6"));
    String flotilla = "LD_LIBRARY_PATH=$PWD ./flotilla ";
    assumeTrue(Cli.script(folder, flotilla + "--version").status() == 0, "needs a JDK that runs without libstdc++");
    int port = LocalCluster.freePorts(2);

    Cli.Result result = Cli.script(folder, """
        export FLOTILLA_HTTP_PORT=%d FLOTILLA_REMOTING_PORT=%d FLOTILLA_CLUSTER_INITIAL_NODES=n1=127.0.0.1:%<d
        %s node --id n1 --data n1 2>&1
        """.formatted(port, port + 1, flotilla));

    assertThat(result.out()).hasLineCount(1).contains("apk add libstdc++");
    assertThat(result.status()).isOne();
  }
}
