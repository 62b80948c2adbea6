package io.flotilla.scenarios.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.flotilla.scenarios.Browser;
import io.flotilla.scenarios.cluster.Await;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** Pages of two other origins in Chromium. Only one has a rule. */
@SuppressWarnings("unchecked") // The SDK's builders take lambdas as variable arguments.
abstract class BrowserCases extends BucketFixture {
  private static final String FETCH = """
      const [url, options, fields, done] = arguments;
      if (fields) {
        options.body = new FormData();
        Object.entries(fields).forEach(([name, value]) => options.body.append(name, value));
        options.body.append('file', new File(['ä'.repeat(100000)], 'Grüße 1.txt'));
      }
      fetch(url, options).then(async r => done(`${r.status} ${r.headers.get('ETag')} ${await r.text()}`), () => done('blocked'));""";
  private static final String SUBMIT = """
      const [url, fields] = arguments;
      const form = Object.assign(document.body.appendChild(document.createElement('form')),
          {action: url, method: 'post', enctype: 'multipart/form-data'});
      const input = properties => Object.assign(form.appendChild(document.createElement('input')), properties);
      Object.entries(fields).forEach(([name, value]) => input({name, value}));
      const chosen = new DataTransfer();
      chosen.items.add(new File(['submitted'], 'plain.txt'));
      input({type: 'file', name: 'file'}).files = chosen.files;
      input({type: 'submit', name: 'send'}).click();""";
  private static final String PLAYER = """
      const player = document.querySelector('video');
      return player.readyState > 0 ? 'loaded' : player.networkState === player.NETWORK_NO_SOURCE ? 'failed' : null;""";

  BrowserCases(FilesCluster cluster) {
    super(cluster);
  }

