package io.flotilla.cli.etcd;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.backup.EtcdTally;
import io.flotilla.backup.calls.EtcdCalls;
import io.flotilla.backup.restore.EtcdUpload;
import io.flotilla.backup.restore.Upload;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.common.TerminalContext;
import io.flotilla.etcd.snapshot.SnapshotReader;
import io.flotilla.etcd.store.Saved;
import io.flotilla.os.UserPaths;
import io.flotilla.settings.SettingsReader;
import io.flotilla.terminal.Interruption;
import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla etcd import}. */
@Command(name = "import", description =
    "Copies the keys and leases of a running etcd or of its snapshot into the cluster, which must have none. Needs admin.",
    footer = {"", "It keeps revisions, versions and leases, and drops the history. It only reads the source. "
        + "Stop the clients of a running etcd first: the import fails if they change a key. A file is copied to $TMPDIR. All keys are checked "
        + "before anything is written. The cluster serves no etcd clients until the import completes. If it is interrupted, rerun it."})
final class EtcdImportCommand implements Callable<Integer> {
  private static final String PASSWORD = "ETCDCTL_PASSWORD";

  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Parameters(paramLabel = "URL|FILE", description =
      "a client URL of etcd, such as http://127.0.0.1:2379, or a file of 'etcdctl snapshot save'")
  private String source;

  @Option(names = "--etcd-cacert", paramLabel = "FILE",
      description = "PEM file of the CA certificates to trust for etcd's HTTPS")
  private String authorities = "";

  @Option(names = "--etcd-cert", paramLabel = "FILE", description = "PEM file of a client certificate for etcd")
  private String certificate = "";

  @Option(names = "--etcd-key", paramLabel = "FILE", description = "PEM file of the private key for --etcd-cert")
  private String key = "";

  @Option(names = "--etcd-user", paramLabel = "NAME",
      description = "an etcd user who may read all keys; $" + PASSWORD + " has the password")
  private Optional<String> user = Optional.empty();

  @Option(names = "--without-last-writes",
      description = "accept a file without a checksum, such as member/snap/db, which lacks the writes that are only in etcd's WAL")
  private boolean mayLackLastWrites;

