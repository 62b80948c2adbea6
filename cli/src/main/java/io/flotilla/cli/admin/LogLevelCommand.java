package io.flotilla.cli.admin;

import static io.flotilla.cli.common.AdminRequests.path;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints.Request;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code flotilla log-level}: temporary log levels. */
@Command(name = "log-level", preprocessor = AdminRequests.ShowByDefault.class,
    description = "Shows and temporarily changes the log levels of running nodes.")
public final class LogLevelCommand {
  enum Level { DEBUG, INFO, WARN, ERROR }

  @Command(name = "list", description = "Shows the configured level and the changes on the node of each endpoint.")
  void list(@Mixin AdminRequests cluster) throws IOException {
    cluster.sendToEach(Request.get(path("log-levels")), LogLevelCommand::describe);
  }

  @Command(name = "set", description = "Changes a level on the node of each endpoint, for a limited time.")
  void set(@Mixin AdminRequests cluster,
      @Parameters(paramLabel = "LEVEL", description = "debug, info, warn or error") Level level,
      @Option(names = "--logger", paramLabel = "NAME", defaultValue = "all",
          description = "a name from the log, or a package (default: ${DEFAULT-VALUE})") String logger,
      @Option(names = "--for", paramLabel = "TIME", defaultValue = "10m",
          description = "how long, at most 1d (default: ${DEFAULT-VALUE})") String time) throws IOException {
    String name = level.name().toLowerCase(Locale.ROOT);
    cluster.sendToEach(Request.json("PUT", path("log-levels", logger), Map.of("level", name, "for", time)),
        LogLevelCommand::describe);
  }

  @Command(name = "reset", description = "Ends all changes on the node of each endpoint.")
  void reset(@Mixin AdminRequests cluster) throws IOException {
    cluster.sendToEach(Request.of("DELETE", path("log-levels")), LogLevelCommand::describe);
  }

  private static String describe(JsonNode node) {
    String changes = node.path("changes").valueStream()
        .map(change -> "%n  %s: %s until %s".formatted(change.path("logger").asString(), change.path("level").asString(),
            change.path("until").asString()))
        .collect(Collectors.joining());
    return "%s: configured level %s%s".formatted(node.path("id").asString(), node.path("configured").asString(),
        changes.isEmpty() ? ", no changes" : changes);
  }
}
