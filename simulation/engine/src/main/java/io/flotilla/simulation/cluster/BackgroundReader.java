package io.flotilla.simulation.cluster;

import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.codec.Level;
import io.flotilla.raft.machine.LevelProtocol;
import io.flotilla.simulation.world.LeaseReads;
import io.flotilla.simulation.world.Node;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** Lets a node read from random groups, whatever the scenario's own clients do. The groups' laws check the index that each read sees. */
record BackgroundReader(Node machine, int incarnation, NodeContext node, RandomGenerator random) {
  /** For each start of the node. Otherwise a run that waits for hours would consist of reads. */
  private static final int READS = 1000;
  private static final int MAX_PAUSE_MILLIS = 60;
  private static final Duration LIMIT = Duration.ofSeconds(1);

  static void start(Node machine, NodeContext node) {
    new BackgroundReader(machine, machine.incarnation(), node, machine.world().newRandom()).readSoon(READS);
  }

  private void readSoon(int left) {
    machine.world().after(Duration.ofMillis(random.nextInt(MAX_PAUSE_MILLIS)), () -> {
      if (left > 0 && machine.isUp() && machine.incarnation() == incarnation) {
        maybeRead();
        readSoon(left - 1);
      }
    });
  }

  private void maybeRead() {
    List<String> groups = List.copyOf(node.directory().latest().members().keySet());
    if (!groups.isEmpty() && node.folderLevel() >= Level.FLOOR) {
      Kind kind = LeaseReads.areDue(machine.world()) ? Kind.LEASE_QUERY : Kind.QUERY;
      String group = groups.get(random.nextInt(groups.size()));
      var _ = node.groups().send(new GroupRequest(group, kind, LevelProtocol.query(), LIMIT, false));
    }
  }
}
