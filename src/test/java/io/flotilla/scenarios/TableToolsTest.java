package io.flotilla.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.client.Cell;
import io.flotilla.client.ColumnCheck;
import io.flotilla.client.ConditionFailedException;
import io.flotilla.client.Family;
import io.flotilla.client.Flotilla;
import io.flotilla.client.Mutation;
import io.flotilla.client.NotAppliedException;
import io.flotilla.client.Row;
import io.flotilla.client.RowFilter;
import io.flotilla.client.RowOperation;
import io.flotilla.client.RowPage;
import io.flotilla.client.RowScan;
import io.flotilla.client.Table;
import io.flotilla.scenarios.batch.JobJar;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.jobs.CellCount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tables in the command line, the thin client, the console and MapReduce, on one real node. */
@Timeout(600)
@Tag("slow")
@Tag("store")
class TableToolsTest {
  private static final String STRANGE_ROW = "<b>a/..|}?#%+ é</b>";
  /** Five such values exceed a page. */
  private static final byte[] LARGE = new byte[300_000];

  @TempDir
  private static Path folder;
  private static LocalCluster cluster;
  private static Flotilla store;

  @BeforeAll
  static void start() {
    cluster = LocalCluster.start(folder.resolve(".flotilla"), 1, LocalCluster.PATIENT, "flotilla.mapreduce.slots=4");
    store = Flotilla.at(cluster.url("n1").toString()).connect();
  }

  @AfterAll
  static void stop() {
    store.close();
    cluster.close();
  }

  /** Runs a command that must succeed, and returns its output. */
  private static String flotilla(String line) throws IOException, InterruptedException {
    Cli.Result result = Cli.run(folder, line.split(" "));
    assertThat(result.status()).as("%s: %s%s", line, result.out(), result.err()).isZero();
    return result.out();
  }

  private static void fillLargeRow(Table table, String row) {
    for (int i = 0; i < 5; i++) {
      table.set(row, "page:part" + i, LARGE);
    }
  }

  @Test
  void theCommandLineUsesATableThatIsNamedLikeACommand() throws Exception {
    assertThat(flotilla("tables create scan --family page:versions=2,max-age=36500d --family stats")).isEqualTo("created scan\n");
    assertThat(flotilla("tables")).containsPattern("scan +active +page:versions=2,max-age=36500d stats:versions=1");
    assertThat(flotilla("table scan set .. page:html=a=\u001b page:title=T --timestamp 7")).isEqualTo("timestamp 7\n".repeat(2));
    assertThat(flotilla("table scan increment z stats:hits -3")).isEqualTo("-3\n");
    Files.writeString(folder.resolve("change.json"), "{\"ops\":[{\"op\":\"delete\",\"column\":\"page:title\"}]}");
    assertThat(flotilla("table scan mutate .. change.json")).contains("\"deleted\":true");
    assertThat(flotilla("table scan get .. --columns page:*")).startsWith("page:html\t7\ta=\\").hasLineCount(1);

    fillLargeRow(store.table("scan"), "large");
    Cli.Result first = Cli.run(folder, "table", "scan", "scan", "--start", "a", "--limit", "1");
    assertThat(first.out().lines().map(line -> line.split("\t", 2)[0])).hasSize(5).containsOnly("large");
    assertThat(first.err()).contains("--start 'z'");

    assertThat(flotilla("table scan delete z stats")).isEqualTo("deleted true\n");
    assertThat(flotilla("tables sweep scan")).isEqualTo("swept scan\n");
    assertThat(flotilla("tables drop scan")).isEqualTo("dropped scan\n");
    assertThat(Cli.run(folder, "table", "scan", "get", "z")).extracting(Cli.Result::status, Cli.Result::err)
        .containsExactly(1, "there is no table 'scan' (not-applied)\n");
  }

  @Test
  void theThinClientMutatesReadsAndScans() {
    Table web = store.table("web");
    assertThat(web.create(Family.named("page").withVersions(2), Family.named("stats").withMaxAge(Duration.ofDays(1)))).isTrue();
    long first = web.set(STRANGE_ROW, "page:state", "new");
    Mutation fetch = Mutation.when(ColumnCheck.value("page:state", "new"), ColumnCheck.absent("stats:hits"))
        .then(RowOperation.set("page:state", "done"), RowOperation.increment("stats:hits", 2));

    assertThat(web.mutate(STRANGE_ROW, fetch).results().get(1).number()).isEqualTo(2);
    assertThatThrownBy(() -> web.mutate(STRANGE_ROW, fetch)).isInstanceOf(ConditionFailedException.class);
    assertThat(web.mutate(STRANGE_ROW, fetch.orElse()).checksHeld()).isFalse();
    assertThat(web.read(STRANGE_ROW, RowFilter.columns("page:*").withVersions(5)).orElseThrow().cells())
        .map(Cell::text).containsExactly("done", "new");
    assertThat(web.read(STRANGE_ROW, RowFilter.all().from(first + 1).before(first + 1))).isEmpty();

    fillLargeRow(web, "large");
    assertThat(web.read("large").orElseThrow().cells()).hasSize(5);
    assertThat(web.scan("")).map(Row::key).containsExactly(STRANGE_ROW, "large");
    RowPage done = web.scan(RowScan.prefix("").withFilter(RowFilter.all().where("page:state", "done")));
    assertThat(done.rows()).map(Row::key).containsExactly(STRANGE_ROW);

    assertThat(web.delete("large")).isTrue();
    web.drop();
    assertThatThrownBy(() -> web.read("large")).isInstanceOfSatisfying(NotAppliedException.class,
        refused -> assertThat(refused.reason()).isEqualTo(NotAppliedException.Reason.NO_TABLE));
  }

