package io.flotilla.cli.backup;

import io.flotilla.backup.age.Encryption;
import io.flotilla.backup.contents.Contents;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.create.NewBackup;
import io.flotilla.backup.repository.FolderStorage;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.PackWriter;
import io.flotilla.backup.repository.Repository;
import io.flotilla.backup.repository.Storage;
import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.common.TerminalContext;
import io.flotilla.cli.files.S3Storage;
import io.flotilla.node.LocalToken;
import io.flotilla.terminal.Interruption;
import io.flotilla.terminal.Terminal;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** {@code flotilla backup create}. */
@Command(name = "create", description = "Saves the data of all services, while the cluster runs. Needs admin.",
    footer = {"", "Only a repository can hold file data. So with a file store, a single file needs --without files.",
      "Backups in a repository are incremental.", "",
      "Examples:",
      "  flotilla backup create /mnt/backups/shop/",
      "  flotilla backup create s3://backups/shop --s3-endpoint https://s3.example.com",
      "  flotilla backup create shop.gz",
      "  flotilla backup create shop.gz.age --key-file shop.key"})
final class CreateCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Mixin
  private PlaceOptions places;

  @Parameters(paramLabel = "PLACE",
      description = "a repository, which is a folder or s3://BUCKET/FOLDER; or a new file; or '-' for standard output. "
          + "End a new folder with a slash")
  private String place;

  @Option(names = "--with-secrets", description = "also save the S3 keys with their secrets. Only a backup with --key-file is encrypted")
  private boolean withSecrets;

  @Option(names = "--without", split = ",", paramLabel = "PART", converter = PartName.class,
      description = "exclude " + Parts.HELP)
  private Set<String> without = new TreeSet<>();

  @Option(names = "--keys-only", description = "exclude all your own state machines and services")
  private boolean keysOnly;

  @Option(names = "--without-tree", description = "exclude ZooKeeper's tree")
  private boolean withoutTree;

  @Option(names = "--without-etcd", description = "exclude etcd's keys")
  private boolean withoutEtcd;

  @Option(names = "--full", description = "copy all file data again, for example after damage to the repository")
  private boolean isFull;

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Optional<Repository> repository = places.isRepository(place)
        ? Optional.of(places.repositoryAt(place))
        : Optional.empty();
    require(!isFull || repository.isPresent(), "--full needs a repository.");
    require(!withSecrets || !without.contains(Parts.S3_KEYS), "--with-secrets cannot be combined with --without s3-keys.");
    require(!place.equals("-") || !Terminal.showsOutput(),
        "A backup is not text: send standard output to a pipe or a file.");
    if (withoutTree) {
      without.add(Parts.TREE);
    }
    if (withoutEtcd) {
      without.add(Parts.ETCD);
    }
    PartsApi cluster = HttpCalls.ofParts(endpoints, err());
    NewBackup backup = new NewBackup(cluster, new NewBackup.Options(without, keysOnly, withSecrets), TerminalContext.of(spec));
    backup.announce(repository.isPresent() ? intoRepository(repository.get(), cluster, backup)
        : place.equals("-") ? intoPipe(backup) : intoFile(backup));
    return 0;
  }

  private Contents intoFile(NewBackup backup) throws IOException {
    Path file = places.fileAt(place);
    Contents contents = backup.intoFile(file, places.encryption());
    report(out(), contents.toJson(), "%s has %s.".formatted(InputFile.nameOf(file), contents.describe()));
    return contents;
  }

  private Contents intoPipe(NewBackup backup) throws IOException {
    try (OutputStream pipe = new FileOutputStream(FileDescriptor.out)) {
      Contents contents = backup.intoStream(pipe, places.encryption());
      report(err(), contents.toJson(), "Wrote %s.".formatted(contents.describe()));
      return contents;
    }
  }

  private Contents intoRepository(Repository repository, PartsApi cluster, NewBackup backup)
      throws IOException, InterruptedException {
    Storage storage = repository.storage().underlying();
    NewBackup.Created created = Interruption.reaching(() -> {
      try (repository) {
        if (storage instanceof FolderStorage(Path root) && isInDataFolder(root)) {
          throw inside(storage);
        }
        return backup.intoRepository(repository, isFull, PackWriter.PACK_BYTES, name -> {
          if (storage instanceof S3Storage bucket && backup.hasFileStore() && cluster.hasObject(bucket.bucket(), bucket.keyOf(name))) {
            throw inside(storage);
          }
        });
      }
    });
    Manifest manifest = created.manifest();
    report(out(), ListCommand.jsonOf(manifest), "Backup %s has %s. It has added %s to %s."
        .formatted(manifest.id(), manifest.contents(), Quantities.bytes(manifest.writtenBytes()), storage));
    return created.contents();
  }

  private void report(PrintWriter target, ObjectNode fields, String text) throws IOException {
    Encryption encryption = places.encryption();
    target.println(json ? fields.put("encrypted", encryption.isOn()) : text + " " + KeyOption.describe(encryption));
  }

  private static boolean isInDataFolder(Path root) throws IOException {
    Path existing = Stream.iterate(root.toAbsolutePath(), Path::getParent).filter(Files::exists).findFirst().orElseThrow();
    return Stream.iterate(existing.toRealPath(), Objects::nonNull, Path::getParent)
        .anyMatch(folder -> isOfNode(folder) || isOfLocalCluster(folder));
  }

  private static boolean isOfNode(Path folder) {
    return Files.exists(folder.resolve(LocalToken.FILE));
  }

  /** The name of the plan is not enough, because other programs use it too. */
  private static boolean isOfLocalCluster(Path folder) {
    return Files.exists(folder.resolve(ClusterPlan.NAME)) && isOfNode(folder.resolve("n1"));
  }

  private static CommandFailedException inside(Storage storage) {
    return new CommandFailedException("%s lies inside the cluster, so it would be lost with it; choose another place".formatted(storage));
  }

  private void require(boolean holds, String rule) {
    if (!holds) {
      throw new ParameterException(spec.commandLine(), rule);
    }
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }

  private PrintWriter err() {
    return spec.commandLine().getErr();
  }
}
