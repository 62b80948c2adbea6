package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.http.ApiContract;
import io.flotilla.scenarios.files.FilesCluster;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** The part of {@link ServicesConsoleTest} about files. */
record FilesScreenTour(Browser browser, FilesCluster cluster) {
  private static final String STRANGE_NAME = "<img src=x>#?&+%\u202e" + "k".repeat(100);

  void run() throws IOException {
    fill();
    browser.press("Overview");
    browser.awaitText("files_1");
    browser.press("Shards");
    browser.awaitText("s1");
    browser.press("Files");
    findsAnObject();
    showsAStrangeKey();
    theRoutesAnswerAsDescribed();
  }

  private void fill() {
    try (S3Client client = cluster.client("n1")) {
      client.createBucket(request -> request.bucket("photos"));
      for (String key : List.of("2027/harbour.jpg", "2027/lighthouse.jpg", "2027/raw/1.jpg", "..//" + STRANGE_NAME)) {
        Map<String, String> metadata = Map.of("place", key.startsWith("2027") ? "Bergen" : "<b>bold</b>");
        client.putObject(request -> request.bucket("photos").key(key).contentType("image/jpeg").metadata(metadata),
            RequestBody.fromBytes(new byte[10_000 * key.length()]));
      }
    }
  }

  private void findsAnObject() throws IOException {
    List.of("photos", "2027/", "harbour.jpg").forEach(browser::press);
    List.of("Objects 4", "n2 active", "Bytes 160,000", "image/jpeg", "x-amz-meta-place Bergen").forEach(browser::awaitText);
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
}
