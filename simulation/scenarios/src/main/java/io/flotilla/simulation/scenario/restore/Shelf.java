package io.flotilla.simulation.scenario.restore;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A service as a store of texts by their names. A result fails unless its outcome is known. Each write may be repeated.
 *
 * @param isOfOneMoment whether a backup has all names as they were at one moment
 */
record Shelf(String part, boolean isOfOneMoment, Put put, Delete delete, Get get) {
  interface Put {
    CompletionStage<?> send(FullCluster.Started node, String name, String text);
  }

  interface Delete {
    CompletionStage<?> send(FullCluster.Started node, String name);
  }

  interface Get {
    CompletionStage<Optional<String>> send(FullCluster.Started node, String name);
  }
}
