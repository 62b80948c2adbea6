package io.flotilla.cli.admin;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** {@code flotilla console}: logs a browser in with a one-time link, so that the command's own token never reaches the browser. */
@Command(name = "console", description = "Opens a node's console in the browser, and logs in with this command's token. "
    + "Prints the link, which works once.")
public final class ConsoleCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Option(names = "--no-browser", description = "only print the link")
  private boolean onlyPrints;

  @Override
  public Integer call() throws IOException {
    URI link = linkOf(endpoints.open());
    spec.commandLine().getOut().println(link);
    spec.commandLine().getOut().flush();
    if (!onlyPrints) {
      Browser.maybeOpen(link);
    }
    return 0;
  }

  private URI linkOf(Endpoints cluster) throws IOException {
    JsonNode session = Endpoints.ok(cluster.send(Request.get(AdminRequests.path("session"))));
    if (session.path("anonymous").asBoolean() && session.path("admin").asBoolean()) {
      return cluster.answeringNode().resolve("/"); // An insecure node needs no login.
    }
    JsonNode link = Endpoints.ok(cluster.send(Request.of("POST", AdminRequests.path("session", "links"))));
    spec.commandLine().getErr().printf("This link logs one browser in, within %d minutes:%n",
        Duration.ofMillis(link.path("ttlMillis").asLong()).toMinutes()).flush();
    return cluster.answeringNode().resolve("/#login?token=" + Endpoints.encode(link.path("token").asString()));
  }
}
