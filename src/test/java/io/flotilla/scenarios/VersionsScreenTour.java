package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.files.FilesCluster;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.openqa.selenium.By;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Tag;
import tools.jackson.databind.JsonNode;

/** The part of {@link ServicesConsoleTest} about versions, tags, object lock and bucket badges. */
record VersionsScreenTour(Browser browser, FilesCluster cluster) {
  private static final String KEY = "<img src=x>#?&+%\u202e.txt";
  private static final String SHOWN_KEY = KEY.replace("\u202e", "\\u{202e}");
  private static final String VAULT = "/v1/files/buckets/vault";
  private static final String OF_KEY = "?key=" + URLEncoder.encode(KEY, StandardCharsets.UTF_8).replace("+", "%20");
  private static final List<Tag> TAGS = List.of(
      Tag.builder().key("<b>tag</b>").value("<img src=x>\u202e").build(),
      Tag.builder().key("__proto__").value("w".repeat(256)).build());
  private static final String POLICY = """
      {"Version":"2012-10-17","Statement":[
        {"Effect":"Allow","Principal":"*","Action":"s3:GetObject","Resource":"arn:aws:s3:::site/*"}]}""";
  /** Until the next navigation, each refresh reads this version as the current object, as if a write came just after that read. */
  private static final String READ_BEFORE_WRITE = """
      const [real, version] = [window.fetch, arguments[0]];
      window.fetch = (url, options) => real(/object[?]key=[^&]*$/.test(url) ? `${url}&version=${version}` : url, options);
      addEventListener('hashchange', () => window.fetch = real, { once: true });""";

  void run() throws IOException {
    try (S3Client client = cluster.client("n1")) {
      String first = fill(client);
      marksAndFiltersBuckets();
      showsAnOldVersion(first);
      restoresOnlyOverWhatItHasShown(client);
      restoresADeletedObject();
      pagesVersions(client);
      rejectsBadRestores(first);
    }
  }

  /** Returns the id of the first version. */
  private static String fill(S3Client client) {
    for (int number = 0; number < 9; number++) {
      String bucket = "logs-" + number;
      client.createBucket(request -> request.bucket(bucket));
    }
    client.createBucket(request -> request.bucket("site"));
    client.putBucketPolicy(request -> request.bucket("site").policy(POLICY));
    client.createBucket(request -> request.bucket("vault").objectLockEnabledForBucket(true));
    client.putObjectLockConfiguration(request -> request.bucket("vault").objectLockConfiguration(lock ->
        lock.objectLockEnabled("Enabled").rule(rule -> rule.defaultRetention(period -> period.mode("GOVERNANCE").days(2)))));
    String first = put(client, KEY, "first draft");
    client.putObjectTagging(request -> request.bucket("vault").key(KEY).tagging(tags -> tags.tagSet(TAGS)));
    client.putObjectLegalHold(request -> request.bucket("vault").key(KEY).legalHold(hold -> hold.status("ON")));
    put(client, KEY, "second draft");
    put(client, KEY + ".bak", "another object");
    return first;
  }

  private static String put(S3Client client, String key, String text) {
    return client.putObject(request -> request.bucket("vault").key(key), RequestBody.fromString(text)).versionId();
  }

  private void marksAndFiltersBuckets() throws IOException {
    browser.press("Buckets");
    List.of("photos versioning suspended", "site public", "vault object lock versioned").forEach(browser::awaitText);
    browser.check("buckets");
    browser.filter("VAU");
    Await.until("one bucket matches", () -> browser.textOf(".labelled").equals("vault"));
    browser.press("vault");
    browser.awaitText("Default retention: 2 days in governance mode");
    browser.press("Deleted objects");
    browser.awaitText("No deleted objects");
    browser.check("no-deleted-objects");
    browser.press("Current objects");
  }

