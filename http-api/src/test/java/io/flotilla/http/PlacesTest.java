package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.net.Allowance;
import io.flotilla.net.ConnectionPool;
import io.flotilla.net.Memory;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class PlacesTest {
  private static final int SPARE = 2;

  private final ConnectionPool pool = new ConnectionPool(new Memory(64, 0));
  private int open;

  private Allowance pooled() {
    return pool.newAllowance(new ConnectionPool.Claim("a setting", OptionalInt.empty(), new Memory(1, 0)));
  }

  private boolean connect(Places places) {
    return places.roomFor(++open) >= open && places.admit();
  }

  private void watch(Places places, int count) {
    for (int number = 0; number < count; number++) {
      assertThat(connect(places) && places.tryAddWatcher()).isTrue();
    }
  }

  @Test
  void aSuccessorUsesASpareFileUntilTheDisplacedConnectionHasClosed() {
    Places places = new Places(new ConnectionBudget(new Allowance.Fixed(1), pooled(), 1, SPARE));
    assertThat(places.admit()).isTrue();
    places.admitAsSuccessor();
    assertThat(places.roomFor(2)).isEqualTo(1 + SPARE);
    places.dismiss();
    assertThat(places.admit()).isFalse();
  }

  @Test
  void connectionsThatStayAfterTheirLongPollsKeepTheirMemoryAndTakeNoSparePlaces() {
    Places places = new Places(new ConnectionBudget(new Allowance.Fixed(1), pooled(), 100, SPARE));
    watch(places, 10);

    for (int poll = 0; poll < 10; poll++) {
      places.removeWatcher();
    }

    assertThat(connect(places)).isFalse();
    assertThat(places.roomFor(open)).isEqualTo(10 + SPARE);
    assertThat(pool.free().heapBytes()).isEqualTo(64 - 9);
  }

  @Test
  void aWatcherCountsOnceAndLeavesTheMinimumOfConnections() {
    Places places = new Places(new ConnectionBudget(pooled(), pooled(), 100, SPARE));
    watch(places, 62);

    assertThat(connect(places)).isTrue();
    assertThat(places.hasRoomForWatcher()).isFalse();
    assertThat(connect(places)).isTrue();
    assertThat(connect(places)).isFalse();
  }

  @Test
  void unusedConnectionsDoNotLockWatchersOut() {
    Places places = new Places(new ConnectionBudget(pooled(), pooled(), 100, SPARE));
    assertThat(places.roomFor(62 + SPARE)).isEqualTo(62 + SPARE);

    for (int watcher = 0; watcher < 30; watcher++) {
      var _ = places.roomFor(100);
      assertThat(places.admit() && places.tryAddWatcher()).isTrue();
    }
  }

  @Test
  void connectionsAndWatchersShareTheOpenFiles() {
    Places places = new Places(new ConnectionBudget(pooled(), pooled(), 4, SPARE));
    watch(places, 3);

    assertThat(connect(places)).isTrue();
    assertThat(connect(places)).isFalse();
    assertThat(places.roomFor(50)).isEqualTo(4 + SPARE);
  }
}
