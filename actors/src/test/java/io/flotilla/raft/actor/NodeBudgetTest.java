package io.flotilla.raft.actor;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;

/** Two replicas of one node share its limits. */
class NodeBudgetTest {
  private static final long MIB = 1 << 20;

  private final NodeBudget node = new NodeBudget(RaftGroupSettings.from(ConfigFactory.parseString("""
      flotilla.raft { max-state-size = 10 MiB, max-in-flight-size = 4 MiB, log-cache-size = 8 MiB }
      """).withFallback(ConfigFactory.load())));
  private final NodeBudget.Share one = node.open(() -> { });
  private final NodeBudget.Share other = node.open(() -> { });

  @Test
  void allReplicasShareTheLimitOfTheState() {
    one.use(6 * MIB, 0);
    assertThat(other.hasRoomForState(4 * MIB)).isTrue();
    assertThat(other.hasRoomForState(4 * MIB + 1)).isFalse();
  }

  @Test
  void commandsInFlightCountTowardsBothLimits() {
    one.use(0, 3 * MIB);
    assertThat(other.hasRoomInFlight(MIB)).isTrue();
    assertThat(other.hasRoomInFlight(MIB + 1)).isFalse();
    assertThat(other.hasRoomForState(7 * MIB + 1)).isFalse();
  }

  @Test
  void aReplicaThatStopsReleasesItsMemory() {
    assertThat(other.logCacheBytes()).isEqualTo(4 * MIB);
    one.use(10 * MIB, 4 * MIB);
    one.close();
    assertThat(other.hasRoomForState(10 * MIB)).isTrue();
    assertThat(other.hasRoomInFlight(4 * MIB)).isTrue();
    assertThat(other.logCacheBytes()).isEqualTo(8 * MIB);
  }
}
