package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** The part of {@link ConsoleTest} about users, tokens and S3 keys. */
record AccessScreenTour(Browser browser, LocalCluster cluster) {
  void run() throws IOException {
    browser.press("Access");
    createsAUser();
    createsAndRevokesSecrets();
    changesOnlyWhatItHasShown();
    filtersALongList();
  }

  private void filtersALongList() throws IOException {
    assertThat(browser.driver.findElements(By.name("filter"))).isEmpty();
    for (int number = 10; number < 21; number++) {
      cluster.expect(200, "PUT", "/v1/access/app" + number, "{'read':['<i>(%d/']}".formatted(number));
    }
    browser.filter("<I>(20");
    Await.until("one user matches", () -> browser.textOf("tbody td:first-child").equals("app20"));
    browser.check("access-filtered");
    browser.type("x");
    browser.awaitText("Nothing matches the filter");
    browser.check("access-no-match");
  }

  private void createsAUser() {
    browser.press("New user");
    browser.type("web", Keys.TAB, "config/", Keys.TAB, Keys.TAB, "sessions/", Keys.ENTER, "s3://photos/", Keys.TAB,
        Keys.TAB, Keys.TAB, Keys.SPACE, Keys.ENTER);
    browser.awaitClosed();
    browser.awaitText("web jobs read config/ write sessions/ write s3://photos/");
  }

  private void createsAndRevokesSecrets() throws IOException {
    browser.press("New token");
    browser.type("90d", Keys.ENTER);
    browser.awaitText("It is not shown again");
    String token = browser.textOf("dialog pre");
    assertThat(sessionOf(token)).contains("\"name\":\"web\"");
    browser.press("Close");
    browser.awaitClosed();
    browser.press("New S3 key");
    browser.type(Keys.TAB, Keys.ENTER);
    browser.awaitText("aws_secret_access_key = ");
    browser.press("Close");
    browser.awaitClosed();
    Await.until("both are listed", () -> browser.textOf("tbody tr:last-child .credential .badge").length() == 8);
    assertThat(browser.driver.getPageSource()).doesNotContain(token);
    browser.check("access");

    browser.driver.findElement(By.cssSelector("[aria-label='Revoke %s']".formatted(token.split("_", -1)[1]))).click();
    browser.press("Revoke");
    browser.awaitClosed();
    Await.until("the token is refused", () -> sessionOf(token).contains("\"status\":401"));
    Await.until("only the key is listed", () -> browser.textOf("tbody tr:last-child .credential .badge").equals("S3"));
  }

  private void changesOnlyWhatItHasShown() throws IOException {
    browser.press("Edit");
    cluster.expect(200, "PUT", "/v1/access/web", "{'read':['<b>new</b>','']}");
    browser.press("Save");
    Await.until("the change is refused", () -> !browser.textOf("dialog .failure").isEmpty());
    browser.check("access-edit");
    browser.press("Close");
    List.of("read <b>new</b>", "read all keys").forEach(browser::awaitText);
    browser.press("Remove");
    browser.press("Remove the user");
    browser.awaitClosed();
    assertThat(cluster.expect(200, "GET", "/v1/access", "").findValuesAsString("name")).doesNotContain("web");
  }

  private String sessionOf(String token) throws IOException {
    HttpURLConnection session = (HttpURLConnection) cluster.url("n1").resolve("/v1/session").toURL().openConnection();
    session.setRequestProperty("Authorization", "Bearer " + token);
    try (InputStream answer = session.getResponseCode() == 200 ? session.getInputStream() : session.getErrorStream()) {
      return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
