package io.flotilla.raft.actor;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.raft.machine.Spilling;
import org.junit.jupiter.api.Test;

/** Two replicas of one node share its limits. */
class NodeBudgetTest {
  private static final long MIB = 1 << 20;

  private final NodeBudget node = new NodeBudget(RaftGroupSettings.from(ConfigFactory.parseString("""
      flotilla.raft { max-state-size = 10 MiB, max-in-flight-size = 4 MiB, log-cache-size = 8 MiB }
      flotilla.kv.records-in-memory = 4 MiB
      """).withFallback(ConfigFactory.load())));
  private int notifications;
  private final NodeBudget.Share one = node.open(() -> notifications++);
  private final NodeBudget.Share other = node.open(() -> { });

  @Test
  void allReplicasShareTheLimitOfTheState() {
    one.use(6 * MIB, 0);
    assertThat(other.hasRoomForState(4 * MIB)).isTrue();
    assertThat(other.hasRoomForState(4 * MIB + 1)).isFalse();
  }

  @Test
  void aFullStoreHasRoomAgainOnlyWithAMargin() {
    one.use(10 * MIB, 0);
    assertThat(node.isNearlyFull()).isTrue();
    one.use(10 * MIB - 5 * MIB / 4, 0);
    assertThat(node.isNearlyFull()).isTrue();
    one.use(8 * MIB, 0);
    assertThat(node.isNearlyFull()).isFalse();
    one.use(10 * MIB - 5 * MIB / 4, 0);
    assertThat(node.isNearlyFull()).isFalse();
  }

  @Test
  void commandsInFlightCountTowardsBothLimits() {
    one.use(0, 3 * MIB);
    assertThat(other.hasRoomInFlight(MIB)).isTrue();
    assertThat(other.hasRoomInFlight(MIB + 1)).isFalse();
    assertThat(other.hasRoomForState(7 * MIB + 1)).isFalse();
  }

  private static void useTree(NodeBudget.Share share, long treeBytes, long frozenBytes, long otherBytes) {
    share.use(treeBytes + frozenBytes + otherBytes, 0);
    share.useRecords(new Spilling.Usage(true, true, treeBytes, frozenBytes, 0, false), true);
  }

  @Test
  void theLargerTreeSpillsEvenIfItsReplicaIsIdle() {
    useTree(one, 3 * MIB, 0, 0);
    useTree(other, MIB, 0, 0);
    assertThat(one.isSpillDue()).isFalse();
    useTree(other, MIB + 1, 0, 0);
    useTree(other, MIB + 2, 0, 0);
    assertThat(one.isSpillDue()).isTrue();
    assertThat(other.isSpillDue()).isFalse();
    assertThat(notifications).isEqualTo(1);
  }

  @Test
  void aCacheHasWhatTheTreesCannotNeedAndShrinksEvenIfItsReplicaIsIdle() {
    one.useCache(2 * MIB);
    useTree(one, MIB, 0, 0);
    assertThat(node.cacheRoomBytes()).isEqualTo(2 * MIB);
    assertThat(node.freeStateBytes()).isEqualTo(9 * MIB);

    useTree(other, 0, 0, MIB / 2);

    assertThat(node.cacheRoomBytes()).isEqualTo(3 * MIB / 2);
    assertThat(notifications).isEqualTo(1);
  }

  @Test
  void treesSpillSoonerIfOtherStateTakesTheirRoom() {
    useTree(one, 2 * MIB, 0, 7 * MIB);
    assertThat(one.isSpillDue()).isTrue();
    useTree(one, 0, 2 * MIB, 9 * MIB);
    assertThat(one.isRoomComing()).isTrue();
    assertThat(one.isBehindItsDisk()).isTrue();
    assertThat(other.isBehindItsDisk()).as("it could not free anything").isFalse();
    useTree(one, 1024, 0, 10 * MIB);
    assertThat(one.isSpillDue()).isFalse();
    assertThat(node.isFull()).isTrue();
  }

  @Test
  void allLeadersShareOneAllowanceForTheirFollowers() {
    long allowance = one.forFollowersBytes();
    one.useKept(MIB);
    assertThat(one.forFollowersBytes()).isEqualTo(allowance);
    assertThat(other.forFollowersBytes()).isEqualTo(allowance - MIB);
    one.close();
    assertThat(other.forFollowersBytes()).isEqualTo(allowance);
  }

  @Test
  void theLogThatALeaderKeepsLetsTreesSpillSooner() {
    useTree(one, 3 * MIB + 1, 0, 0);
    assertThat(one.isSpillDue()).isFalse();
    other.useKept(MIB);
    assertThat(one.isSpillDue()).isTrue();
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
