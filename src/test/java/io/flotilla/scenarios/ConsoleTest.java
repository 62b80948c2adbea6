package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.http.BuildInfo;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import tools.jackson.databind.JsonNode;

/** The console in a real browser, on real nodes with access control. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
@Tag("slow")
@Tag("tools")
// Surefire would not report the tests as skipped if an assumption failed before all of them.
@EnabledIf(value = "io.flotilla.scenarios.Browser#isWanted", disabledReason = Browser.MISSING)
class ConsoleTest {
  @AutoClose
  private Browser browser;
  @AutoClose
  private LocalCluster cluster;
  private Path folder;
  private String adminToken;

  @BeforeAll
  void logIn(@TempDir Path temporary) throws Exception {
    folder = temporary;
    browser = new Browser();
    cluster = LocalCluster.start(folder.resolve(".flotilla"), 3, "flotilla.access=on", "flotilla.cluster.balance=off", "flotilla.kv.move-rate=1MiB",
        LocalCluster.PATIENT, "--zones=zone-a,zone-b,zone-c");
    adminToken = Cli.run(folder, "access", "add", "alice", "--admin", "--token").out().strip();
    open("");
    browser.awaitText("Log in");
    browser.type(adminToken, "x", Keys.ENTER);
    browser.awaitText("This token is not valid");
    browser.check("login");
    browser.type(Keys.BACK_SPACE, Keys.ENTER);
    browser.awaitText("Log out alice");
    assertThat(browser.driver.getCurrentUrl() + browser.driver.getPageSource()).doesNotContain(adminToken);
    Path log = cluster.folder().resolve("logs/n1.log");
    Await.until("the login is logged", () -> Files.readString(log).contains("POST /v1/session"));
    assertThat(log).content().doesNotContain(adminToken);
  }

  @Test
  @Order(0)
  void aButtonKeepsTheFocusWhenAnotherAppearsBeforeIt() {
    assertThat(browser.driver.executeScript("""
        return Promise.all([import('/console/dom.js'), import('/console/controls.js')]).then(([{ show }, { action }]) => {
          const main = document.querySelector('main');
          show(main, false, action('Split', 's1'));
          main.lastChild.focus();
          show(main, action('Move', 's1'), action('Split', 's1'));
          return document.activeElement.ariaLabel;
        });""")).isEqualTo("Split s1");
  }

  @ParameterizedTest
  @Order(0)
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      duration(1176000)               | 19 min 36 s
      duration(3599600)               | 1 h
      duration(millisOf('36h'))       | 1 d 12 h
      duration(4.26)                  | 4.3 ms
      bytes(1023)                     | 1,023 B
      bytes(1.5 * 2 ** 30)            | 1.5 GiB
      someIds(['n10', 'n9', 'n1'])    | n1, n9 and n10
      """)
  void timesSizesAndIdsAreWrittenForPeople(String call, String text) {
    assertThat(browser.driver.executeScript(
        "return import('/console/format.js').then(({ bytes, duration, millisOf, someIds }) => %s)".formatted(call))).isEqualTo(text);
  }

  @Test
  @Order(0)
  void aLargeClusterFitsAPhone() throws IOException {
    open("theatre");
    browser.driver.executeScript(Files.readString(Path.of("src/test/resources/console/large-cluster.js")));
    try {
      browser.press("Overview");
      browser.awaitText("n7 and n10 are unreachable");
      assertThat(browser.textOf(".zones h3, .node .name")).containsSubsequence("a 2 of 4 up n1 n4 n7 n10", "b 4 of 4 up n2 n5 n8 n11");
      assertThat(browser.textOf(".replicas tbody th")).isEqualTo("g1 g2 g3 g4 g5 g6 g7 g8 g9 g10 g11 g12");
      assertThat(browser.textOf(".replicas tbody tr:nth-child(5) .mark")).isEqualTo("unreachable leader 5,000 behind");
      assertThat(browser.driver.executeScript("return new Set(document.querySelector('time-chart').model.lines.map(line => line.colour)).size"))
          .isEqualTo(12L);
      browser.check("large-overview");

      browser.press("Shards");
      browser.press("Show all 128 shards");
      browser.awaitText("s128 key-128");
      assertThat(browser.text()).containsSubsequence("s9 key-9", "s10 key-10", "s100 key-100");
      browser.check("large-shards");
      browser.filter("KEY-12");
      browser.awaitText("Filter 10 of 128");
      assertThat(browser.textOf("main > :last-child td:first-child")).isEqualTo("s12 s120 s121 s122 s123 s124 s125 s126 s127 s128");
      browser.check("filtered-shards");
    } finally {
      browser.driver.navigate().refresh();
    }
  }

  @Test
  @Order(0)
  void theOverviewWarnsOfAMissingLateOrPartialBackup() throws IOException {
    open("overview");
    browser.awaitText("Last backup None");
    assertThat(browser.textOf(".figures .alarm")).isEqualTo("None");
    browser.check("no-backup");
    cluster.expect(200, "PUT", "/v1/backup/state", "{'lastBackup':'%s'}".formatted(Instant.now().minus(Duration.ofHours(30))));
    browser.awaitText("overdue");
    assertThat(browser.textOf(".figures .alarm")).isEqualTo("30 h ago");
    browser.check("late-backup");

    cluster.expect(200, "PUT", "/v1/backup/state", "{'lastBackup':'%s','lacks':['files','etcd']}".formatted(Instant.now()));
    browser.awaitText("lacks files, etcd");
    assertThat(browser.textOf(".figures > :last-child .warning")).isEqualTo("< 1 h ago");
    browser.check("partial-backup");
    cluster.expect(200, "PUT", "/v1/backup/state", "{'lastBackup':'%s'}".formatted(Instant.now()));
    Await.until("a complete backup clears the warning", () -> browser.textOf(".figures .alarm").isEmpty());
  }

  @Test
  @Order(0)
  void aStalledNodeIsTheHeadline() throws IOException {
    try {
      pretend("ids: ['n1', 'n2', 'n3'], stalled: ['n2']", "n2: the disk is stalled");
      assertThat(browser.text()).contains("Do not stop n1 or n3", "Replicas up to date 4 of 6", "g1 leader stalled follower");
      assertThat(browser.textOf("[aria-label='Node n2']")).contains("n2 stalled", "The disk is stalled");
      browser.check("stalled");
    } finally {
      browser.driver.navigate().refresh();
    }
  }

  @Test
  @Order(0)
  void aDifferenceIsTheHeadlineAndItsReplicaIsMarked() throws IOException {
    String check = "{ group: 'g1', outcome: 'different', time: '2030-01-02T12:00:00Z', text: 'n2 differs from n1, n3' }";
    try {
      pretend("ids: ['n1', 'n2', 'n3'], quarantined: ['n2'], checks: [%s]".formatted(check), "The replicas of g1 differ");
      assertThat(browser.text()).contains("n2: the replica of g1 is quarantined.", "g1 leader quarantined follower 1 90 different",
          "meta leader follower follower 1 90 none", "flotilla nodes repair n2");
      browser.check("quarantined");
      browser.press("g1");
      assertThat(browser.textOf("dialog")).contains("Jan 2030", "n2 differs from n1, n3.");
      assertThat(browser.textOf("dialog option")).isEqualTo("n3");
      browser.check("quarantined-group");
    } finally {
      browser.driver.navigate().refresh();
    }
  }

  @Test
  @Order(0)
  void aWitnessNeitherLeadsNorHoldsData() throws IOException {
    String ids = "ids: ['n1', 'n2', 'n3.witness'], ";
    try {
      pretend(ids + "failover: 'ready'", "Failover is ready");
      assertThat(browser.textOf("[aria-label='Node n3.witness']")).contains("Leads never", "stores no keys or values");
      assertThat(browser.textOf(".replicas tbody tr")).contains("g1 failover ready leader follower witness");
      assertThat(browser.text()).contains("Replicas up to date 6 of 6", "You can lose any one zone.").doesNotContain("one more node");
      browser.check("witness");
      browser.press("g1");
      assertThat(browser.textOf("dialog option")).isEqualTo("n2");
      assertThat(browser.textOf("dialog tbody tr:last-child")).endsWith("no data no data");
      browser.check("witness-group");
      browser.press("Close");

      pretend(ids + "failover: 'waiting', dead: ['n2']", "Failover is waiting in g1 and meta. The latest writes may have only one copy");
      assertThat(browser.text()).contains("Writes would stop if the zone a or c failed now");
      browser.check("witness-waiting");
    } finally {
      browser.driver.navigate().refresh();
    }
  }

  @Test
  @Order(0)
  void recoverIsNamedOnlyIfExactlyHalfOfTheVotersAreGone() throws IOException {
    String ids = "ids: ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'], ";
    try {
      pretend(ids, "You can lose any one zone. If one more node fails then");
      browser.check("six");
      pretend(ids + "dead: ['n1', 'n4']", "Writes would stop if the zone b or c failed now");
      assertThat(browser.text()).doesNotContain("flotilla recover");
      pretend(ids + "dead: ['n1', 'n4', 'n2']", "flotilla recover --lost n1,n2,n4 Never run it on both halves");
      browser.check("six-halved");
      pretend(ids + "dead: ['n1', 'n4', 'n2', 'n5']", "n1, n2, n4 and n5 are unreachable");
      assertThat(browser.text()).doesNotContain("flotilla recover");
      pretend(ids + "lost: ['n1', 'n4', 'n2']", "n4 unreachable lost");
      browser.awaitText("Writes would stop if the zone c failed now");
      browser.check("six-recovered");
    } finally {
      browser.driver.navigate().refresh();
    }
  }

  @Test
  @Order(1)
  void aKeyIsFoundFollowedAndEditedWithoutLosingAnything() throws IOException {
    for (String key : List.of("limits?ttl=1h", "banner", "regions%2Feu")) {
      cluster.expect(200, "PUT", "/v1/kv/config%2F" + key, "{'orders':100}");
    }
    open("keys");
    browser.press("config/");
    browser.press("config/limits");
    browser.press("Edit");
    cluster.expect(200, "PUT", "/v1/kv/config%2Flimits?lease=keep", "{'orders':12345678901234567890}");
    browser.type(Keys.END, Keys.LEFT, "0", Keys.TAB, Keys.ENTER);
    browser.awaitText("Another client has written");
    assertThat(browser.driver.findElement(By.tagName("dialog")).getText()).contains("\"orders\": 12345678901234567890");
    browser.press("Overwrite");
    browser.awaitText("config/limits version 3");

    browser.awaitText("Version 3 Size 15 B Time left");
    Await.until("the time left is in minutes", () -> browser.text().matches(".*Time left \\d+ min.*"));
    browser.check("keys");
  }

  @Test
  @Order(2)
  void strangeKeysAndValuesDoNoHarm() throws IOException {
    String key = "%3Cimg%20src%3Dx%3E%00%E2%80%AE" + "k".repeat(4000);
    cluster.expect(200, "PUT", "/v1/kv/" + key, "<script>\0" + "[".repeat(1_000_000));
    open("keys?key=" + key);
    browser.awaitText("<img src=x>\\u{0}\\u{202e}k");
    browser.awaitText("Only the beginning is shown");
    browser.check("strange");
    browser.press("Delete");
    assertThat(browser.driver.switchTo().activeElement().getText()).isEqualTo("Close");
    browser.press("Delete");
    browser.awaitClosed();
    browser.awaitText("This key does not exist");
    browser.press("New key");
    browser.type("new?#", Keys.TAB, "<b>bold</b>", Keys.TAB, Keys.ENTER);
    browser.awaitText("<b>bold</b>");
  }

  @Test
  @Order(2)
  void textKeepsItsLineEndsAndADialogEndsWithItsScreen() throws IOException {
    cluster.expect(200, "PUT", "/v1/kv/windows", "one\r\ntwo\r\n");
    cluster.expect(200, "PUT", "/v1/kv/mixed", "a\r\nb\n");
    open("keys?key=windows");
    browser.awaitText("one two Line ends: CRLF");
    browser.press("Edit");
    browser.type("zero", Keys.ENTER, Keys.TAB, Keys.ENTER);
    browser.awaitClosed();
    assertThat(cluster.get("n1", "/v1/kv/windows").body()).isEqualTo("zero\r\none\r\ntwo\r\n");

    open("keys?key=mixed");
    browser.awaitText("a b Line ends: mixed");
    browser.press("Edit");
    browser.awaitText("in hexadecimal");
    open("locks");
    browser.awaitClosed();
  }

  @Test
  @Order(2)
  void aRegisterChangesOnlyInTheVersionThatTheUserHasSeen() throws IOException {
    String path = "/v1/registers/%3Ci%3Esite%2F%3F%23";
    open("registers");
    browser.awaitText("No registers yet");
    browser.press("New register");
    browser.type("<i>site/?#", Keys.TAB, "<b>east</b>", Keys.TAB, Keys.ENTER);
    browser.awaitText("<i>site/?# Version 1 Size 11 B <b>east</b>");
    browser.press("Edit");
    cluster.expect(200, "PUT", path, "west");
    browser.type(Keys.END, "!", Keys.TAB, Keys.ENTER);
    browser.awaitText("Another client has written version 2: west");
    browser.press("Overwrite");
    browser.awaitText("Size 12 B <b>east</b>!");
    browser.awaitClosed();
    assertThat(browser.textOf("main td a")).isEqualTo("<i>site/?#");
    browser.awaitText("Acceptors n1, n2, n3 Epoch");
    browser.check("registers");

    browser.press("Delete");
    cluster.expect(200, "PUT", path, "north");
    browser.press("Delete");
    Await.until("the deletion is refused", () -> browser.textOf("dialog .failure").contains("version"));
    browser.press("Close");
    browser.awaitClosed();
    browser.awaitText("Size 5 B north");
    browser.press("Delete");
    browser.press("Delete");
    browser.awaitText("This register does not exist");
  }

  @Test
  @Order(3)
  void aShardMovesAndAJobRuns() throws IOException {
    for (int number = 10; number < 40; number++) {
      cluster.expect(200, "PUT", "/v1/kv/texts%2F" + number, "many words ".repeat(10_000));
    }
    open("shards");
    browser.press("Add a group");
    browser.type(Keys.TAB, Keys.ENTER);
    browser.awaitClosed();
    browser.press("Split");
    browser.type("texts/20", Keys.ENTER);
    browser.awaitText("texts/20");
    browser.awaitClosed();
    browser.press("Move");
    browser.type(Keys.TAB, Keys.ENTER);
    browser.awaitClosed();
    browser.awaitText("g1 g2");
    browser.check("shards");
    // On a busy machine, the cluster may cancel a move.
    Await.until("the shard has moved", () -> cluster.sendJson("n1", "POST",
        "/v1/shards/%s/move".formatted(cluster.expect(200, "GET", "/v1/shards", "").at("/shards/1/id").asString()), "{\"group\":\"g2\"}").statusCode() == 200);

    cluster.expect(202, "POST", "/v1/mapreduce/jobs", "{'job':'wordcount','input':['kv:texts/'],'output':'kv:counts/'}");
    browser.awaitText("g1 g2 done");
    browser.press("Jobs");
    browser.awaitText("succeeded");
    browser.check("jobs");
  }

  @Test
  @Order(4)
  void aLockIsShownWithItsQueue() throws IOException {
    cluster.expect(200, "POST", "/v1/locks/backup", "{'ttl':'1h','value':'aG9zdC0x'}");
    cluster.expect(202, "POST", "/v1/locks/backup", "{'ttl':'1h','value':'aG9zdC0y'}");
    open("locks");
    browser.awaitText("host-1, token");
    browser.awaitText("1 waiting: host-2");
    browser.check("locks");
  }

  @Test
  @Order(4)
  void theScreensOfServicesSayHowToTurnThemOn() throws IOException {
    open("files");
    browser.awaitText("The file store is disabled on this node Set flotilla.files.enabled = on");
    open("zookeeper");
    browser.awaitText("flotilla.zookeeper.port = 2181");
    browser.check("zookeeper-off");
    open("etcd");
    browser.awaitText("flotilla.etcd.port = 2379");
  }

  @Test
  @Order(5)
  void aWatchEndsWithItsToken() throws Exception {
    cluster.expect(200, "PUT", "/v1/access/bob", "{'read':['w']}");
    JsonNode token = cluster.expect(201, "POST", "/v1/access/bob/tokens", "");
    URLConnection watch = cluster.url("n1").resolve("/v1/watch?key=w").toURL().openConnection();
    watch.setRequestProperty("Authorization", "Bearer " + token.path("token").asString());
    try (InputStream events = watch.getInputStream()) {
      assertThat(Cli.run(folder, "access", "revoke", token.path("id").asString()).out()).contains("of bob is revoked");
      cluster.expect(200, "PUT", "/v1/kv/w", "secret");

      assertThat(events).asString(StandardCharsets.UTF_8).doesNotContain("event: change");
    }
  }

  /** It runs early, so that the keys of other tests do not fill the list. */
  @Test
  @Order(0)
  void topShowsAHostileKeyOfAnotherNodeAsText() throws IOException {
    String request = "/v1/kv/%3Cimg%20src=x%3E%0A%1B%5B2J%2F" + "x".repeat(100);
    String shown = "<img src=x>\\n\\u001b[2J/";
    open("top?port=s3");
    List.of("on n1, n2 and n3", "No S3 requests in the last minute").forEach(browser::awaitText);
    browser.check("top-empty");

    browser.press("All");
    Await.until("the screen shows the key", () -> cluster.get("n2", request).statusCode() == 404 && browser.text().contains(shown));
    browser.press("By bytes");
    browser.awaitText("alice REST");
    browser.check("top");
    Await.until("the command shows the key",
        () -> cluster.get("n2", request).statusCode() == 404 && Cli.run(folder, "top").out().contains(shown));
  }

  @Test
  @Order(5)
  void anAdministratorManagesUsersTokensAndS3Keys() throws IOException {
    new AccessScreenTour(browser, cluster).run();
  }

  @Test
  @Order(5)
  void aUserSeesOnlyWhatItMayUse() throws IOException {
    cluster.expect(200, "PUT", "/v1/access/shop", "{'read':['config/'],'write':['orders/']}");
    cluster.expect(200, "PUT", "/v1/kv/config%2Fshop", "open");
    changeUser("shop", cluster.expect(201, "POST", "/v1/access/shop/tokens", "").path("token").asString());
    try {
      assertThat(browser.textOf("nav a")).isEqualTo("Overview Keys Registers Locks Quotas Theatre");
      browser.press("Keys");
      browser.press("config/shop");
      browser.awaitText("read only");
      assertThat(browser.textOf("main button")).doesNotContain("Edit", "Delete");
      browser.check("few-rights");
      Map.of("overview", "Nodes by zone", "locks", "No lock is held", "keys?prefix=", "You may not read all keys",
          "jobs", "Jobs The user shop has no permission", "shards", "Shards The user shop has no permission",
          "registers?name=secret", "You may not read this register",
          "top", "Top The user shop has no permission",
          "files", "Files The user shop has no permission",
          "access", "Access The user shop has no permission",
          "zookeeper", "ZooKeeper The user shop has no permission").forEach((screen, text) -> {
            open(screen);
            browser.awaitText(text);
            assertThat(browser.text()).doesNotContain("lacks the permission", "Not permitted", "Drain", "transactions");
          });
    } finally {
      changeUser("alice", adminToken);
    }
  }

  @Test
  @Order(6)
  void aNodeOpensATraceFile() throws Exception {
    String trace = Cli.run(folder, "simulate", "--scenario", "RL1", "--seeds", "7..7", "--trace", "--json").out();
    open("theatre");
    browser.awaitText("A node contains no simulation");
    browser.driver.findElement(By.cssSelector("input[type='file']")).sendKeys(Files.writeString(folder.resolve("trace.json"), trace).toString());
    browser.awaitText("All laws hold");
  }

  @Test
  @Order(7)
  void theOverviewFollowsTheDeathsOfNodes() throws IOException {
    open("overview");
    browser.awaitText("You can lose any one node");
    Await.until("n2 leads", () -> cluster.sendJson("n1", "POST", "/v1/groups/g1/leader", "{\"node\":\"n2\"}").statusCode() == 200);
    cluster.kill("n2");
    browser.awaitText("Do not stop n1 or n3");
    List.of("n2 is unreachable", "zone-b 0 of 1 up", "n2 unreachable", "leads g1 in term").forEach(browser::awaitText);
    Await.until("the headline names n2", () -> browser.textOf("h1").equals("n2 is unreachable"));
    assertThat(cluster.expect(200, "GET", "/v1/cluster", "").at("/nodes/0/neededBy")).isNotEmpty();
    browser.check("overview");
    browser.driver.navigate().refresh();
    browser.awaitText("n2 unreachable");
    List.of("n2 does not respond, seen by n1 and n3", "has moved from g1 to g2", "n3 has started",
        "Version %s, up for".formatted(BuildInfo.version())).forEach(browser::awaitText);
    assertThat((List<?>) browser.driver.executeScript("return document.querySelector('time-chart').model.lines[1].values"))
        .as("the history of n2").anyMatch(Objects::nonNull);
    cluster.restart("n2");
    browser.awaitText("You can lose any one node");
    browser.press("Drain");
    browser.press("Drain");
    browser.awaitText("n3 cannot be drained");
    browser.press("Close");
    cluster.suspend("n1");
    try {
      browser.awaitText("This page may be outdated");
    } finally {
      cluster.resume("n1");
    }
    cluster.kill(List.of("n2", "n3"));
    browser.awaitText("No leader for");
    browser.press("Top");
    List.of("Not counted: n2, n3", "alice REST").forEach(browser::awaitText);
    cluster.kill("n1");
    browser.awaitText("Open n3");
  }

  @Test
  @Order(8)
  void aLinkShowsTheSameRunWithItsFault() throws IOException {
    Path output = folder.resolve("theatre.out");
    Process theatre = Cli.start(folder, output, "simulate", "--watch", "--port", "0");
    try {
      browser.driver.get(Await.value("the URL", () -> Pattern.compile("http\\S+").matcher(Files.readString(output)).results().findFirst()).group() + "&step=3000");
      browser.awaitText("All laws hold");
      String before = browser.text();
      browser.type(Keys.RIGHT);
      assertThat(browser.text()).isNotEqualTo(before);
      browser.type(Keys.LEFT);
      assertThat(browser.text()).isEqualTo(before);

      browser.driver.findElement(By.cssSelector("[aria-label='Fault at n2']")).click();
      browser.press("Inject");
      browser.awaitText("n2 crashes.");
      browser.type(Keys.SPACE);
      Await.until("time passes", () -> !browser.text().contains("n2 crashes."));
      browser.type(Keys.SPACE);
      while (browser.driver.findElements(By.className("message")).size() < 3) {
        browser.type(Keys.RIGHT);
      }
      String events = browser.text().substring(browser.text().indexOf("Hash of the run"));
      assertThat(browser.textOf(".events")).containsPattern("n\\d sends ").doesNotContain("[", "term=");
      assertThat(browser.driver.findElements(By.cssSelector(".stage .server circle"))).hasSize(5);
      assertThat(browser.driver.findElements(By.cssSelector(".stage .client rect"))).hasSize(2);
      assertThat(browser.textOf(".log")).containsPattern("nextIndex \\d+ · matchIndex \\d+ · timer \\d+ ms");
      assertThat(browser.textOf(".indexes")).matches("(\\d+ ){11}\\d+");
      browser.check("theatre");
      browser.driver.navigate().refresh();
      browser.awaitText(events);

      browser.driver.findElement(By.name("subject")).sendKeys("Lab 3A");
      Await.until("the subject's scenarios are offered", () -> browser.textOf("[name='scenario']").startsWith("RE1"));
      browser.press("Run");
      Await.until("the run is described", () -> browser.textOf("h1 + p").startsWith("Three servers elect a leader"));
    } finally {
      theatre.destroyForcibly();
    }
  }

  /** Shows the overview of a cluster that exists only in the page, and waits for a text. */
  private void pretend(String properties, String text) throws IOException {
    open("overview");
    browser.awaitText("Nodes by zone");
    browser.driver.executeScript(Files.readString(Path.of("src/test/resources/console/zoned-cluster.js")));
    browser.driver.executeScript("pretend({ %s })".formatted(properties));
    browser.awaitText(text);
  }

  private void changeUser(String name, String token) {
    browser.press(browser.textOf("#top button"));
    browser.awaitText("Log in");
    browser.type(token, Keys.ENTER);
    browser.awaitText("Log out " + name);
  }

  private void open(String screen) {
    browser.driver.get(cluster.url("n1") + "/#" + screen);
  }
}