  @Test
  void jobsReadColumnsAndWholeRowsAndWriteColumns() throws Exception {
    Table books = store.table("books");
    Table counts = store.table("counts");
    books.create(Family.named("page").withVersions(2));
    counts.create(Family.named("stats").withVersions(5));
    books.set(STRANGE_ROW, "page:text", "old");
    books.set(STRANGE_ROW, "page:text", "to be or not to be");
    books.mutate("z", Mutation.of(RowOperation.set("page:text", 1, "be".getBytes(UTF_8))));
    fillLargeRow(books, "large");

    JsonNode words = new ObjectMapper().readTree(
        flotilla("mr run wordcount --input table:books/page:text --output table:counts/stats:n --json"));
    assertThat(counts.scan("")).map(row -> row.key() + "=" + row.cell("stats:n").orElseThrow().text())
        .containsExactly("be=3", "not=1", "or=1", "to=2");
    assertThat(counts.read("be").orElseThrow().cells()).map(Cell::timestamp)
        .containsExactly(Instant.parse(words.path("submitted").asString()).toEpochMilli() * 1000);
    assertThat(words.path("map").path("tasks").asInt()).isGreaterThan(1);

    JobJar.write(folder.resolve("jobs.jar"));
    flotilla("mr run %s --jar jobs.jar --input table:books --output table:counts/stats:cells".formatted(CellCount.class.getName()));
    assertThat(counts.scan(RowScan.prefix("").withFilter(RowFilter.columns("stats:cells"))).rows())
        .map(row -> row.key() + "=" + row.cells().getFirst().text()).containsExactly(STRANGE_ROW + "=2", "large=5", "z=1");

    assertRefused("table:none/page:text", "kv:out/", "there is no table 'none'");
    assertRefused("table:Books/page:text", "kv:out/", "must be 1 to 64 of a-z");
    assertRefused("table:books/page", "kv:out/", "must be FAMILY:QUALIFIER");
    assertRefused("table:books", "kv:out/", "is not a RowJob");
    assertRefused("table:books/page:text", "table:counts/none:n", "has no family 'none'");
    assertRefused("table:books/page:text", "table:counts", "must name a column");
    assertRefused("table:books/page:text", "table:books/page:text", "must not be part of the input");
  }

  private static void assertRefused(String input, String output, String reason) throws IOException {
    JsonNode problem = cluster.expect(400, "POST", "/v1/mapreduce/jobs",
        "{'job':'wordcount','input':['%s'],'output':'%s'}".formatted(input, output));
    assertThat(problem.path("detail").asString()).contains(reason);
  }

  @Test
  void theConsoleCreatesChangesAndDropsATable() throws IOException {
    try (Browser browser = new Browser()) {
      browser.driver.get(cluster.url("n1") + "/#tables");
      browser.press("New table");
      browser.type("zoo", Keys.TAB, "page, stats", Keys.TAB, "3", Keys.ENTER);
      browser.awaitText("No rows");
      browser.press("Set a cell");
      browser.type(STRANGE_ROW, Keys.TAB, "page:<i>", Keys.TAB, "<img src=x> é", Keys.TAB, Keys.ENTER);
      browser.awaitClosed();
      store.table("zoo").set(STRANGE_ROW, "page:<i>", "newer");
      store.table("zoo").set(STRANGE_ROW, "page:logo", new byte[] {0, -1});
      store.table("zoo").set("k".repeat(300), "stats:hits", "1");
      List.of(STRANGE_ROW, "<img src=x> é", "newer", "00 ff").forEach(browser::awaitText);
      browser.awaitText("Row page:<i> page:logo stats:hits");
      browser.check("table");
      assertThat(browser.text()).contains("Family page 3 versions");

      store.table("zoo").mutate(STRANGE_ROW, Mutation.of(RowOperation.deleteColumn("page:logo")));
      Await.until("the column is gone", () -> !browser.text().contains("page:logo"));
      browser.press("Delete");
      browser.press("Delete the version");
      browser.awaitClosed();
      assertThat(store.table("zoo").read(STRANGE_ROW, RowFilter.all().withVersions(3)).orElseThrow().cells())
          .map(Cell::text).containsExactly("newer");

      browser.driver.get(cluster.url("n1") + "/#tables?table=zoo");
      browser.awaitText("Row page:<i> stats:hits %s newer".formatted(STRANGE_ROW));
      browser.check("table-rows");

      browser.press("All tables");
      browser.awaitText("zoo page 3 versions stats 3 versions");
      browser.check("tables");
      browser.press("Drop"); // This presses the button of the last table.
      browser.press("Drop the table");
      browser.awaitClosed();
      cluster.expect(404, "GET", "/v1/tables/zoo", "");

      for (int number = 10; number < 21; number++) {
        store.table("log" + number).create(Family.named("lines" + number));
      }
      browser.filter("LINES2");
      Await.until("one table matches", () -> browser.textOf("tbody td:first-child").equals("log20"));
      browser.check("tables-filtered");

      browser.press("Overview");
      browser.awaitText("n1 is up It has the only copy");
      assertThat(browser.text()).doesNotContain("Drain", "Do not stop");
    }
  }
}
