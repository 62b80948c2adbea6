package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;
import tools.jackson.databind.JsonNode;

/** Gives each test an empty bucket, and clients of two nodes. {@link S3Test} runs the subclasses. */
abstract class BucketFixture {
  static final int MIN_PART_BYTES = 5 << 20;

  private static final AtomicInteger BUCKETS = new AtomicInteger();

  final FilesCluster cluster;
  final String bucket = "bucket-" + BUCKETS.incrementAndGet();
  final S3Client s3;
  /** Reads go to another node than writes. */
  final S3Client other;

  BucketFixture(FilesCluster cluster) {
    this.cluster = cluster;
    s3 = cluster.client("n1");
    other = cluster.client("n2");
  }

  @BeforeEach
  void createBucket() {
    s3.createBucket(request -> request.bucket(bucket));
  }

  @AfterEach
  void closeClients() {
    s3.close();
    other.close();
  }

  /** Returns the ETag. */
  String put(String key, String text) {
    return s3.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromString(text)).eTag();
  }

  /** Returns the record's offset. */
  long append(S3Client client, String key, String text, UUID session, long sequence) {
    var response = client.putObject(request -> request.bucket(bucket).key(key).overrideConfiguration(more -> more
        .putRawQueryParameter("append", "").putHeader("Flotilla-Session", session.toString())
        .putHeader("Flotilla-Sequence", Long.toString(sequence))), RequestBody.fromString(text));
    return Long.parseLong(response.sdkHttpResponse().firstMatchingHeader("Flotilla-Offset").orElseThrow());
  }

  void rename(S3Client client, String source, String key) {
    client.renameObject(request -> request.bucket(bucket).renameSource(source).key(key));
  }

  /** The target is also the token, so a second call for it is a retry. */
  void snapshot(S3Client client, String prefix, String target) {
    client.copyObject(request -> request.sourceBucket(bucket).sourceKey(prefix).destinationBucket(bucket).destinationKey(target)
        .overrideConfiguration(more -> more.putRawQueryParameter("snapshot", "").putHeader("x-amz-client-token", bucket + "/" + target)));
  }

  void setVersioning(boolean isEnabled) {
    s3.putBucketVersioning(request ->
        request.bucket(bucket).versioningConfiguration(state -> state.status(isEnabled ? "Enabled" : "Suspended")));
  }

  /** A client with a new key. The caller closes it. */
  S3Client clientOf(String permissions) {
    cluster.nodes().complete("n1", "PUT", "/v1/access/" + bucket, permissions);
    try {
      JsonNode created = cluster.nodes().expect(201, "POST", "/v1/access/" + bucket + "/s3-keys", "{}");
      AwsCredentials key = AwsBasicCredentials.create(created.path("id").asString(), created.path("secret").asString());
      return cluster.clientBuilder("n3").credentialsProvider(() -> key).build();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  RawRequest request(String method, String afterBucket) {
    return new RawRequest(cluster, method, "/" + bucket + afterBucket);
  }

  String beginUpload(String key) {
    return s3.createMultipartUpload(request -> request.bucket(bucket).key(key)).uploadId();
  }

  ResponseBytes<GetObjectResponse> get(String key) {
    return other.getObjectAsBytes(request -> request.bucket(bucket).key(key));
  }

  String text(String key) {
    return get(key).asUtf8String();
  }

  List<String> keys() {
    return other.listObjectsV2Paginator(request -> request.bucket(bucket).encodingType(EncodingType.URL))
        .contents().stream().map(S3Object::key).toList();
  }

  static byte[] randomBytes(int length) {
    byte[] bytes = new byte[length];
    new SplittableRandom(length).nextBytes(bytes);
    return bytes;
  }

  static String md5(byte[] bytes) {
    return HexFormat.of().formatHex(Md5Utils.computeMD5Hash(bytes));
  }

  /** {@code expected} is the status, and the code if the response has a body. */
  static void assertRefused(String expected, Runnable call) {
    assertThatThrownBy(call::run).isInstanceOfSatisfying(S3Exception.class,
        refusal -> assertThat(refusal.statusCode() + " " + refusal.awsErrorDetails().errorCode()).as("%s", refusal).startsWith(expected));
  }
}
