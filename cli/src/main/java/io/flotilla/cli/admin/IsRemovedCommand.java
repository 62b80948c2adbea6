package io.flotilla.cli.admin;

import io.flotilla.cli.common.AdminRequests;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code flotilla nodes is-removed}: the step before a script discards a node. */
@Command(name = "is-removed", footer = {"", Question.EXIT_STATUS},
    description = "Says whether the node of each endpoint was removed from its cluster. Needs no token.")
final class IsRemovedCommand implements Callable<Integer> {
  @Mixin
  private AdminRequests cluster;

  @Mixin
  private Question question;

  @Override
  public Integer call() throws IOException, InterruptedException {
    return question.answer(cluster, this::obstacles,
        new Question.Wording(JsonNodeFactory.instance.objectNode(), "removed", "Each endpoint is removed."));
  }

  private List<String> obstacles() throws IOException {
    return ReadyProbe.ofEach(cluster).stream().filter(probe -> !probe.isRemoved()).map(probe -> probe.node() + " is not removed.").toList();
  }
}
