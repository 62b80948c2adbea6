package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.ChecksumMode;
import software.amazon.awssdk.services.s3.model.CopyObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;

/** Buckets and single objects, through the AWS SDK. */
abstract class ObjectCases extends BucketFixture {
  ObjectCases(FilesCluster cluster) {
    super(cluster);
  }

  @Test
  void onlyAnEmptyBucketCanBeDeleted() {
    put("a", "1");
    assertThat(other.listBuckets().buckets()).map(listed -> listed.name()).contains(bucket).isSorted();
    assertRefused("409 BucketAlreadyOwnedByYou", () -> s3.createBucket(request -> request.bucket(bucket)));
    assertRefused("409 BucketNotEmpty", () -> s3.deleteBucket(request -> request.bucket(bucket)));

    s3.deleteObject(request -> request.bucket(bucket).key("a"));
    s3.deleteObject(request -> request.bucket(bucket).key("a"));
    assertRefused("404 NoSuchKey", () -> get("a"));
    s3.deleteBucket(request -> request.bucket(bucket));

    assertRefused("404", () -> other.headBucket(request -> request.bucket(bucket)));
    assertRefused("404 NoSuchBucket", () -> get("a"));
    assertRefused("404 NoSuchBucket", () -> put("a", "1"));
  }

  @Test
  void oddKeysStayDistinct() {
    List<String> keys = List.of("a", "a/", "a//b", "a/b", "a/./b", "../../up", "/first", " a ", "a+b", "a b", "a%20b", "a?b=c#d", "a\\b",
        "<&>\"'", "line\r\nbreak\t", "ä🚢", "*~!$(),;:@[]", "k".repeat(1024));
    keys.forEach(key -> put(key, key));

    assertThat(keys()).containsExactlyInAnyOrderElementsOf(keys);
    for (String key : keys) {
      s3.copyObject(copy(key, "copy").build());
      assertThat(List.of(text(key), text("copy"))).containsOnly(key);
    }
    List<ObjectIdentifier> all = keys.stream().map(key -> ObjectIdentifier.builder().key(key).build()).toList();
    assertThat(s3.deleteObjects(request -> request.bucket(bucket).delete(delete -> delete.objects(all))).deleted())
        .map(deleted -> deleted.key()).isEqualTo(keys);
    assertThat(keys()).containsExactly("copy");
  }

  @Test
  void headersThatOtherClientsSendByDefaultAreAccepted() throws IOException {
    assertThat(request("PUT", "/a").header("x-amz-storage-class", "STANDARD_IA").header("x-amz-security-token", "other")
        .header("x-amz-checksum-algorithm", "CRC32C").response()).startsWith("HTTP/1.1 200");
    assertThat(request("POST", "/b?uploads").body("").header("x-amz-metadata-directive", "COPY")
        .header("x-amz-sdk-checksum-algorithm", "CRC32").response()).startsWith("HTTP/1.1 200");
  }

  @Test
  void aPlusInTheSourceOfACopyIsASpace() throws IOException {
    put("Q1 a/b", "space");
    put("Q1+a/b", "plus");

    request("PUT", "/1").body("").header("x-amz-copy-source", bucket + "/Q1+a/b").send();
    request("PUT", "/2").body("").header("x-amz-copy-source", bucket + "/Q1%2Ba/b?versionId=null").send();
    request("PUT", "/3/?snapshot").body("").header("x-amz-copy-source", bucket + "/Q1+a/").send();

    assertThat(List.of(text("1"), text("2"), text("3/b"))).containsExactly("space", "plus", "space");
  }

  @Test
  void aCopyHasTheChecksumThatItAsksForOrIsRefused() {
    s3.putObject(request -> request.bucket(bucket).key("a").checksumAlgorithm("SHA256"), RequestBody.fromString("1"));

    assertRefused("501 NotImplemented", () -> s3.copyObject(copy("a", "b").checksumAlgorithm("CRC32").build()));
    assertThat(keys()).containsExactly("a");
    assertThat(s3.copyObject(copy("a", "b").checksumAlgorithm("SHA256").storageClass("STANDARD").expectedBucketOwner("flotilla").build())
        .copyObjectResult().checksumSHA256()).isNotEmpty();
  }

