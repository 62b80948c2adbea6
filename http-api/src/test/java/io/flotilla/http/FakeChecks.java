package io.flotilla.http;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.check.CheckReply;
import io.flotilla.cluster.check.CheckVerdict;
import io.flotilla.cluster.check.CheckVerdict.Outcome;
import io.flotilla.cluster.check.LastCheck;
import io.flotilla.http.cluster.CheckRoutes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Consistency checks whose end depends on the group's id. */
final class FakeChecks {
  private static final CheckVerdict DIFFERENCE = new CheckVerdict(Outcome.DIFFERENT, 7, List.of("n3"), "n3 differs");

  private FakeChecks() {}

  static List<Route> routes() {
    return new CheckRoutes(_ -> completedFuture(new CheckReply.Running(7, new TreeMap<>(Map.of("n1", 100L)))),
        (groupId, index) -> completedFuture(endOf(groupId, index)),
        () -> completedFuture(Optional.of(new TreeMap<>(Map.of("g2", new LastCheck(1, 1, 1000, DIFFERENCE)))))).routes();
  }

  private static CheckReply endOf(String groupId, long index) {
    return switch (groupId) {
      case "g1" -> new CheckReply.Ended(new CheckVerdict(Outcome.EQUAL, index, List.of(), "all are equal"));
      case "g2" -> new CheckReply.Ended(DIFFERENCE);
      case "g3" -> new CheckReply.Ended(new CheckVerdict(Outcome.FAILED, 0, List.of(), "n2 does not answer"));
      case "meta" -> new CheckReply.Refused(ClusterAdmin.NO_META_LEADER);
      default -> new CheckReply.Refused(new ClusterAdmin.AdminReply.NotFound("no such group"));
    };
  }
}
