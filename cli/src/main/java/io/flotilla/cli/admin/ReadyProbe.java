package io.flotilla.cli.admin;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One node's answer to {@code /readyz}. */
record ReadyProbe(URI node, Endpoints.Answer answer) {
  /** Throws unless each endpoint answers yes or no. */
  static List<ReadyProbe> ofEach(AdminRequests cluster) throws IOException {
    List<ReadyProbe> probes = new ArrayList<>();
    cluster.askEach(Request.get("/readyz")).forEach((node, answer) -> {
      if (!answer.isOk() && answer.status() != HttpURLConnection.HTTP_UNAVAILABLE) {
        throw new CommandFailedException("%s: %s".formatted(node, answer.problem()));
      }
      probes.add(new ReadyProbe(node, answer));
    });
    return probes;
  }

  boolean isRemoved() {
    return Endpoints.Problem.read(answer.body()).filter(problem -> problem.path("removed").asBoolean()).isPresent();
  }

  Optional<String> whyNotReady() {
    if (answer.isOk()) {
      return Optional.empty();
    }
    String reasons = Endpoints.Problem.detail(answer.body()).orElseGet(answer::problem);
    return Optional.of("%s is %s: %s".formatted(node, isRemoved() ? "removed" : "not ready", reasons));
  }
}
