package io.flotilla.cli.backup;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BackupSummary;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.contents.Summaries;
import io.flotilla.backup.create.NewBackupFile;
import io.flotilla.backup.salvage.Folders;
import io.flotilla.backup.salvage.Rescue;
import io.flotilla.backup.salvage.Spool;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.cli.common.TerminalContext;
import io.flotilla.http.BuildInfo;
import io.flotilla.os.TemporaryFolder;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla backup salvage}. */
@Command(name = "salvage",
    description = "Makes a backup from the data folders of stopped nodes, after a group has lost its majority.",
    footer = {"", "The folders are only read. Restore the backup into a new cluster."})
final class SalvageCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "FILE", description = "the new backup")
  private Path target;

  @Parameters(index = "1..*", arity = "1..*", paramLabel = "FOLDER",
      description = "the data folders that are left, or copies of them")
  private List<Path> paths;

  @Option(names = "--base", paramLabel = "BACKUP",
      description = "an earlier backup of the cluster, for the keys that are missing from the folders")
  private Optional<Path> base = Optional.empty();

  @Option(names = "--accept-loss", description = "write the backup even if key ranges are lost, incomplete or outdated")
  private boolean acceptsLoss;

  @Mixin
  private KeyOption key;

  @Override
  public Integer call() throws IOException {
    try {
      salvage(spec.commandLine().getOut(), spec.commandLine().getErr());
      return 0;
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } catch (OutOfMemoryError e) {
      throw new CommandFailedException(("A group does not fit into the heap of %s. Allow as much as a node had, "
          + "such as JDK_JAVA_OPTIONS=-Xmx8g.").formatted(Quantities.bytes(Runtime.getRuntime().maxMemory())), e);
    }
  }

  private void salvage(PrintWriter out, PrintWriter err) throws IOException {
    requireTargetOutside();
    if (base.isPresent() && !InputFile.isStandardInput(base.get()) && Files.notExists(base.get())) {
      throw new CommandFailedException(InputFile.nameOf(base.get()) + " does not exist");
    }
    // The spool is plain, so it must stay away from the disk of an encrypted backup.
    Path spoolFolder = key.encryption().isOn() ? TemporaryFolder.usual() : target.toAbsolutePath().getParent();
    try (NewBackupFile file = NewBackupFile.create(target, key.encryption());
        Spool spool = new Spool(spoolFolder);
        Folders folders = Folders.open(paths, err::println)) {
      Rescue rescue = new Rescue(folders, spool, err::println);
      if (base.isPresent()) {
        addBase(rescue, base.get(), err);
      }
      if (rescue.hasLoss() && !acceptsLoss) {
        rescue.describeLoss().forEach(err::println);
        throw new CommandFailedException("No backup was written. Specify more folders, or an earlier backup with --base. "
            + "To continue without these keys, add --accept-loss.");
      }
      try (ProgressDisplay progress = new ProgressDisplay(err, "writing", Progress.Unit.KEYS, rescue.collect())) {
        rescue.write(file.out(), Instant.now(), BuildInfo.version(), () -> progress.advance(1));
      }
      BackupSummary summary = file.commit(new TerminalContext(err));
      rescue.describe().forEach(out::println);
      out.printf("%nWrote %s: %s. %s%n", target, Summaries.describe(summary), KeyOption.describe(key.encryption()));
      out.println("Next, start a new cluster with empty data folders, and run: flotilla backup restore " + quoted(target)
          + (key.encryption().isOn() ? " --key-file KEY" : ""));
    }
  }

  /** Otherwise the command would change a folder, and the backup could be deleted with it. */
  private void requireTargetOutside() throws IOException {
    Path parent = target.toAbsolutePath().getParent();
    if (parent == null || !Files.isDirectory(parent)) {
      return; // NewBackupFile refuses it.
    }
    for (Path folder : paths) {
      if (Files.isDirectory(folder.resolve("rocksdb")) && parent.toRealPath().startsWith(folder.toRealPath())) {
        throw new CommandFailedException(
            "%s is in the data folder %s: must be outside the folders".formatted(target, folder));
      }
    }
  }

  private static String quoted(Path file) {
    String name = file.toString();
    return name.matches("[\\w./-]+") ? name : "'" + name.replace("'", "'\\''") + "'";
  }

  private void addBase(Rescue rescue, Path file, PrintWriter err) throws IOException {
    try (ProgressDisplay progress = ProgressDisplay.ofFile(err, "reading the base", file);
        BackupReader reader = BackupReader.open(key.encryption().reading(progress.counting(InputFile.open(file))))) {
      rescue.addBase(InputFile.nameOf(file), reader);
    } catch (BadFileException bad) {
      throw new CommandFailedException(InputFile.nameOf(file) + ": " + bad.getMessage(), bad);
    }
  }
}
