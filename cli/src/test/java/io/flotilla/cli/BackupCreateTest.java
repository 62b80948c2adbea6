package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupWriter;
import io.flotilla.backup.age.AgeKey;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.kv.Key;
import io.flotilla.kv.SavedKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code backup create} with a node that breaks off or refuses. */
class BackupCreateTest {
  private final CapturedCommandLine cli = new CapturedCommandLine();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private HttpServer node;

  @TempDir
  private Path folder;

  @AfterEach
  void stop() {
    node.stop(0);
  }

  private static byte[] wholeBackup() throws IOException {
    return backupWith(new BackupHeader(Instant.EPOCH, "1.0.0", 1));
  }

  private static byte[] backupWith(BackupHeader header) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (BackupWriter writer = new BackupWriter(file, header, AccessList.EMPTY)) {
      writer.write(new SavedKey(Key.of("a"), new byte[1], 1, 1, 1, Optional.empty()));
      writer.finish();
    }
    return file.toByteArray();
  }

  /** The node sends only half of the body in its first responses. */
  private int create(int status, byte[] body, int brokenResponses, String... options) throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext("/", exchange -> {
      requests.add(exchange.getRequestURI().toString());
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body, 0, requests.size() <= brokenResponses ? body.length / 2 : body.length);
      exchange.close();
    });
    node.createContext("/v1/backup/parts", BackupCreateTest::answerWithNothing);
    node.createContext("/v1/backup/state", BackupCreateTest::answerWithNothing);
    return create(options);
  }

  private static void answerWithNothing(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(new byte[] {'{', '}'});
    }
  }

  private int create(String... options) {
    node.start();
    Stream<String> command = Stream.of("backup", "create", folder.resolve("shop.gz").toString(),
        "--endpoint", "http://127.0.0.1:" + node.getAddress().getPort());
    return cli.run(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource({"--keys-only, It is not encrypted.", "--key-file KEY, It is encrypted.",
      "--json, \"encrypted\":false", "--json --key-file KEY, \"encrypted\":true"})
  void theResultSaysWhetherTheBackupIsEncrypted(String options, String said) throws IOException {
    String key = Files.writeString(folder.resolve("key"), AgeKey.newKeyFile()).toString();
    String[] words = Stream.of(options.split(" ")).map(word -> word.replace("KEY", key)).toArray(String[]::new);

    assertThat(create(200, wholeBackup(), 0, words)).as(cli.err()).isZero();
    assertThat(cli.out()).contains(said);
  }

  @ParameterizedTest
  @CsvSource({"files", "s3-keys"})
  void aPartialBackupIsNotedWithWhatItLacks(String lacks) throws IOException {
    byte[] backup = backupWith(
        new BackupHeader(Instant.EPOCH, "1.1.0", 1, OptionalLong.empty(), OptionalLong.empty(), List.of(), List.of(lacks)));
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext("/", exchange -> {
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      requests.add(body);
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(exchange.getRequestURI().getPath().equals("/v1/backup") ? backup : new byte[] {'{', '}'});
      exchange.close();
    });

    assertThat(create()).as(cli.err()).isZero();
    assertThat(requests).filteredOn(body -> body.contains(lacks)).hasSize(1);
    assertThat(requests).filteredOn(body -> body.contains("lastBackup") && !body.contains("lacks")).isEmpty();
    assertThat(cli.err()).doesNotContain("does not know");
  }

  @ParameterizedTest
  @CsvSource({"--json, 1", "--without=files, 0"})
  void aFileThatWouldLackTheObjectsNeedsAnOptionThatNamesThem(String option, int status) throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext("/", exchange -> {
      String path = exchange.getRequestURI().getPath();
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(path.equals("/v1/backup") ? wholeBackup()
          : "{\"parts\":[{\"name\":\"files\",\"hasData\":true}]}".getBytes(StandardCharsets.UTF_8));
      exchange.close();
    });

    assertThat(create(option)).as(cli.err()).isEqualTo(status);

    assertThat(folder.toFile().list()).hasSize(1 - status);
    assertThat(cli.err().contains("--without files")).isEqualTo(status == 1);
  }

  @Test
  void aBrokenBackupStartsAgainWithTheSameId() throws IOException {
    assertThat(create(200, wholeBackup(), 2)).as(cli.err()).isZero();
    assertThat(requests).hasSize(3).containsOnly(requests.getFirst());
    assertThat(folder.resolve("shop.gz")).hasBinaryContent(wholeBackup());
    assertThat(folder.toFile().list()).containsExactly("shop.gz");
  }

  @Test
  void aBackupThatAlwaysBreaksLeavesNoFile() throws IOException {
    assertThat(create(200, wholeBackup(), Integer.MAX_VALUE)).isEqualTo(1);
    assertThat(cli.err()).contains("broke off 3 times", "truncated");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aRefusalIsShownAndNotRepeated() throws IOException {
    assertThat(create(409, "{\"detail\":\"another backup is in progress\"}".getBytes(StandardCharsets.UTF_8), 0)).isEqualTo(1);
    assertThat(cli.err()).contains("another backup is in progress");
    assertThat(requests).hasSize(1);
    assertThat(folder).isEmptyDirectory();
  }
}
