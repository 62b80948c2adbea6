package io.flotilla.cli.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.flotilla.backup.age.AgeKey;
import io.flotilla.backup.repository.EncryptedStorage;
import io.flotilla.backup.repository.FolderStorage;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.Repository;
import io.flotilla.backup.repository.Storage;
import io.flotilla.backup.testing.FakeFileNode;
import io.flotilla.backup.testing.HookedStorage;
import io.flotilla.cli.CapturedCommandLine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No command changes anything with the wrong key, or after a change to a file that the newest backup needs. */
class EncryptedRepositoryTest {
  private final CapturedCommandLine cli = new CapturedCommandLine();
  private final List<String> changes = new CopyOnWriteArrayList<>();
  private FakeFileNode node;
  private HttpServer target;
  private Storage storage;
  private Manifest older;
  private Manifest newest;

  @TempDir
  private Path home;
  private Path folder;
  private Path key;

  @BeforeEach
  void backUpTwice() throws Exception {
    folder = home.resolve("repository");
    key = home.resolve("shop.key");
    assertThat(cli.run("backup", "key", key.toString())).isZero();
    storage = new EncryptedStorage(new HookedStorage(new FolderStorage(folder), _ -> { }), AgeKey.parse(Files.readString(key)));
    node = new FakeFileNode();
    node.write(0, 20);
    older = node.backUp(storage);
    node.write(0, 20);
    newest = node.backUp(storage);
    target = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
      if (!exchange.getRequestMethod().equals("GET") || exchange.getRequestURI().getPath().equals("/v1/backup")) {
        changes.add(exchange.getRequestURI().toString());
      }
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write("{\"cluster\":\"one\"}".getBytes(UTF_8));
      exchange.close();
    });
    target.start();
  }

  @AfterEach
  void stop() {
    target.stop(0);
  }

  @Test
  void aLaterBackupCopiesOnlyNewBytesAndAPruneLeavesItIntact() throws Exception {
    node.sentPieces.set(0);
    node.write(0, 3);
    node.backUp(storage);

    assertThat(node.sentPieces).hasValue(3);
    assertThat(run("prune", "--key-file=" + key)).as(cli.err()).isZero();
    assertThat(run("verify", "--key-file=" + key)).as(cli.out()).isZero();
    assertThat(new Repository(storage).ids()).hasSize(1);
    assertThat(files().values()).allMatch(bytes -> bytes.startsWith("age-encryption.org/v1\n"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"create", "list", "verify", "prune", "restore"})
  void aWrongOrMissingKeyIsRefused(String command) throws IOException {
    Path other = Files.writeString(home.resolve("other.key"), AgeKey.newKeyFile());
    assertRefused(command, "another key", "--key-file=" + other);
    assertRefused(command, "is encrypted: specify its key", "--json");
    assertRefused(command, "--key-file is empty", "--key-file=");
    assertRefused(command, "does not exist", "--key-file=" + home.resolve("none"));
    assertRefused(command, "not the key itself", "--key-file=" + Files.readString(key).repeat(2));
    assertThat(cli.err()).doesNotContain("AGE-SECRET-KEY");
  }

  @Test
  void aPlainRepositoryRefusesAKeyAndAnEncryptedOneAPlainFile() throws Exception {
    Path manifest = folder.resolve("backups/" + newest.id() + ".json");
    Files.write(manifest, storage.encryption().plainBytesOf(Files.readAllBytes(manifest)));
    assertAllRefuse(manifest);

    folder = home.resolve("plain");
    node.backUp(new FolderStorage(folder));
    assertRefused("create", "is not encrypted, but a key is given", "--key-file=" + key);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pack", "gz", "index", "json"})
  void aFlippedBitOrASwappedFileIsNamed(String kind) throws IOException {
    Path file = fileOf(newest, kind);
    byte[] good = Files.readAllBytes(file);
    for (int position : List.of(0, 40, 180, good.length / 2, good.length - 1)) {
      byte[] flipped = good.clone();
      flipped[position] ^= 1;
      Files.write(file, flipped);
      assertAllRefuse(file);
    }
    Files.copy(fileOf(older, kind), file, StandardCopyOption.REPLACE_EXISTING);
    assertAllRefuse(file);
  }

  @Test
  void aKeyIsPrivateAndIsNeverOverwritten() throws IOException {
    String before = Files.readString(key);
    assertThat(cli.run("backup", "key", key.toString())).isEqualTo(1);
    assertThat(key).hasContent(before);
    assertThat(Files.getPosixFilePermissions(key)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  private Path fileOf(Manifest backup, String kind) {
    return folder.resolve(kind.equals("pack") ? backup.packs().firstKey() : "backups/" + backup.id() + "." + kind);
  }

  private void assertAllRefuse(Path damaged) throws IOException {
    for (String command : List.of("verify", "prune", "restore")) {
      assertRefused(command, folder.relativize(damaged) + " is damaged", "--key-file=" + key);
    }
  }

  private void assertRefused(String command, String message, String option) throws IOException {
    Map<Path, String> before = files();
    int seenOut = cli.out().length();
    int seenErr = cli.err().length();
    assertThat(run(command, option)).as(command).isEqualTo(1);
    assertThat(cli.out().substring(seenOut) + cli.err().substring(seenErr)).contains(message);
    assertThat(files()).isEqualTo(before);
    assertThat(changes).isEmpty();
  }

  private int run(String command, String option) {
    Stream<String> more = switch (command) {
      case "create", "restore" -> Stream.of("--endpoint=http://127.0.0.1:" + target.getAddress().getPort());
      case "prune" -> Stream.of("--keep-last=1");
      default -> Stream.empty();
    };
    return cli.run(Stream.concat(Stream.of("backup", command, folder.toString(), option), more).toArray(String[]::new));
  }

  private Map<Path, String> files() throws IOException {
    Map<Path, String> all = new TreeMap<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        all.put(file, Files.readString(file, ISO_8859_1));
      }
    }
    return all;
  }
}
