package io.flotilla.scenarios.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** An import writes all of a file, or refuses it before it writes. All tests share one node with small limits. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("tools")
class WholeImportTest {
  private static final String SMALL_ROWS = joined(20, row -> line("a" + row, cell("f:a", 1)));

  private Path folder;
  private LocalCluster cluster;

  @BeforeAll
  void start(@TempDir Path temporary) {
    folder = temporary;
    cluster = LocalCluster.start(folder.resolve(".flotilla"), 1, "--groups=2", LocalCluster.PATIENT,
        "flotilla.kv.max-value-size=100000", "flotilla.http.max-batch-size=120000");
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void aColumnThatDoesNotFitIsRefusedFirst() throws Exception {
    create("sizes", "{'versions':3}");
    String third = cell("f:a", 40_000);
    assertThat(importInto("sizes", line("old", third, third)).status()).isZero();

    for (String last : List.of(line("z", cell("f:a", 120_000)), line("z", third, third, third), line("old", third))) {
      assertThat(importInto("sizes", SMALL_ROWS + last).err())
          .contains("line 21: the column 'f:a' of the row", "at most 100000 (flotilla.kv.max-value-size)", "Nothing was imported.");
    }
    assertThat(importInto("sizes", SMALL_ROWS + line("z", cell("f:a", 95_000))).err())
        .contains("line 21", "at most 120000 (flotilla.http.max-batch-size)", "Nothing was imported.");
    assertThat(keysBelow("tables/sizes/{")).hasSize(1);
  }

  @Test
  void aWideRowIsSplitByTheLimitsOfTheCluster() throws Exception {
    create("wide", "{'versions':3}");
    String row = line("r", IntStream.range(0, 600).mapToObj(at -> cell("f:" + at, 400)).toArray(String[]::new));

    for (int versions = 1; versions <= 3; versions++) {
      Cli.Result result = importInto("wide", row);
      assertThat(result.out()).as(result.err()).isEqualTo("Imported 1 row with 600 cells.\n");
    }
    assertThat(cluster.expect(200, "GET", "/v1/tables/wide/rows/r?versions=3&columns=f:599", "").path("cells")).hasSize(3);
  }

  @Test
  void agedCellsAreSkippedAndMillisecondsAreRefused() throws Exception {
    create("aged", "{'maxAge':'1h'}");
    Instant old = Instant.now().minus(Duration.ofHours(2));

    assertThat(importInto("aged", SMALL_ROWS + line("z", cellAt("f:a", old.toEpochMilli()))).err())
        .contains("line 21", "must be in microseconds", "Nothing was imported.");
    assertThat(keysBelow("tables/aged/{")).isEmpty();

    String aged = cellAt("f:a", old.toEpochMilli() * 1_000);
    Cli.Result result = importInto("aged", SMALL_ROWS + line("y", aged) + line("z", aged, cell("f:b", 1)));
    assertThat(result.out()).as(result.err()).isEqualTo("Imported 21 rows with 21 cells.\n");
    assertThat(result.err()).contains("Skipped 2 cells older than maxAge.");
  }

  @Test
  void anImportBeyondAQuotaIsRefusedFirst() throws Exception {
    create("quota", "{}");
    assertThat(Cli.script(folder, "./flotilla quota set tables/quota/ --keys 11 && ./flotilla quota set q/ --size 100").status()).isZero();
    Files.writeString(folder.resolve("keys"), joined(30, key -> "{\"key\":\"q/%02d\",\"value\":\"MQ==\"}\n".formatted(key)));

    assertThat(importInto("quota", SMALL_ROWS).err()).contains("line 11: the quota of 'tables/quota/'", "Nothing was imported.");
    assertThat(Cli.run(folder, "kv", "import", "keys", "--overwrite").err()).contains("line 21: the quota of 'q/'", "Nothing was imported.");
    assertThat(keysBelow("tables/quota/{")).isEmpty();
    assertThat(keysBelow("q/")).isEmpty();
    assertThat(Cli.run(folder, "kv", "import", "keys", "--prefix", "q/0").out()).startsWith("Imported 10 keys");
  }

  @Test
  void anImportBeyondTheStoreIsRefusedFirst(@TempDir Path other) throws Exception {
    String value = Base64.getEncoder().encodeToString(new byte[10_000]);
    Files.writeString(other.resolve("keys"), joined(1_000, key -> "{\"key\":\"%03d\",\"value\":\"%s\"}\n".formatted(key, value)));
    Files.writeString(other.resolve("rows"), joined(1_000, row -> line("r" + row, cell("f:a", 10_000))));
    try (LocalCluster small = LocalCluster.start(other.resolve(".flotilla"), 1, LocalCluster.PATIENT,
        "flotilla.raft.max-state-size=8 MiB", "flotilla.kv.records-in-memory=all", "flotilla.kv.history-size=0")) {
      small.expect(201, "PUT", "/v1/tables/web", "{'families':{'f':{}}}");

      for (String command : List.of("kv import keys", "kv import keys --overwrite", "table web import rows")) {
        assertThat(Cli.run(other, command.split(" ", -1)).err()).contains("the store has", "Nothing was imported.");
      }
      assertThat(small.expect(200, "GET", "/v1/kv", "").path("items")).as("the table's definition").hasSize(1);
      assertThat(Cli.run(other, "kv", "import", "keys", "--prefix", "1").out()).startsWith("Imported 100 keys");
    }
  }

  @Test
  void aSignalLeavesNoRowHalfWritten() throws Exception {
    create("stopped", "{}");
    Files.writeString(folder.resolve("long"), joined(5, at -> line("a", cell("f:" + at, 60_000))) + line("b", cell("f:a", 1)));
    Path output = folder.resolve("long.out");
    CompletableFuture<Process> command = new CompletableFuture<>();
    try (Relay relay = new Relay(cluster.url("n1"), request -> {
      if (request.startsWith("/v1/tables/stopped/rows/a") && request.contains("\"f:1\"")) {
        command.join().toHandle().destroy();
        Await.until("the command has noticed the signal", () -> Files.readString(output).contains("Interrupted."));
      }
      return Relay.Fate.ANSWERED;
    })) {
      command.complete(Cli.start(folder, output, "table", "stopped", "import", folder.resolve("long").toString(), "--endpoint", relay.url()));
      assertThat(command.join().waitFor(5, TimeUnit.MINUTES)).isTrue();
    }

    assertThat(keysBelow("tables/stopped/{")).hasSize(5);
    assertThat(output).content().contains("The import has stopped after 1 of 2 rows.");
  }

  private void create(String table, String family) throws IOException {
    cluster.expect(201, "PUT", "/v1/tables/" + table, "{'families':{'f':%s}}".formatted(family));
  }

  private Cli.Result importInto(String table, String lines) throws IOException, InterruptedException {
    Files.writeString(folder.resolve(table), lines);
    return Cli.run(folder, "table", table, "import", table);
  }

  private JsonNode keysBelow(String prefix) throws IOException {
    return cluster.expect(200, "GET", "/v1/kv?prefix=" + prefix.replace("{", "%7B"), "").path("items");
  }

  private static String joined(int count, IntFunction<String> line) {
    return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining());
  }

  private static String line(String row, String... cells) {
    return "{\"row\":\"%s\",\"cells\":[%s]}\n".formatted(row, String.join(",", cells));
  }

  private static String cell(String column, int bytes) {
    return "{\"column\":\"%s\",\"value\":\"%s\"}".formatted(column, Base64.getEncoder().encodeToString(new byte[bytes]));
  }

  private static String cellAt(String column, long timestamp) {
    return "{\"column\":\"%s\",\"timestamp\":%d,\"value\":\"\"}".formatted(column, timestamp);
  }
}
