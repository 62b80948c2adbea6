package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SlowSyncsTest {
  private static final long SECOND = 1_000_000_000;

  @Test
  void slowSyncsAreLoggedTwiceAMinuteAndOtherwiseCounted() {
    SlowSyncs syncs = new SlowSyncs();
    assertThat(syncs.onSynced(SECOND, 0)).isEmpty();
    assertThat(syncs.onSynced(2 * SECOND, 2 * SECOND)).contains("the disk is slow: a sync took 2000 ms");
    assertThat(syncs.onSynced(2 * SECOND, 31 * SECOND)).isEmpty();
    assertThat(syncs.onSynced(3 * SECOND, 34 * SECOND).orElseThrow()).endsWith("3000 ms; slow syncs that were not logged: 1");
    assertThat(syncs.onSynced(3 * SECOND, 64 * SECOND).orElseThrow()).endsWith("3000 ms");
  }
}