  private void showsAnOldVersion(String first) throws IOException {
    browser.press(SHOWN_KEY);
    List.of("second draft", "Retention governance until", "Legal hold off").forEach(browser::awaitText);
    assertThat(browser.driver.findElements(By.cssSelector(".chosen > :last-child tbody tr"))).hasSize(2);
    browser.press(first);
    List.of("old version", "first draft", "Legal hold on", "__proto__ " + "w".repeat(256)).forEach(browser::awaitText);
    assertThat(browser.textOf(".chosen button")).doesNotContain("Delete");
    String download = browser.driver.findElement(By.linkText("Download")).getDomAttribute("href");
    assertThat(cluster.nodes().get("n2", download).body()).isEqualTo("first draft");

    browser.awaitText("<b>tag</b> <img src=x>\\u{202e}");
    assertThat(browser.driver.findElements(By.cssSelector("main :is(b, img)"))).isEmpty();
    browser.check("versions");
  }

  private void restoresOnlyOverWhatItHasShown(S3Client client) throws IOException {
    browser.press("Restore");
    browser.driver.executeScript(READ_BEFORE_WRITE, client.headObject(request -> request.bucket("vault").key(KEY)).versionId());
    String third = put(client, KEY, "third draft");
    browser.press("Restore the version");
    Await.until("the restore is rejected", () -> browser.textOf("dialog .failure").contains(SHOWN_KEY));
    browser.check("restore-rejected");
    browser.press("Close");
    browser.awaitText(third + " current");
    restoreTheFirstVersion();
    browser.awaitText("Legal hold off");
    assertThat(client.getObjectTagging(request -> request.bucket("vault").key(KEY)).tagSet()).isEqualTo(TAGS);
    assertThat(client.listObjectVersions(request -> request.bucket("vault").prefix(KEY)).versions()).hasSize(5);
  }

  private void restoreTheFirstVersion() {
    List.of("Restore", "Restore the version").forEach(browser::press);
    browser.awaitClosed();
    browser.awaitText("first draft Delete Download");
  }

  private void restoresADeletedObject() throws IOException {
    browser.press("Delete");
    browser.awaitText("This adds a delete marker");
    browser.press("Delete the object");
    browser.awaitText("This object does not exist");
    browser.press("Deleted objects");
    Await.until("only the deleted object is listed", () -> browser.textOf(".labelled").equals(SHOWN_KEY));
    browser.press(SHOWN_KEY);
    browser.awaitText("delete marker current");
    browser.check("deleted-object");
    restoreTheFirstVersion();
    browser.awaitText("No deleted objects");
  }

  /** The key already has five versions and a delete marker. */
  private void pagesVersions(S3Client client) {
    for (int number = 0; number < 15; number++) {
      put(client, KEY, "draft " + number);
    }
    browser.press("Older versions");
    browser.awaitText("Newest versions");
    assertThat(browser.driver.findElements(By.cssSelector(".chosen > :last-child tbody tr"))).hasSize(1);
  }

  private void rejectsBadRestores(String first) throws IOException {
    LocalCluster nodes = cluster.nodes();
    String versions = VAULT + "/versions" + OF_KEY;
    JsonNode all = nodes.expect(200, "GET", versions + "&limit=21", "");
    assertThat(all.path("next").isNull()).as("the last page has no successor").isTrue();
    String marker = all.path("versions").valueStream().filter(version -> version.path("deleteMarker").asBoolean())
        .findFirst().orElseThrow().path("version").asString();
    nodes.expect(400, "POST", versions, "");
    nodes.expect(404, "POST", versions + "&version=" + marker, "");
    nodes.expect(404, "POST", versions + "&version=7fffffffffffffff", "");
    nodes.expect(412, "POST", versions + "&version=" + first, "");
    nodes.expect(409, "POST", "/v1/files/buckets/photos/versions?key=2027/harbour.jpg&version=null", "");
    nodes.expect(404, "GET", "/v1/files/buckets/absent/settings", "");

    String etag = nodes.expect(200, "GET", VAULT + "/object" + OF_KEY, "").path("etag").asString();
    assertThat(nodes.expect(200, "POST", versions + "&version=%s&etag=%s".formatted(first, etag), "").path("version").asString())
        .isNotEqualTo(first);
    assertThat(nodes.expect(200, "GET", VAULT + "/settings", "").at("/defaultRetention/days").asInt()).isEqualTo(2);
    assertThat(nodes.expect(200, "GET", VAULT + "/deleted", "").path("objects")).isEmpty();
  }
}
