package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.LocalCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The screen for quotas in a real browser. */
@Timeout(600)
@Tag("slow")
@Tag("store")
class QuotaConsoleTest {
  @AutoClose
  private final Browser browser = new Browser();

  @Test
  void anAdministratorSetsWatchesAndRemovesAQuota(@TempDir Path folder) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(folder.resolve(".flotilla"), 1)) {
      browser.logIn(cluster);
      browser.driver.get(cluster.url("n1") + "/#quotas");
      browser.awaitText("No quotas yet");

      browser.press("New quota");
      browser.type("s3://logs", Keys.TAB, "1.5", Keys.ENTER);
      browser.awaitText("the cluster has no file store");
      WebElement prefix = browser.driver.findElement(By.name("prefix"));
      prefix.clear();
      prefix.sendKeys("<b>/", Keys.ENTER);
      browser.awaitClosed();
      browser.awaitText("0 B of 1.5 GiB");

      cluster.expect(200, "PUT", "/v1/quotas/orders%2F", "{\"bytes\":100,\"keys\":10}");
      cluster.expect(200, "PUT", "/v1/quotas/sessions%2F", "{\"keys\":1}");
      cluster.complete("n1", "PUT", "/v1/kv/orders/1", "x".repeat(85));
      cluster.complete("n1", "PUT", "/v1/kv/sessions/1", "x");
      List.of("<b>/", "93 B of 100 B", "nearly full", "1 of 1").forEach(browser::awaitText);
      browser.check("quotas");

      browser.press("Remove");
      browser.press("Remove the quota");
      browser.awaitClosed();
      assertThat(cluster.expect(200, "GET", "/v1/quotas", "").findValuesAsString("prefix")).containsExactly("<b>/", "orders/");
    }
  }
}
