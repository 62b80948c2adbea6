package io.flotilla.cli.admin;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code flotilla nodes ready}: the probe {@code /readyz}, for scripts that have no HTTPS client. */
@Command(name = "ready", footer = {"", Question.EXIT_STATUS},
    description = "Says whether the node of each endpoint passes /readyz, or else why not. Needs no token.")
final class ReadyCommand implements Callable<Integer> {
  @Mixin
  private AdminRequests cluster;

  @Mixin
  private Question question;

  @Override
  public Integer call() throws IOException, InterruptedException {
    return question.answer(cluster, this::obstacles,
        new Question.Wording(JsonNodeFactory.instance.objectNode(), "ready", "Each endpoint is ready."));
  }

  private List<String> obstacles() throws IOException {
    List<String> obstacles = new ArrayList<>();
    for (Map.Entry<URI, Endpoints.Answer> node : cluster.askEach(Request.get("/readyz")).entrySet()) {
      Endpoints.Answer answer = node.getValue();
      if (answer.status() == HttpURLConnection.HTTP_UNAVAILABLE) {
        boolean isRemoved = Endpoints.Problem.read(answer.body()).filter(problem -> problem.path("removed").asBoolean()).isPresent();
        String reasons = Endpoints.Problem.detail(answer.body()).orElseGet(answer::problem);
        obstacles.add("%s is %s: %s".formatted(node.getKey(), isRemoved ? "removed" : "not ready", reasons));
      } else if (!answer.isOk()) {
        throw new CommandFailedException("%s: %s".formatted(node.getKey(), answer.problem()));
      }
    }
    return obstacles;
  }
}
