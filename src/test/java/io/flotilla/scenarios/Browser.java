package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.scenarios.cluster.Await;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;

/** A headless Chromium, used by keyboard. Without Chromium the tests are skipped, unless {@code FLOTILLA_REQUIRE_BROWSER} is set. */
final class Browser implements AutoCloseable {
  /** Without these paths, Selenium would download a browser. */
  private static final File CHROMIUM = new File(System.getProperty("browser", "/usr/bin/chromium"));
  private static final File DRIVER = new File(System.getProperty("browser.driver", "/usr/bin/chromedriver"));
  private static final int DESKTOP_WIDTH = 1200;
  private static final int PHONE_WIDTH = 375;
  private static final int HEIGHT = 860;

  final ChromeDriver driver;

  Browser() {
    assumeTrue((CHROMIUM.canExecute() && DRIVER.canExecute()) || System.getenv("FLOTILLA_REQUIRE_BROWSER") != null, "needs Chromium and its driver");
    ChromeOptions options = new ChromeOptions().setBinary(CHROMIUM).addArguments("--headless", "--hide-scrollbars", "--disable-gpu", "--disable-dev-shm-usage");
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox"); // Chromium's sandbox does not start as root.
    }
    driver = new ChromeDriver(new ChromeDriverService.Builder().usingDriverExecutable(DRIVER).build(), options);
    emulate(DESKTOP_WIDTH, "light");
  }

  String text() {
    return driver.findElement(By.tagName("body")).getText();
  }

  void awaitText(String wanted) {
    try {
      Await.until("the page shows '%s'".formatted(wanted), () -> text().contains(wanted));
    } catch (AssertionError missing) {
      throw new AssertionError("%s, but:%n%s%n%s".formatted(missing.getMessage(), text(), errors()), missing);
    }
  }

  /** Presses Enter on the last button or link with this text. A dialog is at the end of the page. */
  void press(String label) {
    awaitText(label);
    // The page may replace the element between the search and the key.
    Await.until("'%s' takes a key".formatted(label), () -> {
      driver.findElements(By.xpath("//button[.='%1$s'] | //a[.='%1$s']".formatted(label))).getLast().sendKeys(Keys.ENTER);
      return true;
    });
  }

  /** Waits until no dialog is open. */
  void awaitClosed() {
    Await.until("the dialog closes", () -> driver.findElements(By.tagName("dialog")).isEmpty());
  }

  /** Types into whatever has the focus. */
  void type(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  /** Checks the screen on a dark phone and on a light desktop. With {@code -Dscreenshots=FOLDER}, also saves the pictures. */
  void check(String name) throws IOException {
    look(PHONE_WIDTH, "dark", name + "-phone");
    look(DESKTOP_WIDTH, "light", name);
    assertThat(errors()).isEmpty();
  }

  private void look(int width, String scheme, String name) throws IOException {
    emulate(width, scheme);
    if (System.getProperty("screenshots") != null) {
      Files.write(Path.of(System.getProperty("screenshots"), name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
    }
    assertThat((Long) driver.executeScript("return document.documentElement.scrollWidth")).as("the width of " + name).isLessThanOrEqualTo(width);
  }

  private void emulate(int width, String scheme) {
    driver.executeCdpCommand("Emulation.setDeviceMetricsOverride", Map.of("width", width, "height", HEIGHT, "deviceScaleFactor", 1, "mobile", false));
    driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
  }

  /** Includes violations of the security policy. Leaves out failed requests to the API, which the tests cause on purpose. */
  private List<String> errors() {
    return driver.manage().logs().get("browser").getAll().stream().map(LogEntry::getMessage)
        .filter(message -> !message.matches("\\S+/v1/\\S+ - Failed to load.*")).toList();
  }

  @Override
  public void close() {
    driver.quit();
  }
}