  @Option(names = "--without-users", description = "accept an etcd with authentication, whose users and roles are not imported")
  private boolean mayLackUsers;

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (isFile()) {
      return Interruption.reaching(this::importFile);
    }
    URI url = url();
    if (mayLackLastWrites) {
      throw wrongUse("--without-last-writes is for a file, and not for a URL");
    }
    if (user.isPresent()) {
      throwUnlessUsersMayBeLost();
    }
    Optional<JsonGateway.Login> login = user.map(name -> new JsonGateway.Login(name,
        Optional.ofNullable(System.getenv(PASSWORD))
        .orElseThrow(() -> wrongUse("--etcd-user needs the variable " + PASSWORD))));
    try (JsonGateway gateway = new JsonGateway(url, tlsFor(url))) {
      return Interruption.reaching(() -> run(gateway, login));
    }
  }

  private int run(JsonGateway gateway, Optional<JsonGateway.Login> login) throws IOException {
    RemoteEtcd store = new RemoteEtcd(endpoints, spec.commandLine().getErr());
    EtcdCalls.ImportState state = unusedState(store);
    if (login.isPresent()) {
      gateway.logIn(login.get());
    }
    RunningEtcd etcd = new RunningEtcd(gateway);
    check(etcd, etcd.keys(), state);
    etcd.rewind();
    try (EtcdUpload upload = begin(store, state, etcd.revision())) {
      upload.send(etcd, etcd.keys());
      EtcdTally tally = upload.tally();
      if (tally.keys() != etcd.keys()) {
        throw gateway.failure("it has counted %d keys, but has returned %d".formatted(etcd.keys(), tally.keys()));
      }
      etcd.requireUnchanged();
      print(tally, upload.finish(etcd.revision() + EtcdUpload.REVISION_JUMP));
    }
    return 0;
  }

  /** A URL may lack its scheme, so a name that could be a host counts as a file only if it exists. */
  private boolean isFile() {
    return !source.contains("://") && (Files.exists(UserPaths.of(source)) || source.matches("-|[^:@]*/.*|.*\\.(db|snap|snapshot)"));
  }

  private int importFile() throws IOException {
    if (user.isPresent() || !(authorities + certificate + key).isEmpty()) {
      throw wrongUse("--etcd-user and the options of TLS are for a URL, and not for a file");
    }
    PrintWriter err = spec.commandLine().getErr();
    RemoteEtcd store = new RemoteEtcd(endpoints, err);
    EtcdCalls.ImportState state = unusedState(store);
    try (SnapshotReader snapshot = SnapshotFile.read(UserPaths.of(source), err)) {
      throwUnlessLossesAreAccepted(snapshot);
      check(snapshot::next, snapshot.keys(), state);
      snapshot.rewind();
      try (EtcdUpload upload = begin(store, state, snapshot.revision())) {
        upload.send(snapshot::next, snapshot.keys());
        print(upload.tally(), upload.finish(snapshot.revision() + EtcdUpload.REVISION_JUMP));
      }
    }
    return 0;
  }

  /** Reads all items once, so that one beyond the cluster's limits is refused before the cluster is changed. */
  private void check(Upload.Source<Saved> items, long keys, EtcdCalls.ImportState state) throws IOException {
    try (Progress progress = TerminalContext.of(spec).progress("checking", Progress.Unit.KEYS, keys)) {
      for (Optional<Saved> next = items.next(); next.isPresent(); next = items.next()) {
        EtcdUpload.throwUnlessLoadable(next.get(), state.maxPageBytes());
        progress.advance(next.get() instanceof Saved.SavedEntry ? 1 : 0);
      }
    } catch (CommandFailedException refused) {
      throw new CommandFailedException(refused.getMessage() + ". Nothing was imported", refused);
    }
  }

  private void throwUnlessLossesAreAccepted(SnapshotReader snapshot) {
    if (!snapshot.hasHash() && !mayLackLastWrites) {
      throw new CommandFailedException(("%s has no checksum, like a member's own file. Such a file lacks the writes that are only in "
          + "etcd's WAL, and damage in it goes undetected. Start etcd, and import its URL or the file of 'etcdctl snapshot save'. "
          + "Or accept the loss with --without-last-writes. Nothing was imported").formatted(InputFile.nameOf(UserPaths.of(source))));
    }
    if (snapshot.hasAuthentication()) {
      throwUnlessUsersMayBeLost();
    }
  }

  /** Otherwise keys that only etcd's users could read would silently be open to all. */
  private void throwUnlessUsersMayBeLost() {
    if (!mayLackUsers) {
      throw new CommandFailedException("This etcd has authentication, but its users and roles cannot be imported. Without access "
          + "control, every client could then use its keys. Set flotilla.access = on, recreate the users with 'flotilla access add', "
          + "and add --without-users. Nothing was imported");
    }
  }

  private EtcdUpload begin(RemoteEtcd store, EtcdCalls.ImportState seen, long revision) throws IOException {
    return new EtcdUpload(store, store.begin(seen, "etcd at revision " + revision), TerminalContext.of(spec));
  }

  private static EtcdCalls.ImportState unusedState(RemoteEtcd store) throws IOException {
    EtcdCalls.ImportState state = store.state("");
    state.requireUnused("stop them and delete those, or use a new cluster");
    return state;
  }

  private URI url() {
    try {
      URI url = new URI(source.contains("://") ? source : "http://" + source).parseServerAuthority();
      if (url.toString().matches("https?://[^/?#@]+/?") && url.getPort() <= SettingsReader.MAX_PORT) {
        return url;
      }
    } catch (URISyntaxException _) {
      // Refused below. The message leaves the text out, because it may have a password.
    }
    throw wrongUse("URL must name one member of etcd, without a user or a path, such as http://127.0.0.1:2379");
  }

  private Optional<SSLContext> tlsFor(URI url) {
    if (authorities.isEmpty() && certificate.isEmpty() && key.isEmpty()) {
      return Optional.empty();
    }
    if (certificate.isEmpty() != key.isEmpty() || !url.getScheme().equals("https")) {
      throw wrongUse("--etcd-cert and --etcd-key must be given together, and the options of TLS need a URL with https");
    }
    try {
      return Optional.of(new TlsFiles(new TlsSettings(expanded(certificate), expanded(key), expanded(authorities),
          false)).context());
    } catch (IllegalArgumentException unusable) {
      throw wrongUse(unusable.getMessage());
    }
  }

  private static String expanded(String path) {
    return UserPaths.of(path).toString();
  }

  private ParameterException wrongUse(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  private void print(EtcdTally tally, long revision) {
    spec.commandLine().getOut().println(json
        ? JSON.createObjectNode().put("keys", tally.keys()).put("leases", tally.leases()).put("bytes", tally.bytes())
            .put("revision", revision)
        : "Imported %s. The store continues at revision %s.".formatted(EtcdUpload.describe(tally), revision));
    spec.commandLine().getErr().println("etcd's users and roles are not imported. 'flotilla access add' creates users.");
  }
}
