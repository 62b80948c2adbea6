package io.flotilla.scenarios.files;

import static io.flotilla.scenarios.build.Checkout.HOME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.scenarios.cluster.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;

/** {@code deploy/compare-buckets.py}, which checks a move from MinIO. It is skipped like the {@link TourCases tour} of boto3. */
abstract class ComparisonCases extends BucketFixture {
  private static final String PYTHON = "/usr/bin/python3";

  private final String old = bucket + "-old";
  private final String copy = bucket + "-new";
  @TempDir
  private Path home;

  ComparisonCases(FilesCluster cluster) {
    super(cluster);
  }

  @BeforeEach
  void createBothBuckets() throws IOException, InterruptedException {
    boolean isRequired = System.getenv().containsKey("FLOTILLA_REQUIRE_S3_CLIENTS");
    assumeTrue(isRequired || Cli.run(cluster.program("n1", home, "sh", "-c", PYTHON + " -c 'import boto3'")).status() == 0, "needs boto3");
    List.of(old, copy).forEach(name -> s3.createBucket(request -> request.bucket(name).objectLockEnabledForBucket(true)));
  }

  @Test
  void equalObjectsPassEvenIfTheirEtagsDiffer() throws Exception {
    for (String name : List.of(old, copy)) {
      write(name, "größe 1+%.txt", "text", request -> request.tagging("a=b").metadata(Map.of("colour", "red")).cacheControl("no-cache"));
    }
    write(old, "parts", "text", request -> request.contentType("text/plain"));
    writeAsOnePart(copy, "parts", "text");

    assertThat(compare(credentials(), urlOf(copy))).isEqualTo(new Cli.Result(0, "Differences: 0\n", ""));
  }

  @Test
  void eachDifferenceIsReported() throws Exception {
    Instant until = Instant.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS);
    write(old, "lost", "text", _ -> {});
    write(copy, "extra", "text", _ -> {});
    write(old, "content", "TEXT", _ -> {});
    write(old, "expires", "text", request -> request.expires(Instant.parse("2040-01-01T00:00:00Z")));
    write(old, "held", "text", request -> request.objectLockLegalHoldStatus("ON"));
    write(old, "kept", "text", request -> request.objectLockMode("GOVERNANCE").objectLockRetainUntilDate(until));
    List.of("content", "expires", "held", "kept").forEach(key -> write(copy, key, "text", _ -> {}));
    write(old, "tagged", "text", request -> request.tagging("state=paid"));
    write(copy, "tagged", "text", request -> request.tagging("state=new").metadata(Map.of("colour", "red")));

    assertThat(compare(credentials(), urlOf(copy))).isEqualTo(new Cli.Result(1, """
        'lost': only in OLD
        'extra': only in NEW
        'content': the content differs
        'expires': expires is 'Sun, 01 Jan 2040 00:00:00 GMT' in OLD, and none in NEW
        'held': legal hold is 'ON' in OLD, and none in NEW
        'kept': retention is 'GOVERNANCE until %s' in OLD, and none in NEW
        'tagged': tag 'state' is 'paid' in OLD, and 'new' in NEW
        'tagged': x-amz-meta-colour is none in OLD, and 'red' in NEW
        Differences: 8
        """.formatted(until.toString().replace("Z", "+00:00")), ""));
  }

  @Test
  void aComparisonThatFailsNamesTheCause() throws Exception {
    Path withoutSection = Files.writeString(home.resolve("credentials"), "aws_secret_access_key = hidden\n");

    assertFails(compare(credentials(), urlOf("missing")), urlOf("missing") + ": An error occurred (NoSuchBucket)");
    assertFails(compare(credentials(), urlOf(copy + "/folder")), "must be an endpoint and a bucket");
    assertFails(compare(withoutSection, urlOf(copy)), "must be a readable file with [default]");
  }

  private static void assertFails(Cli.Result result, String cause) {
    assertThat(result.status()).isEqualTo(2);
    assertThat(result.out()).isEmpty();
    assertThat(result.err()).contains(cause).doesNotContain("hidden").hasLineCount(1);
  }

  private void write(String name, String key, String text, Consumer<PutObjectRequest.Builder> details) {
    s3.putObject(request -> details.accept(request.bucket(name).key(key)), RequestBody.fromString(text));
  }

  private void writeAsOnePart(String name, String key, String text) {
    String id = s3.createMultipartUpload(request -> request.bucket(name).key(key).contentType("text/plain")).uploadId();
    String etag = s3.uploadPart(request -> request.bucket(name).key(key).uploadId(id).partNumber(1), RequestBody.fromString(text)).eTag();
    s3.completeMultipartUpload(request -> request.bucket(name).key(key).uploadId(id)
        .multipartUpload(upload -> upload.parts(CompletedPart.builder().partNumber(1).eTag(etag).build())));
  }

  private Path credentials() {
    return cluster.nodes().folder().resolve("s3-credentials");
  }

  private String urlOf(String name) {
    return cluster.endpoint("n1") + "/" + name;
  }

  private Cli.Result compare(Path credentials, String url) throws IOException, InterruptedException {
    return Cli.run(cluster.program("n1", home, PYTHON, HOME + "/deploy/compare-buckets.py", credentials.toString(), urlOf(old), url));
  }
}
