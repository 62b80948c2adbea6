package io.flotilla.zookeeper.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.zookeeper.gateway.LocalGateway.Client;
import java.time.Instant;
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
  void idsRiseWhateverTheClockShows() {
    List<Long> ids = new ArrayList<>();
    for (Instant now : List.of(Instant.EPOCH.minusSeconds(1), gateway.now, gateway.now.minusSeconds(60))) {
      gateway.now = now;
      ids.addAll(openMany(gateway));
    }

    assertThat(ids).isSorted().doesNotHaveDuplicates();
  }

  private static List<Long> openMany(LocalGateway gateway) {
    return Stream.generate(gateway::connect).limit(10).map(Client::sessionId).toList();
  }
}
