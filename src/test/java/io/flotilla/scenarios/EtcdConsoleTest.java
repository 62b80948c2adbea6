package io.flotilla.scenarios;

import io.flotilla.scenarios.etcd.EtcdCluster;
import io.flotilla.scenarios.etcd.JsonClient;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** The screen for etcd's keys in a real browser. {@link ConsoleTest} has it turned off. */
@Timeout(600)
@Tag("slow")
@Tag("etcd")
class EtcdConsoleTest {
  @AutoClose
  private final Browser browser = new Browser();

  @Test
  void anAdministratorFindsWhatAClientHasStored(@TempDir Path folder) throws Exception {
    try (EtcdCluster cluster = EtcdCluster.start(folder.resolve(".flotilla"), 1); JsonClient client =
        new JsonClient(cluster.url("n1"))) {
      browser.logIn(cluster.nodes());
      browser.driver.get(cluster.nodes().url("n1") + "/#etcd");
      List.of("Endpoints " + cluster.urls(), "No keys").forEach(browser::awaitText);
      IntStream.rangeClosed(100, 200).forEach(number -> client.put("/registry/pods/" + number, "pod"));
      client.put("/config/<img src=x>\377", "{\"limit\":100}");

      browser.press("/config/<img src=x>\ufffd");
      browser.awaitText("\"limit\": 100");
      client.put("/config/<img src=x>\377", "<b>changed</b>");
      List.of("<b>changed</b>", "Version 2").forEach(browser::awaitText);
      browser.check("etcd");
      browser.driver.findElement(By.name("prefix")).sendKeys("/registry/", Keys.ENTER);
      browser.awaitText("/registry/pods/199");
      browser.press("Next page");
      browser.awaitText("/registry/pods/200");
      browser.check("etcd-pages");
    }
  }
}
