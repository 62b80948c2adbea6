package io.flotilla.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.cli.common.ClusterPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WitnessPlanTest {
  private static final String ZONES = "a,b,c";

  @TempDir
  private Path folder;
  private final Set<String> removed = new TreeSet<>();

  @Test
  void aNewClusterHasTwoDataNodesAndKeepsItsWitnessWhenItGrows() throws IOException {
    assertThat(up(null, true, ZONES)).isEqualTo("n1/a n2/b n3.witness/c");
    assertThat(up(null, false, "")).isEqualTo("n1/a n2/b n3.witness/c");
    assertThat(up(5, true, "")).isEqualTo("n1/a n2/b n3.witness/c n4/a n5/b n6/a");
    assertThat(ClusterPlan.read(folder).orElseThrow().founders()).containsExactly("n1", "n2", "n3.witness");
  }

  @Test
  void aWitnessJoinsLaterAndARemovedOneIsReplacedOnlyOnRequest() throws IOException {
    up(4, false, "a,b");
    assertThat(up(null, true, ZONES)).isEqualTo("n1/a n2/b n3/a n4/b n5.witness/c");
    removed.add("n5.witness");
    assertThat(up(null, false, "")).isEqualTo("n1/a n2/b n3/a n4/b");
    assertThat(up(null, true, "")).isEqualTo("n1/a n2/b n3/a n4/b n6.witness/c");
  }

  @ParameterizedTest
  @CsvSource({"1, '', needs two data nodes", "3, '', needs --zones", "2, 'a,b', a third", "2, 'a,b,a', a third", "4, 'a,b,c,d', a third"})
  void aUselessWitnessIsRefused(int nodes, String zones, String reason) {
    assertThatThrownBy(() -> up(nodes, true, zones)).hasMessageContaining(reason);
  }

  @Test
  void aWitnessDoesNotTakeTheZoneOfADataNode() throws IOException {
    up(3, false, ZONES);
    assertThatThrownBy(() -> up(null, true, "")).hasMessageContaining("would move n3 from zone c to a");
  }

  /** Plans like {@code up}, and returns the nodes with their zones. */
  private String up(Integer nodes, boolean witness, String zones) throws IOException {
    int port = IntStream.range(2_000, 9_000).filter(first -> IntStream.range(first, first + 6).allMatch(Ports::isFree))
        .findFirst().orElseThrow();
    ClusterPlan plan = new ClusterPlanner(Optional.ofNullable(nodes), Optional.of(port), 1, witness)
        .plan(folder, ClusterPlan.read(folder), List.of(), removed)
        .with(Optional.empty(), zones.isEmpty() ? List.of() : List.of(zones.split(",")), Map.of());
    WitnessRules.check(folder, ClusterPlan.read(folder), plan, removed);
    plan.whenFormed().write(folder);
    return plan.nodesWithout(removed).stream().map(node -> node.id() + "/" + plan.zoneOf(node)).collect(Collectors.joining(" "));
  }
}
