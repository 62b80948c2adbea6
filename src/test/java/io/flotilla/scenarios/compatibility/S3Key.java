package io.flotilla.scenarios.compatibility;

import io.flotilla.scenarios.cluster.Await;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;

/** Signs a recorded request when it is played, because a signature covers the time and the port. */
record S3Key(String id, String secret) {
  static S3Key parse(String text) {
    String[] parts = text.split(":", 2);
    return new S3Key(parts[0], parts[1]);
  }

  HttpRequest sign(String method, URI target, Map<String, String> headers, String body) {
    SdkHttpRequest.Builder unsigned = SdkHttpRequest.builder().method(SdkHttpMethod.fromValue(method)).uri(target);
    headers.forEach(unsigned::putHeader);
    SdkHttpRequest signed = AwsV4HttpSigner.create().sign(signing -> signing
        .identity(AwsBasicCredentials.create(id, secret))
        .request(unsigned.build()).payload(ContentStreamProvider.fromUtf8String(body))
        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3").putProperty(AwsV4HttpSigner.REGION_NAME, "us-east-1")
        .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)).request();

    HttpRequest.Builder request = HttpRequest.newBuilder(target).timeout(Await.LIMIT);
    signed.toBuilder().removeHeader("Host") // The JDK's client sets it.
        .forEachHeader((name, values) -> request.header(name, values.getFirst()));
    return request.method(method, HttpRequest.BodyPublishers.ofString(body)).build();
  }
}