  @Test
  void onlyAnOriginWithARuleUploadsAndFetches() throws Exception {
    HttpServer pages = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
      exchange.getResponseHeaders().set("Content-Type", "text/html; charset=utf-8");
      exchange.sendResponseHeaders(200, -1);
      exchange.close();
    });
    pages.start();
    String allowed = "http://app.localhost:" + pages.getAddress().getPort();
    s3.putBucketCors(request -> request.bucket(bucket).corsConfiguration(all -> all.corsRules(rule -> rule.allowedOrigins(allowed)
        .allowedMethods("GET", "PUT", "POST").allowedHeaders("*").exposeHeaders("ETag"))));
    URI endpoint = URI.create("http://%s:%d".formatted(S3Test.DOMAIN, cluster.endpoint("n2").getPort()));
    try (Browser browser = new Browser();
        S3Presigner signer = S3Presigner.builder().endpointOverride(endpoint).region(Region.US_EAST_1)
            .credentialsProvider(cluster::key).build()) {
      String put = signer.presignPutObject(url -> url.signatureDuration(Duration.ofHours(1))
          .putObjectRequest(request -> request.bucket(bucket).key("a b"))).url().toString();
      String get = signer.presignGetObject(url -> url.signatureDuration(Duration.ofHours(1))
          .getObjectRequest(request -> request.bucket(bucket).key("a b"))).url().toString();
      String form = cluster.endpoint("n3") + "/" + bucket;

      browser.driver.get(allowed.replace("app.", "other."));
      assertThat(fetch(browser, put, Map.of("method", "PUT", "body", "text"), null)).isEqualTo("blocked");
      assertThat(fetch(browser, form, Map.of("method", "POST"), fields(""))).isEqualTo("blocked");
      browser.driver.executeScript(SUBMIT, form, fields(""));
      browser.awaitText("AccessForbidden");
      assertThat(keys()).isEmpty();

      browser.driver.get(allowed);
      assertThat(fetch(browser, get, Map.of(), null)).startsWith("404").contains("NoSuchKey");
      assertThat(fetch(browser, put, Map.of("method", "PUT", "body", "text"), null))
          .isEqualTo("200 \"%s\" ".formatted(md5("text".getBytes(UTF_8))));
      assertThat(fetch(browser, get, Map.of(), null)).endsWith(" text");
      assertThat(fetch(browser, form, Map.of("method", "POST"), fields(""))).startsWith("204 \"");
      browser.driver.executeScript(SUBMIT, form, fields(allowed + "/done"));
      Await.until("the form leads to the next page",
          () -> browser.driver.getCurrentUrl().contains("/done?bucket=" + bucket + "&key=up%2Fplain.txt"));
      assertThat(List.of(text("up/Grüße 1.txt"), text("up/plain.txt"))).containsExactly("ä".repeat(100_000), "submitted");

      browser.driver.get(allowed.replace("app.", "other."));
      assertThat(fetch(browser, get, Map.of(), null)).isEqualTo("blocked");
    } finally {
      pages.stop(0);
    }
  }

  @Test
  void aLinkToASoundPlaysButAPageRunsNoScript() {
    String page = "<html xmlns='http://www.w3.org/1999/xhtml'><body>text<script>document.title = 'ran'</script></body></html>";
    s3.putObject(request -> request.bucket(bucket).key("sound"), RequestBody.fromBytes(silence()));
    put("page", page);
    try (Browser browser = new Browser()) {
      browser.driver.get(linkTo("sound", "audio/wav"));
      assertThat(Await.value("the player has the sound, or gives up",
          () -> Optional.ofNullable(browser.driver.executeScript(PLAYER)))).isEqualTo("loaded");

      for (String type : List.of("text/html", "image/svg+xml", "video/mp4;a=b, text/html")) {
        browser.driver.get(linkTo("page", type));
        assertThat(browser.driver.executeScript("return [document.title, origin]")).as(type).isEqualTo(List.of("", "null"));
      }
    }
  }

  private String linkTo(String key, String type) {
    try (S3Presigner signer = S3Presigner.builder().endpointOverride(cluster.endpoint("n2")).region(Region.US_EAST_1)
        .credentialsProvider(cluster::key).build()) {
      return signer.presignGetObject(url -> url.signatureDuration(Duration.ofHours(1))
          .getObjectRequest(request -> request.bucket(bucket).key(key).responseContentType(type))).url().toString();
    }
  }

  /** A WAV file of one second, with one channel of 8-bit samples. */
  private static byte[] silence() {
    int samples = 8000;
    return ByteBuffer.allocate(44 + samples).order(ByteOrder.LITTLE_ENDIAN)
        .put("RIFF".getBytes(UTF_8)).putInt(36 + samples).put("WAVEfmt ".getBytes(UTF_8)).putInt(16)
        .putShort((short) 1).putShort((short) 1).putInt(samples).putInt(samples).putShort((short) 1).putShort((short) 8)
        .put("data".getBytes(UTF_8)).putInt(samples).array();
  }

  private static String fetch(Browser browser, String url, Map<String, String> options, Map<String, String> fields) {
    return (String) browser.driver.executeAsyncScript(FETCH, url, options, fields);
  }

  /** The SDK for Java cannot sign a form. */
  private Map<String, String> fields(String redirect) throws GeneralSecurityException {
    String scope = "20270101/us-east-1/s3/aws4_request";
    Map<String, String> fields =
        new HashMap<>(Map.of("x-amz-algorithm", "AWS4-HMAC-SHA256", "x-amz-date", "20270101T000000Z",
        "x-amz-credential", cluster.key().accessKeyId() + "/" + scope, "success_action_redirect", redirect, "bucket",
        bucket));
    String exact = fields.entrySet().stream().map(field -> "{'%s':'%s'}".formatted(field.getKey(), field.getValue()))
        .collect(Collectors.joining(","));
    String policy = Base64.getEncoder().encodeToString("{'expiration':'%s','conditions':[%s,['starts-with','$key','up/']]}"
        .formatted(Instant.now().plus(Duration.ofHours(1)), exact).replace('\'', '"').getBytes(UTF_8));
    byte[] key = ("AWS4" + cluster.key().secretAccessKey()).getBytes(UTF_8);
    for (String text : Stream.concat(Stream.of(scope.split("/", -1)), Stream.of(policy)).toList()) {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      key = mac.doFinal(text.getBytes(UTF_8));
    }
    fields.putAll(Map.of("key", "up/${filename}", "policy", policy, "x-amz-signature", HexFormat.of().formatHex(key)));
    return fields;
  }
}
