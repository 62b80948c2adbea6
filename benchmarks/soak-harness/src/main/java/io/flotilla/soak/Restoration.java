package io.flotilla.soak;

import io.flotilla.soak.check.Finding;
import io.flotilla.soak.host.Cluster;
import io.flotilla.soak.host.Credentials;
import io.flotilla.soak.host.Operator;
import io.flotilla.soak.load.Load;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/** The last phase: makes a backup, destroys all disks, and compares the restored cluster with the former one. */
final class Restoration {
  private static final String RULE = "All backups are intact, and the last one restores into a new cluster";
  private static final int MOST_BACKUPS = 3;

  private Restoration() {}

  /** @param load the clients of the former cluster. They must have stopped, and are closed here */
  static Finding check(Cluster cluster, Operator operator, Credentials credentials, Load load) throws Exception {
    try {
      Map<String, Object> saved = backUp(operator, load);
      load.close();
      operator.verifyBackups();
      cluster.replaceWithEmptyCluster();
      operator.restoreLastBackup();
      cluster.awaitReady();
      try (Load reader = new Load(cluster.permanent(), credentials)) {
        Map<String, Object> restored = reader.contents();
        return restored.equals(saved)
            ? Finding.passed(RULE, "each service has the same data, and accepts the same credentials")
            : Finding.failed(RULE, "saved: %s%nrestored: %s".formatted(saved, restored));
      }
    } catch (IOException | TimeoutException failure) {
      return Finding.failed(RULE, failure.getMessage());
    }
  }

  /** A write with an unknown outcome may still be applied. So the backup counts only if the data has not changed meanwhile. */
  private static Map<String, Object> backUp(Operator operator, Load load) throws IOException, InterruptedException, TimeoutException {
    for (int backup = 1; backup <= MOST_BACKUPS; backup++) {
      Map<String, Object> before = load.contents();
      operator.backUp();
      if (load.contents().equals(before)) {
        return before;
      }
    }
    throw new IOException("the data keeps changing, although all clients have stopped");
  }
}
