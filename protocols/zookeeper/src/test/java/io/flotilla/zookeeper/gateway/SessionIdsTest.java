package io.flotilla.zookeeper.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.codec.Level;
import io.flotilla.zookeeper.gateway.LocalGateway.Client;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SessionIdsTest {
  private final LocalGateway gateway = new LocalGateway();

  @Test
  void aLaterTreeRepeatsNoId() {
    LocalGateway later = new LocalGateway();
    later.now = gateway.now.plusSeconds(1);

    assertThat(openMany(later)).doesNotContainAnyElementsOf(openMany(gateway));
  }

  @Test
  void idsRiseThroughAnUpgradeAndWhateverTheClockShows() {
    gateway.useLevel(6);
    List<Long> ids = new ArrayList<>(openMany(gateway));
    assertThat(ids).startsWith(1L, 2L);

    gateway.useLevel(7);
    for (Instant now : List.of(Instant.EPOCH.minusSeconds(1), gateway.now, gateway.now.minusSeconds(60))) {
      gateway.now = now;
      ids.addAll(openMany(gateway));
    }
    gateway.nodeLevel = 6;
    ids.addAll(openMany(gateway));

    assertThat(ids).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void aSessionWaitsUntilANewTreeHasReachedTheLevel() {
    gateway.machine.useLevel(2);
    gateway.duringPause = () -> gateway.machine.useLevel(gateway.nanos < Duration.ofSeconds(1).toNanos() ? 2 : Level.HIGHEST);

    assertThat(gateway.connect().sessionId()).isEqualTo(ChronoUnit.MICROS.between(Instant.EPOCH, gateway.now));
  }

  @Test
  void aSessionWaitsUntilANewClusterHasFormed() {
    gateway.nodeLevel = Level.FIRST;
    assertThat(gateway.connect().closeReason).contains(CloseReason.NO_ANSWER);

    gateway.duringPause = () -> gateway.nodeLevel = Level.HIGHEST;
    assertThat(gateway.connect().sessionId()).isEqualTo(ChronoUnit.MICROS.between(Instant.EPOCH, gateway.now));
  }

  @Test
  void anInterruptedUpgradeKeepsNoClientOut() {
    gateway.machine.useLevel(6);

    assertThat(gateway.connect().sessionId()).isEqualTo(1);
  }

  private static List<Long> openMany(LocalGateway gateway) {
    return Stream.generate(gateway::connect).limit(10).map(Client::sessionId).toList();
  }
}
