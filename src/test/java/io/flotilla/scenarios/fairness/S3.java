package io.flotilla.scenarios.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** S3, with presigned URLs for the bucket {@code fair}. */
record S3(Http http) implements Protocol {
  private static final Duration VALID = Duration.ofHours(1);

  String target(Login user, boolean writes, Object key) {
    try (S3Presigner presigner = S3Presigner.builder().endpointOverride(URI.create("http://127.0.0.1:" + http.port()))
        .region(Region.US_EAST_1).serviceConfiguration(S3Configuration.builder().pathStyleAccessEnabled(true).build())
        .credentialsProvider(StaticCredentialsProvider.create(user.s3Key())).build()) {
      return (writes
          ? presigner.presignPutObject(signing -> signing.signatureDuration(VALID)
              .putObjectRequest(put -> put.bucket("fair").key(key.toString())))
          : presigner.presignGetObject(signing -> signing.signatureDuration(VALID)
              .getObjectRequest(get -> get.bucket("fair").key(key.toString())))).url().getFile();
    }
  }

  /** The kernel would take all of a megabyte for a client that does not read, so the large object is larger here. */
  @Override
  public void write(Login user, int bytes) throws Exception {
    http.call("PUT", target(user, true, bytes), "", "x".repeat(bytes == LARGE_BYTES ? 8 * bytes : bytes));
  }

  @Override
  public void readAndRenew(Login user) throws Exception {
    assertThat(http.call("GET", target(user, false, SMALL_BYTES), "", "")).hasSize(SMALL_BYTES);
  }

  /** A form has its signature in the body. */
  @Override
  public void stallAsStranger(Crowd crowd) throws IOException {
    crowd.send(http.port(), http.head("POST", "/fair", "", LARGE_BYTES, "Content-Type: multipart/form-data; boundary=b\r\n"), 1);
  }

  @Override
  public void stallWrite(Crowd crowd, Login user, int sentBytes) throws IOException {
    crowd.send(http.port(), http.head("PUT", target(user, true, "stalled"), "", LARGE_BYTES), sentBytes);
  }

  @Override
  public void stallRead(Crowd crowd, Login user) throws IOException {
    crowd.send(http.port(), http.head("GET", target(user, false, LARGE_BYTES), "", 0), 0);
  }
}
