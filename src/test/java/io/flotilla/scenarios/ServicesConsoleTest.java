package io.flotilla.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.CONTAINER;
import static org.apache.zookeeper.CreateMode.EPHEMERAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.CreateMode.PERSISTENT_SEQUENTIAL;
import static org.apache.zookeeper.ZooDefs.Ids.CREATOR_ALL_ACL;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.files.FilesCluster;
import io.flotilla.scenarios.zookeeper.ZooKeeperCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** The screens for ZooKeeper and files in a real browser. {@link ConsoleTest} has them turned off, and without permission. */
@Timeout(600)
@Tag("slow")
@Tag("tools")
class ServicesConsoleTest {
  private static final String STRANGE_NAME = "<img src=x>#?&+%\u202e" + "k".repeat(300);

  @AutoClose
  private final Browser browser = new Browser();

  @Test
  void anAdministratorFindsWhatAClientHasStored(@TempDir Path folder) throws Exception {
    String s3Port = "--s3-port=" + LocalCluster.freePorts(2);
    try (ZooKeeperCluster cluster = ZooKeeperCluster.start(folder.resolve(".flotilla"), 2, "--files", s3Port)) {
      ZooKeeper client = cluster.connect();
      try {
        fill(client);
        logsInForAProtectedScreen(cluster.nodes());
        browser.driver.get(cluster.nodes().url("n1") + "/#zookeeper");
        browser.awaitText("Connection string " + cluster.connectionString());
        followsAZnodeThatItsAclHides(client);
        goesFromAnEphemeralZnodeToItsSession(client);
        turnsPages();
        showsAStrangeZnode();
      } finally {
        client.close();
      }
      new FilesScreenTour(browser, new FilesCluster(cluster.nodes()), folder).run();
      new VersionsScreenTour(browser, new FilesCluster(cluster.nodes())).run();
      browser.press("ZooKeeper");
      browser.press("Sessions");
      browser.awaitText("No sessions");
      cluster.nodes().kill("n2");
      List.of("No response from n2. The string may be incomplete", "the group zk_1 has not responded").forEach(browser::awaitText);
      browser.check("zookeeper-without-majority");
    }
  }

  private void logsInForAProtectedScreen(LocalCluster nodes) throws Exception {
    browser.driver.get(nodes.url("n1") + "/#zookeeper");
    browser.awaitText("flotilla console logs you in");
    browser.check("login-for-a-screen");
    browser.press("Jobs");
    browser.awaitText("Log in to see those with code");
    browser.driver.get(nodes.url("n1") + "/#login?token=flotilla_link_used");
    browser.awaitText("This link has been used, or has expired");
    browser.logIn(nodes);
    browser.press("Log out");
    browser.awaitText("Log in");
    browser.logIn(nodes);
  }

  private static void fill(ZooKeeper client) throws Exception {
    client.addAuthInfo("digest", "bob:secret".getBytes(UTF_8));
    List<Op> creates = new ArrayList<>(List.of(
        Op.create("/shop", null, OPEN_ACL_UNSAFE, PERSISTENT),
        Op.create("/shop/config", "{\"limit\":100}".getBytes(UTF_8), CREATOR_ALL_ACL, PERSISTENT),
        Op.create("/shop/leader", "<b>host-1</b>".getBytes(UTF_8), OPEN_ACL_UNSAFE, EPHEMERAL),
        Op.create("/shop/queue", new byte[0], OPEN_ACL_UNSAFE, CONTAINER)));
    creates.addAll(Collections.nCopies(101, Op.create("/shop/queue/item-", null, OPEN_ACL_UNSAFE, PERSISTENT_SEQUENTIAL)));
    client.multi(creates);
    client.create("/" + STRANGE_NAME, new byte[1_040_000], OPEN_ACL_UNSAFE, EPHEMERAL);
  }

  private void followsAZnodeThatItsAclHides(ZooKeeper client) throws Exception {
    browser.press("shop");
    browser.awaitText("The data is null");
    browser.press("config");
    browser.awaitText("\"limit\": 100");
    client.setData("/shop/config", "{\"limit\":250}".getBytes(UTF_8), 0);
    List.of("\"limit\": 250", "dataVersion 1", "digest:bob:x create, delete, read, write, admin").forEach(browser::awaitText);
    browser.check("zookeeper");
  }

  private void goesFromAnEphemeralZnodeToItsSession(ZooKeeper client) throws IOException {
    String id = "0x" + Long.toHexString(client.getSessionId());
    browser.press("leader");
    browser.awaitText("<b>host-1</b>");
    browser.press(id);
    browser.awaitText("Session %s Timeout 40 s Ephemeral znodes 2 Address 127.0.0.1:".formatted(id));
    browser.check("zookeeper-sessions");
    browser.press("/shop/leader");
    browser.awaitText("/shop/leader ephemeral");
    assertThat(browser.driver.getCurrentUrl()).endsWith("#zookeeper?path=%2Fshop%2Fleader");
  }

  private void turnsPages() throws IOException {
    browser.driver.findElement(By.name("path")).sendKeys(Keys.chord(Keys.CONTROL, "a"), "shop/queue/", Keys.ENTER);
    browser.awaitText("/shop/queue container");
    browser.press("Next page");
    Await.until("the last page has one child", () -> browser.textOf(".labelled").equals("item-0000000100"));
    browser.check("zookeeper-pages");
  }

  private void showsAStrangeZnode() throws IOException {
    browser.press("Root");
    browser.press(STRANGE_NAME.substring(0, 200).replace("\u202e", "\\u{202e}") + "…");
    browser.awaitText("dataLength 1,040,000");
    browser.press("Link to this znode");
    browser.driver.navigate().refresh();
    List.of("No children", "00 00 00", "Only the beginning is shown").forEach(browser::awaitText);
    browser.check("zookeeper-strange");
  }
}
