package io.flotilla.cli.backup;

import io.flotilla.backup.calls.ClusterCalls;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Retries;
import io.flotilla.cli.etcd.RemoteEtcd;
import io.flotilla.cli.zookeeper.RemoteTree;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;

/** The calls of backups and restores, over HTTP. */
final class HttpCalls {
  /** A node tries several times to hold all groups before it answers. */
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(50);

  private HttpCalls() {}

  static PartsApi ofParts(EndpointOptions endpoints, PrintWriter err) throws IOException {
    return new PartsApi(endpoints.open(ANSWER_LIMIT), Retries.USUAL_LIMIT, err);
  }

  static ClusterCalls of(EndpointOptions endpoints, PrintWriter err) throws IOException {
    return new ClusterCalls(new RestoreApi(new Retries(endpoints.open(ANSWER_LIMIT), Retries.USUAL_LIMIT, err)),
        ofParts(endpoints, err), new RemoteTree(endpoints, err), new RemoteEtcd(endpoints, err));
  }
}
