package io.flotilla.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.flotilla.os.StandardStreams;
import io.flotilla.os.UserPaths;
import io.flotilla.persistence.DataDirectory;
import io.flotilla.text.Printable;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Runs one node in the foreground until SIGTERM, Ctrl-C or a fatal failure. Exit status 143 or 130: stopped cleanly by the signal. 1: the node
 * could not start, or stopped because of a failure; the last line on standard error states the reason. 2: wrong usage.
 */
@Command(name = "node", mixinStandardHelpOptions = true, description = "Runs one node in the foreground, for real deployments.",
    footer = {"", "application.conf lists and explains all settings. Each has an environment variable: flotilla.http.port is",
      "FLOTILLA_HTTP_PORT. Lists of nodes are written as n1=HOST:PORT,n2=HOST:PORT.",
      "Arguments override variables, variables override FILE, and FILE overrides the defaults.",
      "Exit status: 143 or 130 stopped by SIGTERM or Ctrl-C, 1 failed, 2 wrong usage."})
public final class NodeMain implements Callable<Integer> {
  private static final List<String> KEYS_BEGIN = List.of("flotilla.", "pekko.");
  private static final String DNS_CACHE_SECONDS = "2";

  @Spec
  private CommandSpec spec;

  @Option(names = "--id", paramLabel = "ID", description = "the node's id (flotilla.node.id); that of a witness ends with .witness")
  private String id;

  @Option(names = "--config", paramLabel = "FILE", description = "configuration file")
  private Path file;

  @Option(names = "--data", paramLabel = "DIR", description = "data folder (flotilla.persistence.directory)")
  private Path data;

  @Option(names = "--insecure", description = "listen beyond loopback without TLS, and let every caller do everything (flotilla.insecure = on)")
  private boolean insecure;

  @Option(names = "--check", description = "only check the settings, and open neither the data folder nor a port")
  private boolean onlyChecks;

  @Option(names = "-D", paramLabel = "KEY=VALUE", description = "override a setting (flotilla.… or pekko.…)")
  private Map<String, String> settings = new LinkedHashMap<>();

  private final List<ServiceFrontend.Factory> moreServices;
  private final Variables variables = new Variables(System.getenv());
  /** Follows the configuration as far as it has been read, so that a failure to read the rest has the right format. */
  private boolean logsJson = LogSettings.wantsJson(variables.config());

  public NodeMain() {
    this(List.of());
  }

  private NodeMain(List<ServiceFrontend.Factory> moreServices) {
    this.moreServices = List.copyOf(moreServices);
  }

  public static void main(String[] args) {
    shortenDnsCache();
    LoggerFactory.getLogger(NodeMain.class); // initializes logging before other threads log
    System.exit(StandardStreams.run(args, NodeMain::run));
  }

  /**
   * By default the JVM and Pekko each keep an address for 30 s, and an unknown name for 10 s. A node that returns with a new
   * address would be unreachable for a minute. The JVM reads these properties once, before its first lookup.
   */
  private static void shortenDnsCache() {
    for (String time : List.of("ttl", "negative.ttl")) {
      Security.setProperty("networkaddress.cache." + time,
          System.getProperty("sun.net.inetaddr." + time, DNS_CACHE_SECONDS));
    }
  }

  /** Runs a node until it stops, and returns the exit status. */
  public static int run(String... args) {
    return runWith(List.of(), args);
  }

  /** The same for a node that has these services in addition to Flotilla's own. */
  public static int runWith(List<ServiceFrontend.Factory> services, String... args) {
    NodeMain main = new NodeMain(services);
    CommandLine command = withConventions(new CommandLine(main), NodeMain::executeWithQueuedLog);
    CommandLine.IParameterExceptionHandler withUsage = command.getParameterExceptionHandler();
    command.setParameterExceptionHandler((wrong, given) -> main.logsJson
        ? main.fail(wrong.getMessage(), CommandLine.ExitCode.USAGE)
        : withUsage.handleParseException(wrong, given));
    return command.execute(args);
  }

  private static int executeWithQueuedLog(CommandLine.ParseResult parsed) {
    if (!parsed.isUsageHelpRequested() && !parsed.isVersionHelpRequested()) {
      ProcessLog.install();
      parsed.commandSpec().commandLine().setErr(new PrintWriter(System.err, true, StandardCharsets.UTF_8));
    }
    return new CommandLine.RunLast().execute(parsed);
  }

