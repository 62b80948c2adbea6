package io.flotilla.scenarios.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.scenarios.cluster.Await;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;

/** A request that no client would send. The SDK signs it, and a plain socket sends it. */
final class RawRequest {
  private static final Pattern OUTCOME = Pattern.compile("(?s)HTTP/1.1 (\\d+) .*?<Code>(\\w+)</Code>.*");

  private final URI endpoint;
  private final String target;
  private final SdkHttpRequest.Builder request;
  private AwsCredentials key;
  private Clock clock = Clock.systemUTC();
  private String body = "new";
  private UnaryOperator<String> damage = UnaryOperator.identity();
  private boolean staysOpen;

  RawRequest(FilesCluster cluster, String method, String target) {
    this(cluster, "n3", method, target);
  }

  RawRequest(FilesCluster cluster, String node, String method, String target) {
    this.target = target;
    endpoint = cluster.endpoint(node);
    key = cluster.key();
    request = SdkHttpRequest.builder().method(SdkHttpMethod.fromValue(method)).uri(URI.create(endpoint + target));
  }

  RawRequest header(String name, Object value) {
    request.putHeader(name, value.toString());
    return this;
  }

  RawRequest host(String name) {
    request.host(name);
    return this;
  }

  RawRequest body(String text) {
    body = text;
    return this;
  }

  RawRequest key(String id, String secret) {
    key = AwsBasicCredentials.create(id, secret);
    return this;
  }

  RawRequest clockOffBy(Duration offset) {
    clock = Clock.offset(clock, offset);
    return this;
  }

  RawRequest replacingAfterSigning(String regex, String replacement) {
    damage = text -> text.replaceFirst(regex, replacement);
    return this;
  }

  RawRequest stayingOpen() {
    staysOpen = true;
    return this;
  }

  /** Returns the status and the error's code, or else the whole response. */
  String send() throws IOException {
    return outcomeOf(response());
  }

  static String outcomeOf(String response) {
    return OUTCOME.matcher(response).replaceFirst("$1 $2");
  }

  /** Returns the head and the body. */
  String response() throws IOException {
    try (Socket socket = new Socket(endpoint.getHost(), endpoint.getPort())) {
      socket.setSoTimeout((int) Await.LIMIT.toMillis());
      socket.getOutputStream().write(damage.apply(signedText()).getBytes(UTF_8));
      if (!staysOpen) {
        socket.shutdownOutput();
      }
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private String signedText() {
    header("Content-Length", request.firstMatchingHeader("Content-Length").orElse(Integer.toString(body.length())));
    StringBuilder text = new StringBuilder(request.method() + " " + target + " HTTP/1.1\r\n");
    AwsV4HttpSigner.create().sign(signing -> signing.identity(key).request(request.build())
            .payload(ContentStreamProvider.fromUtf8String(body))
            .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3").putProperty(AwsV4HttpSigner.REGION_NAME, "anywhere")
            .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false).putProperty(AwsV4HttpSigner.SIGNING_CLOCK, clock))
        .request().forEachHeader((name, values) -> text.append(name).append(": ").append(values.getFirst()).append("\r\n"));
    return text + "\r\n" + body;
  }
}
