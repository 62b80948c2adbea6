package io.flotilla.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.cli.common.NodeConfig;
import io.flotilla.persistence.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The remoting ports that {@code up} derives from the HTTP ports. */
class PortsTest {
  @TempDir
  private Path folder;

  @ParameterizedTest
  @CsvSource({"8080, 18080", "22767, 32767", "22768, 12768", "28100, 18100", "45000, 15000", "60999, 10999", "65535, 15535"})
  void aDerivedPortIsBelowThoseOfOutgoingConnections(int http, int remoting) {
    assertThat(Ports.remotingCandidates(http)).startsWith(remoting).allMatch(port -> port < 32_768);
  }

  @Test
  void aFolderKeepsItsRemotingPort() {
    ClusterPlan.Node n1 = new ClusterPlan.Node("n1", freePortFrom(28_100), freePortFrom(38_100));
    ClusterPlanner planner = new ClusterPlanner(Optional.of(1), Optional.of(n1.httpPort()), 1, false);

    assertThat(planner.plan(folder, Optional.of(ClusterPlan.founding(1, 1).with(n1)), List.of(), new HashSet<>()).nodes()).containsExactly(n1);
    assertThat(planner.plan(folder, Optional.empty(), List.of(), new HashSet<>()).nodes().getFirst().remotingPort()).isLessThan(32_768);
  }

  @Test
  void aRebuiltPlanKeepsTheRemotingPortsThatTheNodesFilesShow() throws IOException {
    int firstChoiceOfN1 = Ports.forRemoting(28_100, Set.of());
    ClusterPlan lost = ClusterPlan.founding(3, 1).with(new ClusterPlan.Node("n1", 28_100, 38_100))
        .with(new ClusterPlan.Node("n2", 28_101, 38_101)).with(new ClusterPlan.Node("n3", 28_102, firstChoiceOfN1));
    for (ClusterPlan.Node node : lost.nodes()) {
      DataDirectory.open(folder.resolve(node.id()), node.id()).close();
      NodeConfig.write(folder, lost, node, Map.of());
    }
    Files.writeString(NodeConfig.fileOf(folder, "n1"), "{ damaged");
    Files.writeString(folder.resolve("cluster.json"), "{");

    assertThat(PlanRebuild.of(folder, 28_100, 1, Map.of("flotilla.access", "off")).nodes()).map(ClusterPlan.Node::remotingPort)
        .endsWith(38_101, firstChoiceOfN1).doesNotHaveDuplicates();
  }

  private static int freePortFrom(int first) {
    return IntStream.range(first, first + 100).filter(Ports::isFree).findFirst().orElseThrow();
  }
}
