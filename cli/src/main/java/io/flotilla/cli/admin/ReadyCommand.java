package io.flotilla.cli.admin;

import io.flotilla.cli.common.AdminRequests;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.JsonNodeFactory;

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
    return ReadyProbe.ofEach(cluster).stream().flatMap(probe -> probe.whyNotReady().stream()).toList();
  }
}
