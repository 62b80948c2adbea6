package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.http.ApiContract;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.files.FilesCluster;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.imageio.ImageIO;
import org.openqa.selenium.By;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** The part of {@link ServicesConsoleTest} about files. */
record FilesScreenTour(Browser browser, FilesCluster cluster, Path folder) {
  private static final String STRANGE_NAME = "<img src=x>#?&+%\u202e" + "k".repeat(100);
  /** Further downloads succeed only if the former ones have given their places back. */
  private static final int MAX_DOWNLOADS = 16;
  private static final String PHOTOS = "/v1/files/buckets/photos";
  private static final String PAGE = "<script>alert(1)</script><b>bold</b>";
  private static final String DRAWING = "<svg xmlns='http://www.w3.org/2000/svg' onload='alert(1)'/>";
  private static final String REFUSE_ONE_PART = """
      const real = window.fetch;
      window.fetch = async (url, options) => {
        if (!url.includes('part=')) return real(url, options);
        window.fetch = real;
        return new Response('{}', { status: 503 });
      };""";

  void run() throws IOException {
    browser.press("Files");
    browser.awaitText("No buckets");
    browser.check("files-empty");
    fill();
    browser.press("Overview");
    browser.awaitText("files_1");
    browser.press("Shards");
    browser.awaitText("s1");
    browser.press("Files");
    findsAnObject();
    showsAStrangeKey();
    theRoutesAnswerAsDescribed();
    uploadsAndDownloads();
    previewsStayText();
    replacesAndDeletesOnlyOnRequest();
    refusesBadRequests();
    saysThatSuspendedVersioningKeepsNothing();
  }

  private void fill() throws IOException {
    try (S3Client client = cluster.client("n1")) {
      client.createBucket(request -> request.bucket("photos"));
      for (String key : List.of("2027/harbour.jpg", "2027/lighthouse.jpg", "2027/raw/1.jpg", "..//" + STRANGE_NAME)) {
        Map<String, String> metadata = Map.of("place", key.startsWith("2027") ? "Bergen" : "<b>bold</b>");
        client.putObject(request -> request.bucket("photos").key(key).contentType("image/jpeg").metadata(metadata),
            RequestBody.fromBytes(Arrays.copyOf(picture(), 10_000 * key.length())));
      }
    }
  }

