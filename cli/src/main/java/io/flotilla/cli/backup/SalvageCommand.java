package io.flotilla.cli.backup;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.age.Encryption;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.create.NewBackupFile;
import io.flotilla.backup.restore.OpenedBackup;
import io.flotilla.backup.salvage.Folders;
import io.flotilla.backup.salvage.Rescue;
import io.flotilla.backup.salvage.Spool;
import io.flotilla.backup.salvage.Target;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.cli.common.TerminalContext;
import io.flotilla.http.BuildInfo;
import io.flotilla.os.TemporaryFolder;
import io.flotilla.os.UserPaths;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandContext;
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
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla backup salvage}. */
@Command(name = "salvage",
    description = "Makes a backup from the data folders of stopped nodes, after a group has lost its majority.",
    footer = {"", "The folders are only read. They supply the keys, users, quotas, ZooKeeper's tree and etcd's keys. All other parts",
      "come from --base. Restore the backup into a new cluster.", "",
      "Examples:",
      "  flotilla backup salvage rescued.gz n1 n4",
      "  flotilla backup salvage /mnt/backups/shop n1 n4 --base /mnt/backups/shop"})
final class SalvageCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "PLACE", description = "a new file, or the repository of --base. Only that can hold the files")
  private String place;

  @Parameters(index = "1..*", arity = "1..*", paramLabel = "FOLDER",
      description = "the data folders that are left, or copies of them")
  private List<Path> paths;

  @Option(names = "--base", paramLabel = "BACKUP",
      description = "a file or a repository with an earlier backup of the cluster, for what is missing from the folders")
  private Optional<String> base = Optional.empty();

  @Option(names = "--backup", paramLabel = "ID", description = "this backup of the base's repository (default: the newest)")
  private Optional<String> id = Optional.empty();

  @Option(names = "--trust-base", description = "use a base that is too old to name its cluster")
  private boolean trustsBase;

  @Option(names = "--without", split = ",", paramLabel = "PART", converter = PartName.class, description = "exclude " + Parts.HELP)
  private Set<String> without = new TreeSet<>();

  @Option(names = "--accept-loss", description = "write the backup even if keys, open transactions or users are lost, or key ranges are outdated")
  private boolean acceptsLoss;

  @Mixin
  private PlaceOptions places;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (base.isEmpty() && (id.isPresent() || trustsBase)) {
      throw new ParameterException(spec.commandLine(), "--backup and --trust-base need --base.");
    }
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

  private void salvage(PrintWriter out, PrintWriter err) throws IOException, InterruptedException {
    if (base.isEmpty()) {
      salvage(Optional.empty(), out, err);
      return;
    }
    try (OpenedBackup earlier = places.backupAt(base.get(), id)) {
      try {
        salvage(Optional.of(earlier), out, err);
      } catch (BadFileException bad) {
        throw earlier.refusal(bad);
      }
    }
  }

  private void salvage(Optional<OpenedBackup> earlier, PrintWriter out, PrintWriter err) throws IOException, InterruptedException {
    Encryption encryption = places.encryption();
    CommandContext context = new TerminalContext(err);
    boolean joinsBase = places.isRepository(place);
    // The spool is plain, so it must stay away from the disk of an encrypted backup.
    Path spoolFolder = encryption.isOn() || joinsBase ? TemporaryFolder.usual() : UserPaths.of(place).toAbsolutePath().getParent();
    try (Target target = joinsBase ? besideBase(earlier) : newFile(encryption);
        Spool spool = new Spool(spoolFolder);
        Folders folders = Folders.open(paths, err::println)) {
      Rescue rescue = new Rescue(folders, spool, without, err::println);
      if (earlier.isPresent()) {
        rescue.addBase(earlier.get(), trustsBase, joinsBase, context);
      }
      long keys = rescue.collect();
      throwIfLossIsNotNamed(rescue, err);
      try (ProgressDisplay progress = new ProgressDisplay(err, "writing", Progress.Unit.KEYS, keys)) {
        rescue.write(target.out(), Instant.now(), BuildInfo.version(), () -> progress.advance(1));
      }
      Target.Stored stored = target.commit(context);
      rescue.describe().forEach(out::println);
      out.printf("%nWrote %s: %s. %s%n", stored.id().map("backup "::concat).orElse(place), stored.contents(), KeyOption.describe(encryption));
      out.println("Next, start a new cluster with empty data folders, and run: flotilla backup restore " + quoted(place)
          + stored.id().map(" --backup "::concat).orElse("") + (encryption.isOn() ? " --key-file KEY" : ""));
    }
  }

  private void throwIfLossIsNotNamed(Rescue rescue, PrintWriter err) {
    List<String> losses = acceptsLoss ? List.of() : rescue.losses();
    List<String> parts = rescue.lostParts();
    if (losses.isEmpty() && parts.isEmpty()) {
      return;
    }
    rescue.damage().forEach(err::println);
    losses.forEach(err::println);
    for (String part : parts) {
      err.println(Parts.describe(part) + (part.equals(Parts.FILES)
          ? ": lost, unless --base is a repository that has them, and PLACE is that repository too."
          : ": lost, because neither the folders nor a base can supply this part."));
    }
    throw new CommandFailedException("No backup was written. Specify more folders, or an earlier backup with --base. To continue "
        + "without this data, add" + (losses.isEmpty() ? "" : " --accept-loss") + (parts.isEmpty() ? "" : " --without " + String.join(",", parts)));
  }

  private Target besideBase(Optional<OpenedBackup> earlier) throws IOException {
    Optional<OpenedBackup.Packs> packs = earlier.flatMap(OpenedBackup::packs);
    if (packs.isEmpty() || !withoutSlash(place).equals(withoutSlash(base.orElseThrow()))) {
      throw new CommandFailedException("%s is a folder: must be a new file, or the same repository as --base".formatted(place));
    }
    return Target.BesideBase.of(packs.get());
  }

  private static String withoutSlash(String folder) {
    return folder.replaceFirst("/$", "");
  }

  private Target newFile(Encryption encryption) throws IOException {
    Path file = UserPaths.of(place);
    requireOutside(file);
    return new Target.OfFile(NewBackupFile.create(file, encryption));
  }

  /** Otherwise the command would change a folder, and the backup could be deleted with it. */
  private void requireOutside(Path target) throws IOException {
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

  private static String quoted(String name) {
    return name.matches("[\\w.:/-]+") ? name : "'" + name.replace("'", "'\\''") + "'";
  }
}
