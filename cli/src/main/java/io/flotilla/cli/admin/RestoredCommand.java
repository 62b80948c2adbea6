package io.flotilla.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code flotilla restored}: the last step of going back to copies of the data folders. */
@Command(name = "restored",
    description = "Raises all revisions after you have restored copies of the data folders, so that lock tokens and watch ids are"
        + " not reused. 'backup restore' does this automatically. ZooKeeper's zxids are not raised.")
public final class RestoredCommand implements Callable<Integer> {
  @Mixin
  private AdminRequests cluster;

  @Override
  public Integer call() throws IOException {
    JsonNode raised = cluster.begin(Endpoints.Request.json("POST", AdminRequests.path("cluster", "restored"), Map.of()));
    Endpoints.Answer ofEtcd = cluster.ask(Endpoints.Request.of("POST", AdminRequests.path("etcd", "restored")));
    if (ofEtcd.status() != HttpURLConnection.HTTP_NOT_FOUND) {
      cluster.sayProgress("etcd's keys continue at revision %s.".formatted(Endpoints.ok(ofEtcd).path("revision")));
    }
    cluster.print(raised, "All groups continue at revision %s. Clients may connect again.".formatted(raised.path("revision")));
    return 0;
  }
}
