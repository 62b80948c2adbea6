package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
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
public final class Browser implements AutoCloseable {
  /** Without these paths, Selenium would download a browser. */
  static final String MISSING = "needs chromium and chromedriver";

  private static final File CHROMIUM = new File(System.getProperty("browser", "/usr/bin/chromium"));
  private static final File DRIVER = new File(System.getProperty("browser.driver", "/usr/bin/chromedriver"));
  private static final int DESKTOP_WIDTH = 1200;
  private static final int PHONE_WIDTH = 375;
  private static final int HEIGHT = 860;
  /** Finds texts of which an element shows only a part. It ignores texts that are entirely hidden, or only for screen readers. */
  private static final String CLIPPED_TEXTS = """
      const clipped = [];
      const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      while (texts.nextNode()) {
        const range = new Range();
        range.selectNode(texts.currentNode);
        const text = range.getBoundingClientRect();
        for (let parent = texts.currentNode.parentElement; parent && !parent.matches('.spoken'); parent = parent.parentElement) {
          const box = parent.getBoundingClientRect();
          const isShown = text.width > 0 && text.top < box.bottom - 1;
          const sticksOut = text.left < box.left - 1 || text.right > box.right + 1;
          if (isShown && sticksOut && getComputedStyle(parent).overflowX !== 'visible') clipped.push(texts.currentNode.data);
          if (!isShown) break;
        }
      }
      return clipped;""";

  public final ChromeDriver driver;

  /** Whether the tests in a browser run. If they are required, they fail without one. */
  static boolean isWanted() {
    return (CHROMIUM.canExecute() && DRIVER.canExecute()) || System.getenv("FLOTILLA_REQUIRE_BROWSER") != null;
  }

  public Browser() {
    assumeTrue(isWanted(), MISSING);
    ChromeOptions options = new ChromeOptions().setBinary(CHROMIUM).addArguments("--headless", "--hide-scrollbars", "--disable-gpu", "--disable-dev-shm-usage");
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox"); // Chromium's sandbox does not start as root.
    }
    driver = new ChromeDriver(new ChromeDriverService.Builder().usingDriverExecutable(DRIVER).build(), options);
    emulate(DESKTOP_WIDTH, "light");
  }

  /** Logs in at the cluster's first node, with the link that {@code flotilla console} prints. */
  void logIn(LocalCluster cluster) throws IOException, InterruptedException {
    Cli.Result link = Cli.run(cluster.folder().getParent(), "console", "--no-browser", "--data", cluster.folder().toString(),
        "--endpoint", cluster.url("n1").toString());
    assertThat(link.status()).as(link.err()).isZero();
    driver.get(link.out().strip());
    awaitText("Log out");
    assertThat(driver.getCurrentUrl()).doesNotContain("token");
  }

  /** The visible text of the page, on one line. */
  String text() {
    return textOf("body");
  }

  /** The visible texts of all elements that match a CSS selector, on one line. */
  String textOf(String selector) {
    return ((String) driver.executeScript("return [...document.querySelectorAll(arguments[0])].map(each => each.innerText).join(' ')", selector))
        .replaceAll("\\s+", " ");
  }

  public void awaitText(String wanted) {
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

  /** Replaces the text in the filter of a list. */
  void filter(String text) {
    awaitText("Filter");
    driver.findElement(By.name("filter")).sendKeys(Keys.chord(Keys.CONTROL, "a"), Keys.BACK_SPACE, text);
  }

  /** Types into whatever has the focus. */
  void type(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  /** Checks that the screen fits a dark phone and a light desktop. With {@code -Dscreenshots=FOLDER}, also saves the pictures. */
  void check(String name) throws IOException {
    look(PHONE_WIDTH, "dark", name + "-phone");
    look(DESKTOP_WIDTH, "light", name);
    assertThat(errors()).isEmpty();
  }

  private void look(int width, String scheme, String name) throws IOException {
    emulate(width, scheme);
    if (System.getProperty("screenshots") != null) {
      resize(width, (Long) driver.executeScript("return document.documentElement.scrollHeight"));
      Files.write(Path.of(System.getProperty("screenshots"), name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
      resize(width, HEIGHT);
    }
    assertThat((Long) driver.executeScript("return document.documentElement.scrollWidth")).as("the width of " + name).isLessThanOrEqualTo(width);
    assertThat((List<?>) driver.executeScript(CLIPPED_TEXTS)).as("the clipped texts of " + name).isEmpty();
  }

  private void emulate(int width, String scheme) {
    driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    resize(width, HEIGHT);
  }

  /** Waits for two frames, because the charts follow a new size only in the next one. */
  private void resize(int width, long height) {
    driver.executeCdpCommand("Emulation.setDeviceMetricsOverride", Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    driver.executeAsyncScript("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))");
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
