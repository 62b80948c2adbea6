package io.flotilla.simulation.scenario.files;

import java.time.Duration;
import java.util.List;

/**
 * The cluster of a scenario.
 *
 * @param replicas of each Raft group. They begin on the first nodes
 * @param spares further nodes, which are not started
 * @param zones the nodes get them in turn
 * @param config lines of {@code application.conf}
 * @param clockOfN2 how far the wall clock of n2 is ahead
 */
record Stage(int replicas, int nodes, int spares, List<String> zones, String config, Duration clockOfN2) {
  static final int CHUNK_BYTES = 1024;
  private static final String COMMON = """
      flotilla.files { chunk-size = %d, reserve = %d, buffer-size = 4 MiB, member-timeout = 300 ms, request-timeout = 5 s }
      flotilla.raft.heartbeat-interval = 150 ms
      """.formatted(CHUNK_BYTES, SimulatedDisk.RESERVE_BYTES);

  /** Any node may fail, and a hold outlasts an election. */
  static final Stage REPLICATED =
      new Stage(3, 3, 0, List.of(""), COMMON, Duration.ZERO)
          .withConfig("flotilla.files { hold-time = 3 s, upload-lifetime = 1 s }");

  /** Only n1 has the namespace. Raft's messages are most of the cost of a run, and scenarios about chunks do not need them. */
  static final Stage SINGLE_REPLICA = new Stage(1, 3, 0, List.of(""), COMMON, Duration.ZERO)
      .withConfig("flotilla.files.hold-time = 1 s, flotilla.cluster { replication-factor = 1, balance = off }")
      .withConfig("flotilla.raft { heartbeat-interval = 100 ms, election-timeout-min = 200 ms, election-timeout-max = 250 ms }");

  Stage withNodes(int count) {
    return new Stage(replicas, count, spares, zones, config, clockOfN2);
  }

  Stage withSpare() {
    return new Stage(replicas, nodes, spares + 1, zones, config, clockOfN2);
  }

  Stage withZones(List<String> names) {
    return new Stage(replicas, nodes, spares, names, config, clockOfN2);
  }

  Stage withConfig(String line) {
    return new Stage(replicas, nodes, spares, zones, config + line + "\n", clockOfN2);
  }

  Stage withClockOfN2(Duration lead) {
    return new Stage(replicas, nodes, spares, zones, config, lead);
  }
}
