package io.flotilla.simulation.scenario.kv;

import io.flotilla.simulation.kv.KvSimulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.LinkConditions;
import java.time.Duration;
import java.util.List;

/** Five servers and two steady clients, for the theatre. It expects no progress, so no fault can make it fail. */
public final class Playground {
  private static final Duration LENGTH = Duration.ofSeconds(10);
  /** Slow enough to see the messages travel. */
  private static final Delay DELAY = Delay.millis(8, 16);

  private Playground() {}

  public static Scenario scenario() {
    return KvStory.of("PLAY", "Playground", 5, new LinkConditions(DELAY, DELAY, 0, 0, 0, 0), store -> {
      for (String key : List.of("x", "y")) {
        KvSimulation.Client client = store.newClient();
        store.group().go("client", () -> {
          for (int value = 1; true; value++) {
            store.group().advance(Duration.ofMillis(300));
            var _ = value % 4 == 0 ? client.get(key) : client.put(key, Integer.toString(value));
          }
        });
      }
      store.group().advance(LENGTH);
    });
  }
}
