package io.flotilla.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.etcd.JsonClient;
import io.flotilla.scenarios.files.FilesCluster;
import io.flotilla.scenarios.zookeeper.ZooKeeperCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** A repeated key press destroys nothing, and the console shows what is stored. The group g2 has the keys from {@code m} on, on n3 alone. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
@Tag("slow")
@Tag("tools")
@EnabledIf(value = "io.flotilla.scenarios.Browser#isWanted", disabledReason = Browser.MISSING)
class ConsoleSafetyTest {
  /** Holds an upload's second part until {@code resume()}, and loses the first answer to its completion. */
  private static final String INTERRUPT_UPLOAD = """
      const real = window.fetch;
      let losesAnswer = true;
      window.fetch = async (url, options) => {
        if (url.endsWith('part=2') && !window.resume) await new Promise(resolve => window.resume = resolve);
        const response = await real(url, options);
        if (!losesAnswer || options.method !== 'POST' || !url.includes('/uploads/')) return response;
        losesAnswer = false;
        throw new TypeError();
      };""";

  /** Holds the next request that is no read until {@code resume()}. */
  private static final String HOLD_CHANGE = """
      const real = window.fetch;
      window.fetch = async (url, options) => {
        if (options.method && !window.resume) await new Promise(resolve => window.resume = resolve);
        return real(url, options);
      };""";

