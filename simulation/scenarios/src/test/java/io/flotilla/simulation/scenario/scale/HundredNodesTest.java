package io.flotilla.simulation.scenario.scale;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The laws hold in a cluster of 100 nodes through the loss of a zone, and its costs do not grow with it. The figures
 * are counts. The run has a JVM of its own, because it needs a larger heap than the other tests.
 */
@Tag("slow")
@Tag("cluster")
class HundredNodesTest {
  private static final int LARGE = 3;
  private static final int RATIO = 4;

  @Test
  void aHundredNodesSurviveTheLossOfAZone() throws IOException, InterruptedException {
    List<String> table = play();

    assertThat(cellOf(table, "an ordinary node at rest, messages/s", RATIO)).isLessThanOrEqualTo(3);
    assertThat(cellOf(table, "an ordinary node at rest, KiB/s", RATIO)).isLessThanOrEqualTo(3);
    assertThat(cellOf(table, "a change of one shard", LARGE)).isBetween(1.0, 200.0);
    assertThat(cellOf(table, "loss of a node: nodes that receive at once", LARGE)).isGreaterThanOrEqualTo(10);
    assertThat(cellOf(table, "loss of a zone: nodes that receive at once", LARGE)).isGreaterThanOrEqualTo(10);
  }

  private static List<String> play() throws IOException, InterruptedException {
    Process process = new ProcessBuilder(ProcessHandle.current().info().command().orElseThrow(), "-Xmx3g",
        "-XX:+UseParallelGC", "-XX:+UseCompactObjectHeaders", "--sun-misc-unsafe-memory-access=allow",
        "--enable-native-access=ALL-UNNAMED", "-cp", System.getProperty("java.class.path"),
        ScaleBenchmark.class.getName(), "10", "100").redirectErrorStream(true).start();
    try {
      List<String> lines = process.inputReader(StandardCharsets.UTF_8).lines().toList();
      assertThat(process.waitFor()).as("%s", String.join("\n", lines)).isZero();
      return lines;
    } finally {
      process.destroyForcibly();
    }
  }

  private static double cellOf(List<String> table, String row, int column) {
    String line = table.stream().filter(each -> each.startsWith("| " + row)).findFirst().orElseThrow();
    return Double.parseDouble(line.split("\\|", -1)[column].replace(",", ""));
  }
}
