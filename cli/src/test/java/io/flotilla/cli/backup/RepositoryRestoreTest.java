package io.flotilla.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.flotilla.backup.PartRecord;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.repository.FolderStorage;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.testing.FakeFileNode;
import io.flotilla.backup.testing.HookedStorage;
import io.flotilla.cli.CapturedCommandLine;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.access.Permissions;
import io.flotilla.files.namespace.SavedRecord;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.Lifecycle;
import io.flotilla.files.rules.LifecycleRule;
import io.flotilla.files.rules.PublicAccess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a restore from a repository makes public, and what it advises when it refuses. The target takes all it gets. */
class RepositoryRestoreTest {
  private static final BucketSetting VERSIONING = new BucketSetting.Versioning(true);
  private static final BucketSetting POLICY =
      new PublicAccess("{}", List.of(new PublicAccess.KeyPattern("", true)), List.of(), false);

  private final CapturedCommandLine cli = new CapturedCommandLine();
  private final List<SavedRecord.SavedBucket> buckets = new CopyOnWriteArrayList<>();
  private final List<String> changes = new CopyOnWriteArrayList<>();
  private volatile String unfinished = "{'sha256':null}";
  private FakeFileNode source;
  private HttpServer target;

  @TempDir
  private Path folder;

  @BeforeEach
  void start() throws IOException {
    source = new FakeFileNode();
    source.settings = List.of(VERSIONING, POLICY);
    source.write(0, 1);
    target = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    target.createContext("/", exchange -> {
      byte[] body = answerTo(exchange).replace('\'', '"').getBytes(UTF_8);
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
      exchange.close();
    });
    target.start();
  }

  @AfterEach
  void stop() {
    target.stop(0);
  }

  @Test
  void aBucketWithANewNameGetsAllSettingsButThePolicy() throws Exception {
    backUp();

    assertThat(restore("--bucket=b", "--as=b-old", "--json")).as(cli.err()).isZero();
    assertThat(buckets).map(SavedRecord.SavedBucket::settings).containsOnly(List.of(VERSIONING));
    assertThat(cli.err()).contains("The policy of s3://b is left out, so s3://b-old is not public, unless version 1.1.0");
    assertThat(cli.out()).contains("\"publicBuckets\":[]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--bucket=b", "--tokens"})
  void aRestoreNamesEachBucketThatItMakesPublic(String option) throws Exception {
    backUp();

    assertThat(restore(option, "--json")).as(cli.err()).isZero();
    assertThat(buckets).map(SavedRecord.SavedBucket::settings).containsOnly(List.of(VERSIONING, POLICY));
    assertThat(cli.err()).contains("s3://b is public");
    assertThat(cli.out()).contains("\"publicBuckets\":[\"b\"]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pack", "gz", "index", "json"})
  void aDamagedBackupChangesNothingAndPointsToTheOneBefore(String kind) throws Exception {
    String older = backUp().id();
    source.write(0, 1);
    Manifest newest = backUp();
    String name = kind.equals("pack") ? newest.packs().firstKey() : "backups/" + newest.id() + "." + kind;
    Files.write(folder.resolve(name), new byte[0]);

    assertThat(restore()).isEqualTo(1);
    assertThat(cli.err()).contains(name, "nothing was changed", "--backup " + older);
    assertThat(changes).isEmpty();
    assertThat(restore("--backup", older)).as(cli.err()).isZero();
  }

  @Test
  void anUnfinishedRestoreIsNamedBeforeItsPartsAreTakenForThoseOfClients() throws Exception {
    Manifest begun = backUp();
    source.parts = List.of(Parts.FILES, Parts.ETCD);
    backUp();
    unfinished = "{'sha256':'%s'}".formatted(begun.summary().path("sha256").asString());

    assertThat(restore()).isEqualTo(1);
    assertThat(restore("--only-etcd")).isEqualTo(1);
    assertThat(cli.err().lines()).hasSize(2).allSatisfy(line -> assertThat(line)
        .contains("is unfinished", "Continue it with --backup " + begun.id(), "delete their data folders"));
    assertThat(changes).isEmpty();
    assertThat(restore("--backup", begun.id())).as(cli.err()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--bucket=b", "--tokens"})
  void aRestoredBucketHasItsLifecycleRulesDisabled(String option) throws Exception {
    source.settings = List.of(lifecycle(true));
    backUp();

    assertThat(restore(option)).as(cli.err()).isZero();

    assertThat(buckets).map(SavedRecord.SavedBucket::settings).containsOnly(List.of(lifecycle(false)));
    assertThat(cli.err()).contains("s3://b has its lifecycle rules disabled", "'old'", "put-bucket-lifecycle-configuration");
  }

  private static Lifecycle lifecycle(boolean isEnabled) {
    return new Lifecycle(List.of(new LifecycleRule("old", isEnabled, LifecycleRule.Selection.of(""), true,
        Optional.of(new LifecycleRule.AfterDays(1)), Optional.empty(), Optional.empty())), Duration.ofDays(1), 10);
  }

  @Test
  void aNewestBackupThatIsPartialMustBeNamed() throws Exception {
    String complete = backUp().id();
    source.without = List.of(Parts.FILES);
    String partial = backUp().id();

    assertThat(restore()).isEqualTo(1);
    assertThat(cli.run("up", "--restore", folder.toString(), "--data", "/dev/null/cluster")).isEqualTo(1);

    assertThat(cli.err().lines()).hasSize(2).allSatisfy(line -> assertThat(line)
        .contains(partial + ", lacks the files", "--backup " + complete));
    assertThat(changes).isEmpty();
    assertThat(restore("--backup", partial)).as(cli.err()).isZero();
    assertThat(restore("--without", "files")).as(cli.err()).isZero();
  }

  /** The backup is older than the field that says so. */
  @ParameterizedTest
  @CsvSource({"orders/, --json, 1", "orders/, --allow-open, 0", "orders/, --bucket=b, 0", "s3://, --json, 0"})
  void aBackupWithUsersOfKeysCountsAsProtected(String prefix, String option, int status) throws Exception {
    Permissions writer = new Permissions(List.of(), List.of(prefix), false, false, false);
    source.users = new AccessList(0, new TreeMap<>(Map.of("shop", writer)), new TreeMap<>());
    backUp();

    assertThat(restore(option)).as(cli.err()).isEqualTo(status);

    assertThat(changes.isEmpty()).isEqualTo(status == 1);
    assertThat(cli.err().contains("--allow-open")).isEqualTo(status == 1);
  }

  private String answerTo(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    if (exchange.getRequestMethod().equals("GET")) {
      return path.equals("/v1/restore") ? unfinished : "{'parts':[{'name':'files','hasData':true}]}";
    }
    changes.add(path);
    if (path.equals("/v1/restore/part")) {
      PartRecord.readAll(Parts.FILES, exchange.getRequestBody().readAllBytes()).stream().limit(1)
          .forEach(record -> buckets.add((SavedRecord.SavedBucket) SavedRecord.CODEC.decodeTrusted(record)));
      return "{'done':%s}".formatted(exchange.getRequestURI().getQuery().endsWith("last=true"));
    }
    return "{}";
  }

  private Manifest backUp() throws IOException, InterruptedException {
    return source.backUp(new HookedStorage(new FolderStorage(folder), _ -> { }));
  }

  private int restore(String... options) {
    return cli.run(Stream.concat(Stream.of("backup", "restore", folder.toString(),
        "--endpoint", "http://127.0.0.1:" + target.getAddress().getPort()), Stream.of(options)).toArray(String[]::new));
  }
}