  @Test
  void oneRequestDeletesAThousandOfTheLongestKeys() {
    List<ObjectIdentifier> all =
        IntStream.range(1000, 2000).mapToObj(number -> ObjectIdentifier.builder().key("k".repeat(1020) + number).build()).toList();
    put(all.getLast().key(), "1");

    assertThat(s3.deleteObjects(request -> request.bucket(bucket).delete(delete -> delete.objects(all))).deleted()).hasSize(1000);
    assertThat(keys()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, CRC32", "1, CRC32_C", "65537, SHA1", "3000000, SHA256"})
  void anObjectKeepsItsBytesAndItsChecksum(int size, ChecksumAlgorithm algorithm) {
    byte[] bytes = randomBytes(size);
    s3.putObject(request -> request.bucket(bucket).key("a").checksumAlgorithm(algorithm), RequestBody.fromBytes(bytes));

    var read = other.getObjectAsBytes(request -> request.bucket(bucket).key("a").checksumMode(ChecksumMode.ENABLED));

    assertThat(read.asByteArray()).isEqualTo(bytes);
    assertThat(read.response().eTag()).isEqualTo('"' + md5(bytes) + '"');
    assertThat(read.response().getValueForField("Checksum" + algorithm, String.class)).isPresent();
    assertThat(read.response().contentEncoding()).isNull();
  }

  @Test
  void aRangeHasItsBytesAndNoChecksum() {
    byte[] bytes = randomBytes(2_000_000);
    s3.putObject(request -> request.bucket(bucket).key("a"), RequestBody.fromBytes(bytes));

    var read = other.getObjectAsBytes(request -> request.bucket(bucket).key("a").range("bytes=65535-1100000").checksumMode(ChecksumMode.ENABLED));

    assertThat(read.asByteArray()).isEqualTo(Arrays.copyOfRange(bytes, 65_535, 1_100_001));
    assertThat(read.response().contentRange()).isEqualTo("bytes 65535-1100000/2000000");
    assertThat(read.response().checksumCRC32()).isNull();
    assertRefused("416 InvalidRange", () -> other.getObjectAsBytes(request -> request.bucket(bucket).key("a").range("bytes=2000000-")));
  }

  @Test
  void aCopyKeepsOrReplacesTheHeaders() {
    s3.putObject(request -> request.bucket(bucket).key("a").contentType("Text/Plain;Charset=utf-8").cacheControl("No-Cache")
        .contentEncoding("br").metadata(Map.of("Colour", "Deep  red")), RequestBody.fromString("1"));

    s3.copyObject(copy("a", "b").build());
    assertRefused("400 InvalidRequest", () -> s3.copyObject(copy("a", "a").build()));
    s3.copyObject(copy("a", "a").metadataDirective("REPLACE").metadata(Map.of("mtime", "5")).build());

    GetObjectResponse kept = get("b").response();
    assertThat(List.of(kept.contentType(), kept.cacheControl(), kept.contentEncoding())).containsExactly("Text/Plain;Charset=utf-8", "No-Cache", "br");
    assertThat(kept.metadata()).isEqualTo(Map.of("colour", "Deep  red"));
    assertThat(get("a").response().metadata()).isEqualTo(Map.of("mtime", "5"));
    assertThat(text("a")).isEqualTo("1");
  }

  @Test
  void aFailedConditionChangesNothing() {
    String old = put("a", "1");
    RequestBody two = RequestBody.fromString("2");
    String current = s3.putObject(request -> request.bucket(bucket).key("a").ifMatch(old), two).eTag();
    put("b", "3");

    assertRefused("412 PreconditionFailed", () -> s3.putObject(request -> request.bucket(bucket).key("b").ifMatch(old), two));
    assertRefused("412", () -> s3.putObject(request -> request.bucket(bucket).key("b").ifNoneMatch("*"), two));
    assertRefused("404 NoSuchKey", () -> s3.putObject(request -> request.bucket(bucket).key("c").ifMatch(old), two));
    assertRefused("412", () -> s3.deleteObject(request -> request.bucket(bucket).key("a").ifMatch(old)));
    assertRefused("412", () -> s3.copyObject(copy("a", "b").copySourceIfMatch(old).build()));
    assertRefused("412", () -> s3.copyObject(copy("a", "b").copySourceIfNoneMatch(current).build()));
    assertRefused("412", () -> s3.copyObject(copy("a", "b").overrideConfiguration(more -> more.putHeader("If-None-Match", "*")).build()));

    assertThat(keys()).map(this::text).containsExactly("2", "3");
    s3.deleteObject(request -> request.bucket(bucket).key("a").ifMatch(current));
    s3.deleteObject(request -> request.bucket(bucket).key("b").ifMatch("*"));
    assertThat(keys()).isEmpty();
  }

  @Test
  void aReadHasFourConditions() {
    String etag = put("a", "1");
    Instant modified = get("a").response().lastModified();

    assertRefused("304", () -> other.getObjectAsBytes(request -> request.bucket(bucket).key("a").ifNoneMatch(etag)));
    assertRefused("304", () -> other.headObject(request -> request.bucket(bucket).key("a").ifModifiedSince(modified)));
    assertRefused("412", () -> other.getObjectAsBytes(request -> request.bucket(bucket).key("a").ifMatch("other")));
    assertRefused("412", () -> other.headObject(request -> request.bucket(bucket).key("a").ifUnmodifiedSince(modified.minusSeconds(1))));
    assertThat(other.headObject(request -> request.bucket(bucket).key("a").ifUnmodifiedSince(modified)).contentLength()).isOne();
  }

  @Test
  void missingFeaturesLookUnused() {
    put("a", "1");

    assertThat(s3.getBucketVersioning(request -> request.bucket(bucket)).status()).isNull();
    assertThat(s3.getBucketLocation(request -> request.bucket(bucket)).locationConstraintAsString()).isEmpty();
    assertThat(s3.getObjectTagging(request -> request.bucket(bucket).key("a")).tagSet()).isEmpty();
    assertThat(s3.getObjectAcl(request -> request.bucket(bucket).key("a")).grants()).map(grant -> grant.permissionAsString())
        .containsExactly("FULL_CONTROL");
    assertRefused("404 NoSuchBucketPolicy", () -> s3.getBucketPolicy(request -> request.bucket(bucket)));
    assertRefused("404 NoSuchKey", () -> s3.getObjectAcl(request -> request.bucket(bucket).key("b")));
  }

  private CopyObjectRequest.Builder copy(String from, String to) {
    return CopyObjectRequest.builder().sourceBucket(bucket).sourceKey(from).destinationBucket(bucket).destinationKey(to);
  }
}
