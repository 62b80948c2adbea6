package io.flotilla.cli.backup;

import static io.flotilla.backup.testing.Damage.flip;
import static io.flotilla.cli.common.Json.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.repository.FolderStorage;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.Repository;
import io.flotilla.backup.testing.FakeFileNode;
import io.flotilla.backup.testing.HookedStorage;
import io.flotilla.cli.CapturedCommandLine;
import io.flotilla.files.PieceLists;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The options, output and exit status of the commands for a repository. The module {@code backup} tests the repository itself. */
class FolderRepositoryTest {
  private final CapturedCommandLine cli = new CapturedCommandLine();
  private final FakeFileNode node = new FakeFileNode();

  @TempDir
  private Path folder;

  @BeforeEach
  void start() {
    node.parts = List.of(Parts.FILES, Parts.ETCD, Parts.REGISTERS);
    node.write(0, 30);
  }

  @Test
  void createFetchesThePiecesOverHttp() throws Exception {
    HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
      byte[] body = switch (exchange.getRequestURI().getPath()) {
        case "/v1/backup" -> node.file();
        case "/v1/backup/pieces" -> node.bytesOf(PieceLists.read(exchange.getRequestBody().readAllBytes()));
        default -> "{\"cluster\":\"one\"}".getBytes(UTF_8);
      };
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
      exchange.close();
    });
    server.start();
    try {
      assertThat(run("create", "--endpoint=http://127.0.0.1:" + server.getAddress().getPort())).as(cli.err()).isZero();
    } finally {
      server.stop(0);
    }
    assertThat(node.sentPieces).hasValue(30);
    assertThat(run("verify")).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"gz", "index", "json"})
  void aDamagedBackupFailsVerifyAndPrune(String kind) throws Exception {
    backUp();
    String name = "backups/" + backUp().id() + "." + kind;
    flip(folder.resolve(name), 20);

    assertThat(run("verify")).isEqualTo(1);
    assertThat(run("prune", "--keep-last=1", "--dry-run")).isEqualTo(1);
    assertThat(run("prune", "--keep-last=1")).isEqualTo(1);
    assertThat(cli.err()).contains(name, "nothing was deleted");
  }

  @Test
  void verifyNamesABadPackWithTheObjectsThatItCosts() throws Exception {
    List<Path> packs = backUp().packs().keySet().stream().map(folder::resolve).toList();
    flip(packs.get(0), 3 * FakeFileNode.OBJECT_BYTES + 5);
    assertThat(run("verify", "--quick")).isZero();
    Files.delete(packs.get(2));

    assertThat(run("verify")).isEqualTo(1);
    assertThat(cli.out()).contains("s3://b/o003 with packs/", "s3://b/o020 ", "s3://b/o029 ", "000000.pack is damaged",
        "000002.pack is missing", "That costs 11 objects").doesNotContain("o002", "o004", "o019");
  }

  @Test
  void verifyNoticesAPackThatIsACopyOfAnother() throws Exception {
    List<Path> packs = backUp().packs().keySet().stream().map(folder::resolve).toList();
    Files.copy(packs.get(0), packs.get(1), StandardCopyOption.REPLACE_EXISTING);
    assertThat(run("verify")).isEqualTo(1);
    assertThat(cli.out()).contains("000001.pack is damaged", "That costs 10 objects");
  }

  @Test
  void theNewestBackupOfEachPartStays() throws Exception {
    backUp();
    String withFiles = backUp(Parts.ETCD).id();
    String withEtcd = backUp(Parts.FILES).id();
    backUp(Parts.FILES, Parts.ETCD);
    backUp(Parts.FILES, Parts.ETCD);

    assertThat(run("prune", "--keep-last=1", "--dry-run", "--json")).as(cli.err()).isZero();
    assertThat(JSON.readTree(cli.out()).path("keptForParts").path(withEtcd).toString()).isEqualTo("[\"etcd\"]");
    assertThat(run("prune", "--keep-last=1")).as(cli.err()).isZero();
    assertThat(cli.out()).contains(withFiles + " stays, because no newer backup has the files",
        withEtcd + " stays, because no newer backup has etcd's keys", "Removed 1 backup", "4 stay");
    assertThat(run("verify")).isZero();
  }

  @Test
  void aListShowsWhatEachBackupLacks() throws Exception {
    backUp();
    backUp(Parts.FILES, Parts.ETCD);

    assertThat(run("list")).isZero();
    assertThat(cli.out().lines().map(line -> line.substring(line.lastIndexOf("  ")).strip()))
        .containsExactly("LACKS", "-", "files, etcd");
  }

  @Test
  void eachRuleOfAPruneKeepsTheNewestOfItsPeriods() throws Exception {
    node.objects.clear();
    for (int day = 0; day < 40; day++) {
      backUp();
    }

    assertThat(run("prune", "--keep-daily=2", "--keep-weekly=3", "--keep-monthly=2")).isZero();
    assertThat(new Repository(new FolderStorage(folder)).ids()).map(id -> id.substring(4, 8))
        .containsExactly("0131", "0201", "0208", "0209", "0210");
    assertThat(run("prune")).isEqualTo(2);
  }

  private Manifest backUp(String... without) throws IOException, InterruptedException {
    node.without = List.of(without);
    return node.backUp(new HookedStorage(new FolderStorage(folder), _ -> { }));
  }

  private int run(String command, String... options) {
    return cli.run(Stream.concat(Stream.of("backup", command, folder.toString()), Stream.of(options)).toArray(String[]::new));
  }
}
