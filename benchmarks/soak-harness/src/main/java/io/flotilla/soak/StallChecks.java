package io.flotilla.soak;

import io.flotilla.soak.check.Rule;
import io.flotilla.soak.fault.Round;
import io.flotilla.soak.host.Cluster;
import io.flotilla.soak.host.Host;
import io.flotilla.soak.host.Time;
import io.flotilla.soak.load.Load;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Checks the cluster while a disk is frozen or slow, or a log is blocked. The faults last until these checks have ended. */
final class StallChecks {
  /** It includes the clients' timeouts and their backoff, and perhaps the start of the fourth node. */
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private final Cluster cluster;
  private final Load load;
  private final Rule reports = new Rule("A node with a frozen disk is not ready within %d s, and says why"
      .formatted(LIMIT.toSeconds()), "frozen disks");
  private final Rule progress = new Rule("During a frozen disk, slow syncs or a blocked log, each node that can write answers within %d s"
      .formatted(LIMIT.toSeconds()), "rounds");

  StallChecks(Cluster cluster, Load load) {
    this.cluster = cluster;
    this.load = load;
  }

  List<Rule> rules() {
    return List.of(reports, progress);
  }

  /** Call this while all faults of the round are in progress. */
  void check(Round round) throws IOException, InterruptedException {
    List<Host> frozen = round.frozenHosts().stream().map(cluster::host).toList();
    for (Host host : frozen) {
      reports.check(Time.holdsWithin(LIMIT, () -> cluster.reportsStall(host)), () -> describe(round));
    }
    if (round.demandsProgress()) {
      List<Host> lost = round.lostHosts().stream().map(cluster::host).toList();
      long sinceNanos = Time.nowNanos();
      progress.check(Time.holdsWithin(LIMIT, () -> load.lateClients(sinceNanos, lost).isEmpty()),
          () -> describe(round) + "\n" + String.join("\n", load.lateClients(sinceNanos, lost)));
    }
  }

  private static String describe(Round round) {
    return Time.text(Time.nowNanos()) + ": " + round.description();
  }
}
