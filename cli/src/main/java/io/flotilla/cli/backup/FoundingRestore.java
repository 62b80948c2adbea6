package io.flotilla.cli.backup;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.restore.ClusterRestore;
import io.flotilla.backup.restore.OpenedBackup;
import io.flotilla.backup.restore.VerifiedBackup;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.TerminalContext;
import io.flotilla.terminal.Interruption;
import io.flotilla.text.KnownTexts;
import io.flotilla.work.CommandFailedException;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option {@code --restore} of {@code up}: a new cluster that stays closed until it has a backup's data. */
public final class FoundingRestore implements Closeable {
  private static final String ACCESS = "flotilla.access";

  /** Holds the options that name the new cluster. */
  @Command
  private static final class Target {
    @Mixin
    private EndpointOptions endpoints;
  }

  @Option(names = "--restore", paramLabel = "PLACE",
      description = "bootstrap the cluster from a backup in this repository or file, with the services and the access control that it needs. "
          + "No client is served until the restore completes")
  private String place;

  @Mixin
  private RestoreOptions options;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  private Optional<OpenedBackup> backup = Optional.empty();
  private Optional<VerifiedBackup> verified = Optional.empty();

  public boolean isWanted() {
    return place != null;
  }

  /** Verifies the backup, so that a bad one leaves no cluster behind. */
  public void prepare() throws IOException {
    if (!isWanted()) {
      RestoreOptions.NAMES.stream().filter(spec.commandLine().getParseResult()::hasMatchedOption).findFirst().ifPresent(name -> {
        throw new ParameterException(spec.commandLine(), name + " needs --restore.");
      });
      return;
    }
    backup = Optional.of(options.open(place));
    try {
      verified = Optional.of(options.verifyWhole(backup.get(), TerminalContext.of(spec)));
    } catch (BadFileException bad) {
      throw backup.get().refusal(bad);
    }
    verified.get().contents().parts().stream().filter(Parts::isOfApplication).findFirst().ifPresent(part -> {
      throw new CommandFailedException(("the backup has %s, and only your own program has its code. Start that with "
          + "flotilla.cluster.await-restore = on, and run 'backup restore'. Or add --without %s")
              .formatted(Parts.describe(part), part));
    });
  }

  /**
   * Turns on access control if the backup's cluster had it, unless the user has turned it off.
   *
   * @param earlier the settings of an earlier {@code up}, whose restore is unfinished
   */
  public void keepProtection(Map<String, String> settings, Map<String, String> earlier) throws IOException {
    if (backup.orElseThrow().isProtected() && settings.getOrDefault(ACCESS, earlier.getOrDefault(ACCESS, "auto")).equals("auto")) {
      settings.put(ACCESS, "on");
      TerminalContext.of(spec).say("The backup is of a cluster with access control or users, so access control is on. "
          + "To serve its keys to everyone, add -D%s=off.".formatted(ACCESS));
    }
  }

  public boolean needsTree() {
    return has(Parts.TREE);
  }

  public boolean needsEtcd() {
    return has(Parts.ETCD);
  }

  public boolean needsFiles() {
    return has(Parts.FILES);
  }

  private boolean has(String part) {
    return verified.filter(found -> found.contents().has(part)).isPresent();
  }

  /** Restores into the running cluster of this folder. */
  public void run(Path folder) throws IOException, InterruptedException {
    PrintWriter err = spec.commandLine().getErr();
    EndpointOptions endpoints = CommandLine.populateCommand(new Target(), "--data=" + folder).endpoints;
    try {
      ClusterRestore restore = new ClusterRestore(HttpCalls.of(endpoints, err), verified.orElseThrow(), TerminalContext.of(spec));
      err.println(Interruption.reaching(restore::run).describe());
    } catch (BadFileException bad) {
      throw backup.orElseThrow().refusal(bad);
    } catch (CommandFailedException failure) {
      // An earlier 'up' may have been stopped just after the restore.
      if (!KnownTexts.isAlreadyRestored(failure.getMessage())) {
        throw failure;
      }
    }
    err.flush();
  }

  @Override
  public void close() throws IOException {
    if (backup.isPresent()) {
      backup.get().close();
    }
  }
}
