package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CopyObjectRequest;

/** A policy makes {@code pub/} public. */
abstract class PublicCases extends BucketFixture {
  private static final String POLICY = """
      {"Statement": [{"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::%1$s/pub/*"},
      {"Effect": "Allow", "Principal": "*", "Action": "s3:ListBucket", "Resource": "arn:aws:s3:::%1$s",
      "Condition": {"StringLike": {"s3:prefix": "pub/list/*"}}}]}""";

  PublicCases(FilesCluster cluster) {
    super(cluster);
  }

  @BeforeEach
  void publish() {
    Stream.of("pub/a", "pub/list/b", "public", "secret/c").forEach(key -> put(key, "text of " + key));
    s3.putBucketPolicy(request -> request.bucket(bucket).policy(POLICY.formatted(bucket)));
  }

  @Test
  void aStrangerGetsWhatThePolicyNamesAndNothingElse() throws IOException {
    assertThat(asStranger("GET", "/pub/a")).endsWith("text of pub/a").contains("Content-Security-Policy: sandbox");
    assertThat(asStranger("GET", "?list-type=2&prefix=pub/list/&start-after=a")).contains("<KeyCount>1</KeyCount>");
    assertThat(asStranger("GET", "/pub/a?v=4")).endsWith("text of pub/a");
    assertThat(asStranger("GET", "/pub/a?x-amz-tagging-directive=ACCESS")).endsWith("text of pub/a").doesNotContain("x-amz-tagging:");
    assertThat(asStranger("GET", "/pub/list/missing")).isEqualTo("404 NoSuchKey");
    assertThat(asStranger("GET", "/pub/a?response-content-type=text/html")).isEqualTo("400 InvalidRequest");
    for (String target : List.of("/public", "/secret/c", "/pub/../secret/c", "/pub/missing", "", "?prefix=pub/",
        "?versions&prefix=pub/list/",
        "?uploads&prefix=pub/list/", "?policy", "?location", "/pub/a?tagging", "/pub/a?acl", "/pub/a?attributes",
        "/pub/a?versionId=null", "/pub/a?torrent", "/secret/c?v=4", "-missing/pub/a")) {
      assertThat(asStranger("GET", target)).as(target).isEqualTo("403 AccessDenied");
    }
    assertThat(List.of(asStranger("PUT", "/pub/a"), asStranger("DELETE", "/pub/a"), asStranger("DELETE", "?policy")))
        .containsOnly("403 AccessDenied");
    assertThat(other.getBucketPolicy(request -> request.bucket(bucket)).policy()).isEqualTo(POLICY.formatted(bucket));

    s3.deleteBucketPolicy(request -> request.bucket(bucket));
    assertThat(asStranger("GET", "/pub/a")).isEqualTo("403 AccessDenied");
  }

  @Test
  void onlyTheNameDecides() throws IOException {
    snapshot(s3, "pub/", "saved/");
    snapshot(s3, "secret/", "pub/snapshot/");
    s3.copyObject(request ->
        request.sourceBucket(bucket).sourceKey("pub/a").destinationBucket(bucket).destinationKey("copy"));
    rename(s3, "pub/list/", "moved/");
    rename(s3, "public", "pub/renamed");

    assertThat(List.of(asStranger("GET", "/saved/a"), asStranger("GET", "/copy"), asStranger("GET", "/moved/b")))
        .containsOnly("403 AccessDenied");
    assertThat(asStranger("GET", "/pub/snapshot/c")).endsWith("text of secret/c");
    assertThat(asStranger("GET", "/pub/renamed")).endsWith("text of public");
    s3.putObject(request -> request.bucket(bucket).key("pub/acl").acl("public-read"), RequestBody.empty());
    assertRefused("501", () ->
        s3.putObject(request -> request.bucket(bucket).key("acl").acl("public-read"), RequestBody.empty()));
  }

  @Test
  void anOldVersionIsNeverPublic() throws IOException {
    setVersioning(true);
    String old = s3.putObject(request -> request.bucket(bucket).key("pub/a"), RequestBody.fromString("old")).versionId();
    s3.putObject(request -> request.bucket(bucket).key("pub/a").tagging("k=v"), RequestBody.fromString("new"));

    assertThat(asStranger("GET", "/pub/a")).endsWith("new").doesNotContain("tagging");
    assertThat(asStranger("GET", "/pub/a?versionId=" + old)).isEqualTo("403 AccessDenied");
    try (S3Client limited = clientOf("{'write':['s3://%s/own/']}".formatted(bucket))) {
      var copy = CopyObjectRequest.builder().sourceBucket(bucket).sourceKey("pub/a").destinationBucket(bucket)
          .destinationKey("own/a").build();
      limited.copyObject(copy);
      assertThat(get("own/a").response().tagCount()).isNull();
      Stream.<Runnable>of(() -> limited.copyObject(copy.toBuilder().sourceVersionId(old).build()),
          () -> limited.deleteObject(request -> request.bucket(bucket).key("pub/a").versionId(old)),
          () -> limited.listObjectVersions(request -> request.bucket(bucket).prefix("pub/list/")),
          () -> limited.deleteObjectTagging(request -> request.bucket(bucket).key("pub/a")),
          () -> limited.putBucketPolicy(request -> request.bucket(bucket).policy(POLICY.formatted(bucket))),
          () -> limited.deleteBucketLifecycle(request -> request.bucket(bucket)),
          () -> limited.putBucketVersioning(request ->
              request.bucket(bucket).versioningConfiguration(state -> state.status("Suspended"))))
          .forEach(call -> assertRefused("403 AccessDenied", call));
    }
    s3.deleteObject(request -> request.bucket(bucket).key("pub/a"));
    assertThat(asStranger("GET", "/pub/a")).isEqualTo("403 AccessDenied");
  }

  @Test
  void theBucketMayBeInTheHostName() throws IOException {
    RawRequest put = new RawRequest(cluster, "PUT", "/pub/hosted").host(bucket + "." + S3Test.DOMAIN);

    assertThat(put.send()).startsWith("HTTP/1.1 200");
    assertThat(text("pub/hosted")).isEqualTo("new");
    assertThat(new RawRequest(cluster, "GET", "/?prefix=pub/h").host(bucket + "." + S3Test.DOMAIN).send())
        .contains("<Key>pub/hosted</Key>");
    assertThat(request("GET", "/pub/hosted").host(S3Test.DOMAIN).send()).endsWith("new");
  }

  private String asStranger(String method, String afterBucket) throws IOException {
    return request(method, afterBucket).body("").replacingAfterSigning("Authorization: .*\r\n", "").send();
  }
}