  /** A sail on the sea. */
  private static byte[] picture() throws IOException {
    BufferedImage image = new BufferedImage(480, 220, BufferedImage.TYPE_INT_RGB);
    for (int x = 0; x < image.getWidth(); x++) {
      for (int y = 0; y < image.getHeight(); y++) {
        boolean isSail = y < 150 && x > 220 && 2 * (x - 220) < y - 30;
        image.setRGB(x, y, isSail ? 0xffffff : y < 156 ? 0x9cc7f0 : 0x1359c4);
      }
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ImageIO.write(image, "jpeg", bytes);
    return bytes.toByteArray();
  }

  private void findsAnObject() throws IOException {
    List.of("photos", "2027/", "harbour.jpg").forEach(browser::press);
    List.of("Objects 4", "n2 active", "Bytes 160,000", "image/jpeg", "x-amz-meta-place Bergen").forEach(browser::awaitText);
    Await.until("the picture is shown",
        () -> Long.valueOf(480).equals(browser.driver.executeScript("return document.querySelector('.picture')?.naturalWidth")));
    browser.check("files");
  }

  private void showsAStrangeKey() throws IOException {
    List.of("photos", "../", "/", STRANGE_NAME.replace("\u202e", "\\u{202e}")).forEach(browser::press);
    browser.awaitText("<b>bold</b>");
    browser.check("files-strange");
  }

  private void theRoutesAnswerAsDescribed() throws IOException {
    Map<String, String> answers = Map.of(
        "", "\"objects\":4",
        "/damaged", "\"objects\":[]",
        "/buckets", "\"name\":\"photos\"",
        "/buckets/photos?prefix=2027/&after=2027/harbour.jpg&limit=1", "\"next\":\"2027/lighthouse.jpg\"",
        "/buckets/photos/object?key=2027/harbour.jpg", "\"sizeBytes\":160000",
        "/buckets/photos/object?key=absent", "\"status\":404",
        "/buckets/absent", "\"status\":404");
    for (Map.Entry<String, String> expected : answers.entrySet()) {
      HttpResponse<String> answer = cluster.nodes().get("n2", "/v1/files" + expected.getKey());
      assertThat(ApiContract.checked(answer, "").body()).contains(expected.getValue());
    }
  }

  private void upload(Map<String, String> files, boolean replaces) throws IOException {
    browser.press("Upload");
    List<String> paths = new ArrayList<>();
    for (Map.Entry<String, String> file : new TreeMap<>(files).entrySet()) {
      paths.add(Files.writeString(folder.resolve(file.getKey()), file.getValue()).toString());
    }
    browser.driver.findElement(By.name("files")).sendKeys(String.join("\n", paths));
    if (replaces) {
      browser.driver.findElement(By.name("replaces")).click();
    }
    browser.press("Upload");
  }

  /** The large text has two parts, and its preview ends within a character. */
  private void uploadsAndDownloads() throws IOException {
    String large = "a fare\n" + "€uro\r\n".repeat(800_000);
    List.of("photos", "2027/").forEach(browser::press);
    browser.awaitText("lighthouse.jpg");
    upload(Map.of("large.txt", large, "empty", "", "page.html", PAGE, "drawing.svg", DRAWING), false);
    browser.awaitClosed();
    try (S3Client client = cluster.client("n2")) {
      assertThat(client.headObject(request -> request.bucket("photos").key("2027/page.html")).contentType())
          .isEqualTo("text/html");
    }
    browser.press("large.txt");
    List.of("a fare €uro €uro", "Only the beginning is shown").forEach(browser::awaitText);
    String link = browser.driver.findElement(By.linkText("Download")).getDomAttribute("href");
    for (int downloads = 0; downloads <= MAX_DOWNLOADS; downloads++) {
      HttpResponse<String> download = cluster.nodes().get("n2", link);
      assertThat(download.body().equals(large)).as("the download equals the file").isTrue();
      assertThat(download.headers().firstValueAsLong("Content-Length")).hasValue(Files.size(folder.resolve("large.txt")));
    }
    browser.press("empty");
    browser.awaitText("The object is empty");
  }

  private void previewsStayText() throws IOException {
    browser.press("drawing.svg");
    browser.awaitText(DRAWING);
    browser.press("page.html");
    browser.awaitText(PAGE);
    assertThat(browser.driver.findElements(By.cssSelector("main :is(script, b, img)"))).isEmpty();
    browser.check("files-page");
    HttpResponse<String> page = ApiContract.checked(cluster.nodes().get("n2", PHOTOS + "/content?key=2027/page.html"), "");
    assertThat(page.headers().map()).containsEntry("content-type", List.of("application/octet-stream"))
        .containsEntry("content-disposition", List.of("attachment"));
  }

  private void replacesAndDeletesOnlyOnRequest() throws IOException {
    upload(Map.of("page.html", "second", "empty", "second"), false);
    browser.awaitText("these objects already exist: 2027/empty 2027/page.html");
    browser.press("Close");
    browser.awaitClosed();
    browser.driver.executeScript(REFUSE_ONE_PART);
    upload(Map.of("page.html", "third"), true);
    browser.awaitText("third");
    browser.awaitClosed();

    browser.press("Delete");
    try (S3Client client = cluster.client("n2")) {
      client.putObject(request -> request.bucket("photos").key("2027/page.html"), RequestBody.fromString("fourth"));
    }
    browser.press("Delete the object");
    browser.awaitText("its content has changed");
    browser.press("Close");
    browser.awaitText("fourth");
    List.of("Delete", "Delete the object").forEach(browser::press);
    browser.awaitText("This object does not exist");
  }

  private void refusesBadRequests() throws IOException {
    LocalCluster nodes = cluster.nodes();
    String upload = PHOTOS + "/uploads/%s?key=2027/empty"
        .formatted(nodes.expect(200, "POST", PHOTOS + "/uploads?key=2027/empty", "").path("id").asString());
    String part = nodes.expect(200, "PUT", upload + "&part=1", "bytes").path("etag").asString();
    nodes.expect(412, "POST", upload, "{'parts':['%s']}".formatted(part));
    nodes.expect(400, "POST", upload, "{'parts':['wrong']}");
    nodes.expect(200, "DELETE", upload, "");
    nodes.expect(404, "PUT", upload + "&part=1", "bytes");
    nodes.expect(400, "POST", PHOTOS + "/uploads?key=k&type=a%0D%0ASet-Cookie:b", "");
    nodes.expect(400, "DELETE", PHOTOS + "/object?key=2027/empty", "");
    nodes.expect(412, "GET", PHOTOS + "/content?key=2027/empty&etag=other", "");
  }

  private void saysThatSuspendedVersioningKeepsNothing() throws IOException {
    try (S3Client client = cluster.client("n1")) {
      client.putBucketVersioning(request -> request.bucket("photos").versioningConfiguration(to -> to.status("Suspended")));
    }
    String object = PHOTOS + "/object?key=2027/empty";
    String etag = cluster.nodes().expect(200, "GET", object, "").path("etag").asString();
    assertThat(cluster.nodes().expect(200, "DELETE", object + "&etag=" + etag, "").path("versionsKept")).hasToString("false");
  }
}