  @AutoClose
  private Browser browser;
  @AutoClose
  private ZooKeeperCluster zooKeeper;
  private LocalCluster cluster;
  private Path folder;
  private int etcdPort;
  private String adminToken;

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    folder = temporary;
    browser = new Browser();
    etcdPort = LocalCluster.freePorts(3);
    zooKeeper = ZooKeeperCluster.start(folder.resolve(".flotilla"), 3, "--files", "--s3-port=" + LocalCluster.freePorts(3),
        "--etcd-port=" + etcdPort, "flotilla.cluster.balance=off");
    cluster = zooKeeper.nodes();
    cluster.expect(201, "POST", "/v1/groups", "{'id':'g2','replicas':['n3']}");
    String shard = cluster.expect(200, "POST", "/v1/shards/s1/split", "{'at':'m'}").at("/shards/1/id").asString();
    cluster.complete("n1", "POST", "/v1/shards/%s/move".formatted(shard), "{\"group\":\"g2\"}");
    adminToken = newUser("alice", "{'admin':true}");
  }

  @BeforeEach
  void logIn() {
    open("quotas");
    logInBehindThePage(adminToken);
    browser.driver.navigate().refresh();
    browser.awaitText("Log out alice");
  }

  @Test
  @Order(1)
  void aSecondEnterDoesNotOverwriteAnotherValue() throws IOException {
    for (String collection : List.of("kv", "registers")) {
      String path = "/v1/%s/contested".formatted(collection);
      cluster.complete("n1", "PUT", path, "first");
      open(collection.equals("kv") ? "keys?key=contested" : "registers?name=contested");
      browser.awaitText("Size 5 B");
      browser.press("Edit");
      cluster.complete("n1", "PUT", path, "theirs");
      browser.type("my ", Keys.TAB, Keys.ENTER);
      browser.awaitText("Another client has written");
      browser.type(Keys.ENTER);
      Await.until("the second attempt ends", () -> !browser.text().contains("Working"));

      assertThat(cluster.get("n1", path).body()).isEqualTo("theirs");
      assertThat(browser.textOf("dialog pre")).isEqualTo("theirs");
      browser.check("conflict");
      confirm("Overwrite");
      assertThat(cluster.get("n1", path).body()).isEqualTo("my first");
    }
  }

  @Test
  @Order(1)
  void aWriteBetweenTheComparisonAndTheRequestIsNotOverwritten() throws IOException {
    cluster.complete("n1", "PUT", "/v1/kv/close", "first");
    open("keys?key=close");
    browser.press("Edit");
    pressDuring("Save", () -> cluster.complete("n1", "PUT", "/v1/kv/close", "theirs"));
    awaitInDialog("Another client has written");

    assertThat(cluster.get("n1", "/v1/kv/close").body()).isEqualTo("theirs");
    browser.driver.findElement(By.name("value")).sendKeys("!");
    assertThat(browser.textOf("dialog button")).as("other input is compared again").doesNotContain("Overwrite");
  }

  @Test
  @Order(1)
  void aSecondUploadDoesNotOverwriteAnotherObject() throws IOException {
    try (S3Client client = new FilesCluster(cluster).client("n1")) {
      client.createBucket(request -> request.bucket("shared"));
      open("files?bucket=shared");
      browser.press("Upload");
      browser.driver.findElement(By.name("files")).sendKeys(Files.writeString(folder.resolve("a.txt"), "mine").toString());
      browser.driver.findElement(By.name("replaces")).click();
      pressDuring("Upload", () -> client.putObject(request -> request.bucket("shared").key("a.txt"), RequestBody.fromString("theirs")));
    }
    awaitInDialog("Another client has written");
    browser.press("Upload");
    Await.until("the second attempt ends", () -> !browser.text().contains("Working"));

    String content = "/v1/files/buckets/shared/content?key=a.txt";
    assertThat(cluster.get("n1", content).body()).isEqualTo("theirs");
    confirm("Overwrite");
    assertThat(cluster.get("n1", content).body()).isEqualTo("mine");
  }

  @Test
  @Order(1)
  void aSecondEnterDoesNotSubmitAFormThatOpensValid() throws IOException {
    cluster.expect(201, "PUT", "/v1/tables/pages", "{'families':{'page':{}}}");
    setCell("pages", "page:", "kept");
    open("tables?table=pages&row=r");
    browser.press("Set a cell");
    browser.type(Keys.ENTER);
    assertThat(browser.textOf("dialog[open] [role=status]")).isEmpty();

    browser.press("Set");
    awaitInDialog("The cell already has a value: kept");
    browser.driver.findElement(By.name("value")).sendKeys("new");
    browser.press("Set");
    confirm("Overwrite");
    assertThat(cluster.expect(200, "GET", "/v1/tables/pages/rows/r", "").at("/cells/0/value").binaryValue()).asString(UTF_8).isEqualTo("new");
  }

  @Test
  @Order(1)
  void aSecondEnterDoesNotCloseASecret() {
    open("access");
    browser.press("New token");
    browser.type(Keys.TAB, Keys.ENTER);
    browser.awaitText("It is not shown again");
    browser.type(Keys.ENTER);

    assertThat(browser.textOf("dialog[open] pre")).startsWith("flotilla_");
  }

  @Test
  @Order(1)
  void aTextThatOnlyBeginsLikeJsonStaysText() {
    String line = "[2027-01-08 10:00:01] INFO server started";
    cluster.complete("n1", "PUT", "/v1/kv/log", line);
    open("keys?key=log");
    browser.awaitText("Size 41 B");

    assertThat(browser.textOf("main pre")).isEqualTo(line);
    assertThat(browser.textOf("main button")).doesNotContain("JSON");
  }

  @Test
  @Order(1)
  void aLongCellIsOpenedAndEdited() throws IOException {
    String text = "word ".repeat(47) + "last.";
    cluster.expect(201, "PUT", "/v1/tables/notes", "{'families':{'page':{}}}");
    setCell("notes", "page:a,b", text);
    open("tables?table=notes&row=r");
    browser.press("Open");
    browser.awaitText(text);
    browser.check("cell");
    browser.press("Edit");
    setCell("notes", "page:a,b", "theirs");
    browser.type("é ", Keys.TAB, Keys.ENTER);
    browser.awaitText("Another client has written");
    confirm("Overwrite");

    assertThat(cluster.expect(200, "GET", "/v1/tables/notes/rows/r", "").at("/cells/0/value").binaryValue())
        .asString(UTF_8).isEqualTo("é " + text);
  }

  @Test
  @Order(1)
  void aRowIsDeletedOnlyAsItWasShown() throws IOException {
    cluster.expect(201, "PUT", "/v1/tables/carts", "{'families':{'item':{}}}");
    setCell("carts", "item:1", "tea");
    open("tables?table=carts&row=r");
    browser.press("Delete row");
    setCell("carts", "item:2", "milk");
    browser.press("Delete the row");
    awaitInDialog("item:2");
    cluster.expect(200, "GET", "/v1/tables/carts/rows/r", "");
    confirm("Delete anyway");

    cluster.expect(404, "GET", "/v1/tables/carts/rows/r", "");
  }

  @Test
  @Order(1)
  void aTtlAndADeletionShowWhatHasChangedAndCanBeRetried() throws IOException {
    cluster.complete("n1", "PUT", "/v1/kv/brief", "first");
    open("keys?key=brief");
    browser.press("Set TTL");
    browser.type("soon", Keys.ENTER);
    awaitInDialog("TTL: must be from");
    cluster.complete("n1", "PUT", "/v1/kv/brief", "second");
    browser.type(Keys.BACK_SPACE.toString().repeat(4), "1h", Keys.ENTER);
    awaitInDialog("second");
    confirm("Set it anyway");
    browser.awaitText("Version 3");
    assertThat(cluster.get("n1", "/v1/kv/brief").body()).isEqualTo("second");

    browser.press("Delete");
    cluster.complete("n1", "PUT", "/v1/kv/brief", "third");
    browser.press("Delete");
    awaitInDialog("third");
    confirm("Delete anyway");
    cluster.expect(404, "GET", "/v1/kv/brief", "");
  }

  @Test
  @Order(1)
  void onlyAChangeOfTheSameUserIsAConflict() throws IOException {
    cluster.expect(200, "PUT", "/v1/access/shop", "{'read':['a/']}");
    open("access");
    click("Edit shop");
    cluster.expect(200, "PUT", "/v1/access/other", "{}");
    browser.type("b");
    confirm("Save");
    browser.awaitText("read ba/");

    click("Edit shop");
    cluster.expect(200, "PUT", "/v1/access/shop", "{'write':['theirs/']}");
    browser.press("Save");
    awaitInDialog("write theirs/");
    confirm("Overwrite");
    assertThat(cluster.expect(200, "GET", "/v1/access", "").toString()).contains("ba/").doesNotContain("theirs/");
  }

  @Test
  @Order(1)
  void aQuotaShowsWhatHasChangedAndCanBeRetried() throws IOException {
    cluster.expect(200, "PUT", "/v1/quotas/a%2F", "{'keys':10}");
    click("Edit a/");
    cluster.expect(200, "PUT", "/v1/quotas/a%2F", "{'keys':777}");
    browser.press("Save");
    awaitInDialog("777");
    confirm("Overwrite");
    assertThat(cluster.expect(200, "GET", "/v1/quotas", "").path("quotas")).filteredOn(quota -> quota.path("prefix").asString().equals("a/"))
        .extracting(quota -> quota.at("/limit/keys").asInt()).containsExactly(10);
  }

  @Test
  @Order(1)
  void aSpaceAtTheEndOfAPrefixIsVisible() throws Exception {
    cluster.expect(200, "PUT", "/v1/quotas/orders%2F%20", "{'keys':10}");
    cluster.expect(200, "PUT", "/v1/access/typo", "{'read':['orders/ ']}");

    assertThat(Cli.run(folder, "quota", "list").out()).contains("orders/\\u0020");
    assertThat(Cli.run(folder, "access", "list").out()).contains("read \"orders/ \"");
    browser.awaitText("orders/\\u{20}");
    open("access");
    browser.awaitText("read orders/\\u{20}");
  }

  @Test
  @Order(1)
  void thePageFollowsItsPermissionsAndItsLogin() throws IOException {
    logInBehindThePage(newUser("bob", "{}"));
    browser.awaitText("Log out bob");
    open("shards");
    browser.awaitText("The user bob has no permission");
    cluster.expect(200, "PUT", "/v1/access/bob", "{'operate':true}");
    browser.awaitText("Key space");
  }

  @Test
  @Order(1)
  void anAdministratorIsWarnedBeforeLosingAccess() throws IOException {
    open("access");
    click("Revoke " + adminToken.split("_", -1)[1]);
    awaitInDialog("You are logged in with this token");
    confirm("Close");

    click("Edit alice");
    browser.driver.findElement(By.name("admin")).click();
    browser.press("Save");
    awaitInDialog("You are removing your own admin permission");
    browser.check("own-admin");
    assertThat(cluster.expect(200, "GET", "/v1/access", "").path("names"))
        .anyMatch(user -> user.path("name").asString().equals("alice") && user.path("admin").asBoolean());
  }

  @Test
  @Order(1)
  void aLogoutSaysThatItIsForOneNode() throws IOException {
    open("overview");
    browser.awaitText("Replicas up to date");
    browser.press("Log out alice");
    List.of("A login at another node stays", "Open n2").forEach(browser::awaitText);
    browser.check("logged-out");
  }

  @Test
  @Order(1)
  void onlyFoldersWithDeletedObjectsAreListed() {
    try (S3Client client = new FilesCluster(cluster).client("n1")) {
      client.createBucket(request -> request.bucket("vault"));
      client.putBucketVersioning(request -> request.bucket("vault").versioningConfiguration(to -> to.status("Enabled")));
      for (String key : List.of("kept/a", "lost/deep/a", "lost/deep/b", "top")) {
        client.putObject(request -> request.bucket("vault").key(key), RequestBody.empty());
        if (!key.startsWith("kept")) {
          client.deleteObject(request -> request.bucket("vault").key(key));
        }
      }
    }
    open("files?bucket=vault&view=deleted");
    browser.awaitText("lost/");

    assertThat(browser.textOf(".labelled")).isEqualTo("lost/ top");
  }

  @Test
  @Order(1)
  void theHolderOfALockComesFirstByCreation() throws Exception {
    ZooKeeper client = zooKeeper.connect();
    try (JsonClient etcd = new JsonClient("http://127.0.0.1:" + etcdPort)) {
      for (String path : List.of("/lock", "/lock/c", "/lock/a", "/lock/b")) {
        client.create(path, null, OPEN_ACL_UNSAFE, PERSISTENT);
        Await.until("etcd has the key", () -> etcd.put(path, ""));
      }
      etcd.leaveDeletedKeys("/lock/", 5_000);
    } finally {
      client.close();
    }
    open("zookeeper?path=/lock");
    browser.press("By creation");
    Await.until("the oldest znode is first", () -> browser.textOf(".labelled").equals("c a b"));
    browser.check("zookeeper-by-creation");
    open("etcd?prefix=/lock/");
    browser.awaitText("No keys on this page");
    browser.press("By creation");
    Await.until("the oldest key is first", () -> browser.textOf("td a").equals("/lock/c /lock/a /lock/b"));
    browser.check("etcd-by-creation");
  }

  @Test
  @Order(1)
  void aListSpansGroups() {
    List<String> keys = IntStream.range(100, 220).mapToObj(number -> (number < 160 ? "l-" : "m-") + number).toList();
    keys.forEach(key -> cluster.complete("n1", "PUT", "/v1/kv/" + key, ""));
    open("keys?prefix=");
    browser.awaitText("m-160");
    String firstPage = browser.textOf(".labelled");
    browser.press("Next page");
    browser.awaitText("m-219");

    assertThat((firstPage + " " + browser.textOf(".labelled")).split(" ", -1)).filteredOn(key -> key.matches(".-\\d+"))
        .containsExactlyElementsOf(keys);
  }

  @Test
  @Order(2)
  void aSaveSurvivesAnElection() throws IOException {
    cluster.complete("n1", "PUT", "/v1/kv/elected", "first");
    open("keys?key=elected");
    browser.press("Edit");
    cluster.complete("n1", "POST", "/v1/groups/g1/leader", "{\"node\":\"n2\"}");
    cluster.suspend("n2");
    try {
      browser.type("my ", Keys.TAB, Keys.ENTER);
      // If the election is slow, the save fails and the user tries again.
      Await.until("the value is saved", () -> {
        if (!browser.textOf("dialog .failure").isEmpty()) {
          browser.type(Keys.ENTER);
        }
        return browser.textOf("dialog").isEmpty();
      });
      browser.awaitText("Version 2 Size 8 B Time left permanent my first");
    } finally {
      cluster.resume("n2");
    }
  }

  @Test
  @Order(3)
  void anUploadSurvivesAnElection() throws IOException {
    String content = "0123456789".repeat(600_000);
    try (S3Client client = new FilesCluster(cluster).client("n1")) {
      client.createBucket(request -> request.bucket("inbox"));
    }
    cluster.complete("n1", "POST", "/v1/groups/files_1/leader", "{\"node\":\"n2\"}");
    open("files?bucket=inbox");
    browser.press("Upload");
    browser.driver.executeScript(INTERRUPT_UPLOAD);
    browser.driver.findElement(By.name("files")).sendKeys(Files.writeString(folder.resolve("large.txt"), content).toString());
    browser.press("Upload");
    Await.until("the first part has arrived", () -> (Boolean) browser.driver.executeScript("return 'resume' in window"));
    cluster.kill("n2");
    try {
      browser.driver.executeScript("resume()");
      Await.until("the upload ends", () -> !browser.text().contains("Working"));

      assertThat(browser.textOf("dialog .failure")).isEmpty();
      assertThat(cluster.get("n1", "/v1/files/buckets/inbox/content?key=large.txt").body().equals(content)).isTrue();
    } finally {
      cluster.restart("n2");
      cluster.awaitReady(List.of("n2"));
    }
  }

  @Test
  @Order(4)
  void aTransferSaysThatBalancingMayUndoIt() throws IOException {
    cluster.complete("n1", "POST", "/v1/groups/g1/leader", "{\"node\":\"n1\"}");
    cluster.expect(200, "PUT", "/v1/balance", "{'enabled':true}");
    try {
      open("overview");
      browser.press("g1");
      List.of("Balancing may undo", "already leads", "flotilla balance off").forEach(this::awaitInDialog);
      browser.check("transfer");
    } finally {
      cluster.expect(200, "PUT", "/v1/balance", "{'enabled':false}");
    }
  }

  @Test
  @Order(5)
  void eventsStayWhenTheirNodeDies() {
    open("overview");
    browser.awaitText("n3 has started");
    cluster.kill("n3");
    browser.awaitText("n3 does not respond");

    assertThat(browser.textOf(".history")).contains("n3 has started");
  }

  @Test
  @Order(6)
  void theTotalsOfShardsAreMarkedWhileAGroupIsUnreachable() throws IOException {
    cluster.kill(cluster.aliveIds().stream().filter("n3"::equals).toList());
    open("shards");
    browser.awaitText("m g2 pinned unreachable");

    assertThat(browser.textOf(".figures")).contains("Keys at least", "Size at least");
    assertThat(browser.text()).contains("No response from g2", "1 shard, size unknown");
    browser.check("shards-incomplete");
  }

  /** Returns the user's token. */
  private String newUser(String name, String permissions) throws IOException {
    cluster.expect(200, "PUT", "/v1/access/" + name, permissions);
    return cluster.expect(201, "POST", "/v1/access/%s/tokens".formatted(name), "").path("token").asString();
  }

  /** Replaces the cookie, as a login in another tab does. */
  private void logInBehindThePage(String token) {
    browser.driver.executeScript("return import('/console/login.js').then(login => login.logInWith(arguments[0])).then(() => 0)", token);
  }

  private void setCell(String table, String column, String value) throws IOException {
    cluster.expect(200, "POST", "/v1/tables/%s/rows/r".formatted(table),
        "{'ops':[{'op':'set','column':'%s','value':'%s'}]}".formatted(column, Base64.getEncoder().encodeToString(value.getBytes(UTF_8))));
  }

  private void click(String label) {
    Await.until("'%s' takes a click".formatted(label), () -> {
      browser.driver.findElement(By.cssSelector("[aria-label='%s']".formatted(label))).click();
      return true;
    });
  }

  /** The other client's write comes after the page has compared, and before its request. */
  private void pressDuring(String button, Runnable otherWrite) {
    browser.driver.executeScript(HOLD_CHANGE);
    browser.press(button);
    Await.until("the page sends its change", () -> (Boolean) browser.driver.executeScript("return 'resume' in window"));
    otherWrite.run();
    browser.driver.executeScript("resume()");
  }

  private void confirm(String button) {
    browser.press(button);
    browser.awaitClosed();
  }

  private void awaitInDialog(String text) {
    Await.until("the dialog shows '%s'".formatted(text), () -> browser.textOf("dialog").contains(text));
  }

  private void open(String screen) {
    browser.driver.get(cluster.url("n1") + "/#" + screen);
  }
}
