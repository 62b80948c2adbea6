package io.flotilla.cli;

import io.flotilla.cli.admin.AccessCommand;
import io.flotilla.cli.admin.BalanceCommand;
import io.flotilla.cli.admin.CheckReplicasCommand;
import io.flotilla.cli.admin.ConsoleCommand;
import io.flotilla.cli.admin.GroupsCommand;
import io.flotilla.cli.admin.LogLevelCommand;
import io.flotilla.cli.admin.MovesCommand;
import io.flotilla.cli.admin.NodesCommand;
import io.flotilla.cli.admin.QuotaCommand;
import io.flotilla.cli.admin.RecoverCommand;
import io.flotilla.cli.admin.RestoredCommand;
import io.flotilla.cli.admin.ShardsCommand;
import io.flotilla.cli.admin.TopCommand;
import io.flotilla.cli.admin.TransactionsCommand;
import io.flotilla.cli.admin.UpgradeCommand;
import io.flotilla.cli.backup.BackupCommand;
import io.flotilla.cli.etcd.EtcdCommands;
import io.flotilla.cli.files.FilesCommand;
import io.flotilla.cli.jobs.MapReduceCommand;
import io.flotilla.cli.local.DownCommand;
import io.flotilla.cli.local.StatusCommand;
import io.flotilla.cli.local.UpCommand;
import io.flotilla.cli.simulate.SimulateCommand;
import io.flotilla.cli.store.KvCommand;
import io.flotilla.cli.store.LeaseCommand;
import io.flotilla.cli.store.LockCommand;
import io.flotilla.cli.store.RegisterCommand;
import io.flotilla.cli.store.WatchCommand;
import io.flotilla.cli.table.TableCommand;
import io.flotilla.cli.table.TablesCommand;
import io.flotilla.cli.zookeeper.ZkCommand;
import io.flotilla.http.BuildInfo;
import io.flotilla.node.NodeMain;
import io.flotilla.os.StandardStreams;
import io.flotilla.terminal.Subcommand;
import io.flotilla.text.JsonErrors;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.JacksonIOException;

/** {@code flotilla}: lists the commands and prints their failures. Exit status: 0 success, 1 failed, 2 wrong usage. */
@Command(name = "flotilla", mixinStandardHelpOptions = true, versionProvider = FlotillaCommand.Version.class, scope = ScopeType.INHERIT,
    description = "A strongly consistent, replicated data platform.",
    footer = {"", "Exit status: 0 success, 1 failed, 2 wrong usage."})
final class FlotillaCommand {
  private static final List<Class<?>> COMMANDS = List.of(UpCommand.class, DownCommand.class, StatusCommand.class, TopCommand.class,
      ConsoleCommand.class, NodeCommand.class, UpgradeCommand.class, KvCommand.class, WatchCommand.class, LeaseCommand.class, LockCommand.class, GroupsCommand.class,
      NodesCommand.class, ShardsCommand.class, MovesCommand.class, BalanceCommand.class, TransactionsCommand.class, AccessCommand.class,
      QuotaCommand.class, BackupCommand.class, RestoredCommand.class, RecoverCommand.class, CheckReplicasCommand.class, ZkCommand.class,
      EtcdCommands.class, LogLevelCommand.class, TablesCommand.class,
      TableCommand.class, RegisterCommand.class, FilesCommand.class, MapReduceCommand.class, SimulateCommand.class,
      MakeCachesCommand.class, CompletionCommand.class);

  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {"Flotilla " + BuildInfo.version()};
    }
  }

  /** The whole command line, ready to execute. */
  static CommandLine commandLine() {
    return commandLineOf(allCommands().toList());
  }

  /** The search of the class path takes time, so it happens only if the stream gets that far. */
  private static Stream<Class<?>> allCommands() {
    return Stream.concat(COMMANDS.stream(), ServiceLoader.load(Subcommand.class).stream().map(ServiceLoader.Provider::type));
  }

  /** The command line for these arguments. It has only the command that they name, because picocli is slow to read all. */
  static CommandLine commandLineFor(String... arguments) {
    return allCommands().filter(command -> arguments.length > 0 && command.getAnnotation(Command.class).name().equals(arguments[0]))
        .findFirst().map(named -> commandLineOf(List.of(named))).orElseGet(FlotillaCommand::commandLine);
  }

  private static CommandLine commandLineOf(List<Class<?>> commands) {
    CommandLine commandLine = new CommandLine(new FlotillaCommand());
    commands.forEach(commandLine::addSubcommand);
    NodeMain.withConventions(commandLine, FlotillaCommand::execute);
    commandLine.setExecutionExceptionHandler(FlotillaCommand::onFailure);
    commandLine.setCaseInsensitiveEnumValuesAllowed(true);
    commandLine.setExpandAtFiles(false); // Values, and the arguments of other programs, may begin with @.
    return commandLine;
  }

  /**
   * Refuses {@code --version} together with other arguments. A user who types {@code kv cas KEY VALUE --version 3} means a condition.
   * Picocli would print the program's version instead and report success.
   */
  private static int execute(CommandLine.ParseResult parsed) {
    CommandLine.ParseResult command = parsed;
    while (command.hasSubcommand()) {
      command = command.subcommand();
    }
    if (command.isVersionHelpRequested() && (command.matchedArgs().size() > 1 || !command.unmatched().isEmpty())) {
      throw new ParameterException(command.commandSpec().commandLine(),
          "--version prints the program's version and cannot be combined with other arguments.");
    }
    Integer afterHelp = CommandLine.executeHelpRequest(parsed); // Help may have colours.
    if (afterHelp != null) {
      return afterHelp;
    }
    CommandLine all = parsed.commandSpec().commandLine();
    all.setOut(PrintableWriter.around(all.getOut())).setErr(PrintableWriter.around(all.getErr()));
    return new CommandLine.RunLast().execute(parsed);
  }

  private static int onFailure(Exception failure, CommandLine commandLine, CommandLine.ParseResult parsed) throws Exception {
    switch (failure) {
      case CommandFailedException expected -> commandLine.getErr().println(expected.getMessage());
      case FileSystemException file -> commandLine.getErr().println(CommandFailedException.describe(file));
      case IOException io -> commandLine.getErr().println(io.getMessage() == null ? io.toString() : io.getMessage());
      case JacksonIOException stream -> onFailure(stream.getCause(), commandLine, parsed);
      case JacksonException json -> commandLine.getErr().println("unexpected JSON: " + JsonErrors.plain(json.getOriginalMessage()));
      case StandardStreams.OutputFailedException _ -> { } // StandardStreams reports it.
      case InterruptedException _ -> Thread.currentThread().interrupt();
      default -> throw failure;
    }
    return CommandLine.ExitCode.SOFTWARE;
  }
}
