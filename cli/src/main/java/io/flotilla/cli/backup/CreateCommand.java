package io.flotilla.cli.backup;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.PackWriter;
import io.flotilla.backup.repository.Repository;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.common.Retries;
import io.flotilla.terminal.Interruption;
import io.flotilla.terminal.Terminal;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla backup create}. */
@Command(name = "create", description = "Saves the data of all services, while the cluster runs. Needs admin.",
    footer = {"", "Only a repository can hold the files. Each backup there copies only the bytes that the last one lacks.", "",
      "Examples:",
      "  flotilla backup create /mnt/backups/shop/",
      "  flotilla backup create s3://backups/shop --s3-endpoint https://s3.example.com",
      "  flotilla backup create shop.gz",
      "  flotilla backup create - | age -r \"$RECIPIENT\" > shop.gz.age"})
final class CreateCommand implements Callable<Integer> {
  /** A node tries several times to hold all groups before it answers. */
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(50);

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

  @Option(names = "--with-secrets", description = "also save the S3 keys with their secrets. A backup is not encrypted")
  private boolean withSecrets;

  @Option(names = "--without", split = ",", paramLabel = "PART", converter = Parts.Converter.class,
      description = "leave out " + Parts.HELP)
  private Set<String> without = new TreeSet<>();

  @Option(names = "--keys-only", description = "leave out all your own state machines")
  private boolean keysOnly;

  @Option(names = "--without-tree", description = "leave out ZooKeeper's tree")
  private boolean withoutTree;

  @Option(names = "--without-etcd", description = "leave out etcd's keys")
  private boolean withoutEtcd;

  @Option(names = "--full", description = "copy all files again, as after damage to the repository")
  private boolean isFull;

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  private final String id = UUID.randomUUID().toString();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Optional<Repository> repository = places.isRepository(place)
        ? Optional.of(places.repositoryAt(place))
        : Optional.empty();
    require(!isFull || repository.isPresent(), "--full needs a repository.");
    require(!withSecrets || !without.contains(Parts.S3_KEYS), "--with-secrets cannot be combined with --without s3-keys.");
    require(!place.equals("-") || !Terminal.showsOutput(),
        "A backup is not text: send standard output to a pipe or a file.");
    Endpoints nodes = endpoints.open(ANSWER_LIMIT);
    PartsApi api = new PartsApi(new Retries(nodes, Retries.USUAL_LIMIT, err()));
    Optional<PartsApi.Cluster> cluster = api.cluster();
    if (cluster.isEmpty() && (repository.isPresent() || withSecrets)) {
      throw PartsApi.needsLevel(withSecrets ? "--with-secrets" : "a repository");
    }
    Download download = new Download(nodes, queryOf(cluster, repository.isPresent()), err());
    Contents contents = repository.isPresent() ? intoRepository(repository.get(), api, cluster.orElseThrow(), download)
        : place.equals("-") ? intoPipe(download) : intoFile(download);
    Parts.sayWhatIsLacking(contents.summary().header(), err());
    if (cluster.isPresent()) {
      noteBackup(api, contents);
    }
    return 0;
  }

  private String queryOf(Optional<PartsApi.Cluster> cluster, boolean hasRepository) {
    boolean lacksMachines = keysOnly || without.stream().anyMatch(Parts::isMachine);
    return "id=" + id + (lacksMachines ? "&keys-only=true" : "")
        + (withoutTree || without.contains(Parts.TREE) ? "&without-tree=true" : "")
        + (withoutEtcd || without.contains(Parts.ETCD) ? "&without-etcd=true" : "")
        + cluster.map(found -> found.hasData().keySet().stream().filter(part -> found.hasData().get(part) && saves(part, hasRepository))
            .collect(Collectors.joining(",", "&parts=", ""))).orElse("");
  }

  private boolean saves(String part, boolean hasRepository) {
    return !without.contains(part) && switch (part) {
      case Parts.FILES   -> hasRepository;
      case Parts.S3_KEYS -> withSecrets;
      default            -> !keysOnly || !Parts.isMachine(part);
    };
  }

  private Contents intoFile(Download download) throws IOException {
    Path file = places.fileAt(place);
    Contents contents = download.repeating(() -> {
      try (NewBackupFile target = NewBackupFile.create(file)) {
        Contents verified = download.into(target.out(), _ -> { });
        target.commitVerified();
        return verified;
      }
    });
    out().println(json ? contents.toJson() : "%s has %s.".formatted(InputFile.nameOf(file), contents.describe()));
    return contents;
  }

  /** What was written cannot be taken back, so there is only one attempt. */
  private Contents intoPipe(Download download) throws IOException {
    try (OutputStream pipe = new FileOutputStream(FileDescriptor.out)) {
      Contents contents = download.into(pipe, _ -> { });
      err().println(json ? contents.toJson() : "Wrote %s.".formatted(contents.describe()));
      return contents;
    } catch (Download.BrokenException broken) {
      throw new CommandFailedException("the backup broke off (%s), so the output is incomplete"
          .formatted(broken.getMessage()), broken);
    }
  }

  private Contents intoRepository(Repository repository, PartsApi api, PartsApi.Cluster cluster, Download download)
      throws IOException, InterruptedException {
    boolean hasFiles = cluster.hasData().containsKey(Parts.FILES) && saves(Parts.FILES, true);
    RepositoryCreate.Created created = Interruption.reaching(() -> {
      try (repository; Pin _ = hasFiles ? new Pin(download.nodes(), id) : null) {
        return new RepositoryCreate(repository, api, download, isFull, PackWriter.PACK_BYTES, err()).run(cluster);
      }
    });
    Manifest backup = created.manifest();
    out().println(json ? ListCommand.jsonOf(backup) : "Backup %s has %s. It has added %s to %s."
        .formatted(backup.id(), backup.contents(), Quantities.bytes(backup.writtenBytes()), repository.storage()));
    return created.contents();
  }

  private void noteBackup(PartsApi api, Contents contents) throws IOException {
    BackupHeader header = contents.summary().header();
    if (!header.isComplete()) {
      err().println("It does not count as a complete backup, so it does not silence the alert.");
    }
    try {
      api.noteBackup(header);
    } catch (CommandFailedException failure) {
      err().println("The backup is stored, but the cluster does not know that: " + failure.getMessage());
    }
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
