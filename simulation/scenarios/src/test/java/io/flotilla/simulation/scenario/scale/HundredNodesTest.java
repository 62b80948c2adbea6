package io.flotilla.simulation.scenario.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.simulation.world.World;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The laws hold in a cluster of 100 nodes through the loss of a zone, and its costs do not grow with it. All figures are counts. */
@Tag("slow")
@Tag("cluster")
class HundredNodesTest {
  @Test
  void aHundredNodesSurviveTheLossOfAZone() {
    ScaleRun.Figures small = play(10);
    ScaleRun.Figures large = play(100);

    assertThat(large.atRest().ofOrdinaryNode().messages()).isLessThan(3 * small.atRest().ofOrdinaryNode().messages());
    assertThat(large.atRest().ofOrdinaryNode().bytes()).isLessThan(3 * small.atRest().ofOrdinaryNode().bytes());
    assertThat(large.changeBytes()).as("for all nodes together").isLessThan(large.registryBytes() / 10);
    assertThat(large.ofNode().mostReceivers()).isGreaterThanOrEqualTo(10);
    assertThat(large.ofZone().mostReceivers()).isGreaterThanOrEqualTo(10);
  }

  private static ScaleRun.Figures play(int nodes) {
    try (World world = World.of(1)) {
      return ScaleRun.play(world, nodes);
    }
  }
}