  /** Makes a command line read paths as {@link UserPaths} does, write UTF-8 in every locale, and end if its output cannot be written. */
  public static CommandLine withConventions(CommandLine commandLine, CommandLine.IExecutionStrategy strategy) {
    return commandLine.registerConverter(Path.class, NodeMain::pathOf)
        .setOut(new PrintWriter(System.out, true, StandardCharsets.UTF_8))
        .setErr(new PrintWriter(System.err, true, StandardCharsets.UTF_8))
        .setExecutionStrategy(parsed -> {
          try {
            return strategy.execute(parsed);
          } catch (StandardStreams.OutputFailedException _) {
            return CommandLine.ExitCode.SOFTWARE; // StandardStreams reports it.
          }
        });
  }

  private static Path pathOf(String text) {
    try {
      return UserPaths.of(text);
    } catch (IllegalArgumentException refused) {
      throw new CommandLine.TypeConversionException(refused.getMessage());
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    settings.keySet().forEach(key -> requireKey(spec.commandLine(), key));
    Config arguments = ConfigFactory.empty();
    try {
      arguments = arguments();
      NodeSettings node = NodeSettings.from(operatorConfig(arguments), moreServices);
      if (onlyChecks) {
        spec.commandLine().getOut().println("The settings are valid.");
        return 0;
      }
      try (DataDirectory folder = DataDirectory.open(node.folder(), node.self().id())) {
        ListeningPorts.check(node);
        warnUnlessHeapFits();
        return new NodeRun(node, folder).run().map(reason -> fail(reason, CommandLine.ExitCode.SOFTWARE)).orElse(0);
      }
    } catch (ConfigException | IllegalArgumentException | DataDirectory.RefusedException | UncheckedIOException refused) {
      return fail(variables.nameIn(refused.getMessage(), arguments), CommandLine.ExitCode.SOFTWARE);
    }
  }

  private static void warnUnlessHeapFits() {
    MachineMemory.ofThisProcess().warning(1, MachineMemory.ownHeapBytes())
        .ifPresent(warning -> LoggerFactory.getLogger(NodeMain.class).warn("{} Add memory, or lower -Xmx.", warning));
  }

  /** The operator's settings: arguments, then variables, then the file. Sets up the log before the first warning. */
  private Config operatorConfig(Config arguments) {
    logsJson = LogSettings.wantsJson(arguments.withFallback(variables.config()));
    if (file != null && !Files.isReadable(file)) {
      throw new ParameterException(spec.commandLine(), "file does not exist or is not readable: " + file);
    }
    Config fromFile = file == null ? ConfigFactory.empty() : ConfigFile.read(file);
    Config operator = arguments.withFallback(variables.overriding(fromFile)).withFallback(fromFile);
    LogSettings log = LogSettings.from(operator);
    log.apply();
    logsJson = log.format() == LogSettings.Format.JSON;
    variables.warnings(fromFile).forEach(warning -> LoggerFactory.getLogger(Variables.class).warn("{}", warning));
    return operator;
  }

  private Config arguments() {
    Map<String, Object> arguments = new LinkedHashMap<>();
    if (id != null) {
      arguments.put("flotilla.node.id", id);
    }
    if (data != null) {
      arguments.put("flotilla.persistence.directory", data.toString());
    }
    if (insecure) {
      arguments.put("flotilla.insecure", "on");
    }
    Config given = ConfigFactory.empty();
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      given = given.withFallback(setting(setting.getKey(), setting.getValue()));
    }
    return given.withFallback(ConfigFactory.parseMap(arguments));
  }

  /**
   * Checks the key of {@code -Dkey=value}.
   *
   * @throws ParameterException if the key belongs neither to Flotilla nor to Pekko, and so would have no effect
   */
  public static void requireKey(CommandLine command, String key) {
    if (KEYS_BEGIN.stream().noneMatch(key::startsWith)) {
      throw new ParameterException(command, "-D%s: the key must begin with %s".formatted(key, String.join(" or ", KEYS_BEGIN)));
    }
  }

  /** The setting of {@code -Dkey=value}. The value is text; the code that reads the key converts it. */
  public static Config setting(String key, String value) {
    try {
      return ConfigFactory.parseMap(Map.of(key, value));
    } catch (ConfigException malformed) {
      throw new IllegalArgumentException("-D%s=%s: %s".formatted(key, value, malformed.getMessage()), malformed);
    }
  }

  private int fail(String reason, int status) {
    String line = logsJson ? JsonLines.lastLine(reason) : "flotilla node: " + Printable.lines(reason);
    spec.commandLine().getErr().println(SystemdPriorities.ofError(line));
    spec.commandLine().getErr().flush();
    return status;
  }
}
