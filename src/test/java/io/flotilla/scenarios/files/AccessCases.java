package io.flotilla.scenarios.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.flotilla.scenarios.cluster.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Object;
import tools.jackson.databind.JsonNode;

/** A key that may read {@code in/} and write {@code out/} in one bucket, and all keys of the key-value store. */
abstract class AccessCases extends BucketFixture {
  private static final RequestBody BODY = RequestBody.fromString("new");

  private AwsCredentials key;
  private S3Client limited;

  AccessCases(FilesCluster cluster) {
    super(cluster);
  }

  @BeforeEach
  void createKey() throws IOException {
    cluster.nodes().complete("n1", "PUT", "/v1/access/" + bucket, "{'read':['s3://%s/in/'],'write':['','s3://%1$s/out/']}".formatted(bucket));
    JsonNode created = cluster.nodes().expect(201, "POST", "/v1/access/" + bucket + "/s3-keys", "{}");
    key = AwsBasicCredentials.create(created.path("id").asString(), created.path("secret").asString());
    limited = cluster.clientBuilder("n3").credentialsProvider(() -> key).build();
    List.of("in/a", "secret").forEach(name -> put(name, "old"));
  }

  @AfterEach
  void closeClient() {
    limited.close();
  }

  @Test
  void aKeyWorksWithinItsPrefixesUntilItsNameIsRemoved() {
    s3.createBucket(request -> request.bucket(bucket + "-hidden"));
    copy("in/a", "out/a");
    limited.putObject(request -> request.bucket(bucket).key("out/../secret"), BODY);

    assertThat(text("secret")).isEqualTo("old");
    assertThat(limited.listBuckets().buckets()).map(listed -> listed.name()).containsExactly(bucket);
    assertThat(limited.listObjectsV2(request -> request.bucket(bucket).prefix("out/").startAfter("a")).contents()).map(S3Object::key)
        .containsExactly("out/../secret", "out/a");

    cluster.nodes().complete("n1", "DELETE", "/v1/access/" + bucket, "");
    Await.until("the key is refused", () -> catchThrowable(limited::listBuckets) != null);
    assertRefused("403 InvalidAccessKeyId", limited::listBuckets);
  }

  @Test
  void allElseIsRefusedAndLogged() {
    String foreign = s3.createMultipartUpload(request -> request.bucket(bucket).key("secret")).uploadId();
    String own = limited.createMultipartUpload(request -> request.bucket(bucket).key("out/a")).uploadId();

    Stream.<Runnable>of(() -> limited.getObjectAsBytes(request -> request.bucket(bucket).key("secret")),
        () -> limited.headObject(request -> request.bucket(bucket).key("missing")),
        () -> limited.putObject(request -> request.bucket(bucket).key("in/a"), BODY),
        () -> limited.deleteObject(request -> request.bucket(bucket).key("in/a")),
        () -> copy("secret", "out/a"),
        () -> copy("in/a", "in/b"),
        () -> append(limited, "in/a", "new", UUID.randomUUID(), 0),
        () -> rename(limited, "in/", "out/in/"),
        () -> rename(limited, "out/a", "in/a"),
        () -> snapshot(limited, "", "out/all/"),
        () -> snapshot(limited, "secret/", "out/secret/"),
        () -> snapshot(limited, "in/", "in/copy/"),
        () -> limited.listObjectsV2(request -> request.bucket(bucket).prefix("in")),
        () -> limited.listObjectVersions(request -> request.bucket(bucket)),
        () -> limited.listMultipartUploads(request -> request.bucket(bucket)),
        () -> limited.createMultipartUpload(request -> request.bucket(bucket).key("in/a")),
        () -> limited.abortMultipartUpload(request -> request.bucket(bucket).key("secret").uploadId(foreign)),
        () -> limited.uploadPartCopy(request -> request.sourceBucket(bucket).sourceKey("secret")
            .destinationBucket(bucket).destinationKey("out/a").uploadId(own).partNumber(1)),
        () -> limited.headBucket(request -> request.bucket("another")),
        () -> limited.createBucket(request -> request.bucket("another")),
        () -> limited.deleteBucket(request -> request.bucket(bucket))).forEach(call -> assertRefused("403", call));

    assertRefused("404 NoSuchUpload", () -> limited.abortMultipartUpload(request -> request.bucket(bucket).key("out/a").uploadId(foreign)));
    assertThat(keys()).map(this::text).containsExactly("old", "old");
    Path log = cluster.nodes().folder().resolve("logs/n3.log");
    Await.until("the refusal is logged", () -> Files.readString(log).contains("s3://" + bucket + "/secret"));
    assertThat(log).content(UTF_8).doesNotContain(key.secretAccessKey());
  }

  @Test
  void aNameHasItsOwnSessionsAndFolders() {
    UUID session = UUID.randomUUID();
    snapshot(limited, "in/", "out/first/");
    rename(limited, "out/first/", "out/second/");

    assertThat(append(s3, "out/second/a", "new", session, 1)).isEqualTo(3);
    assertThat(append(limited, "out/second/a", "new", session, 1)).isEqualTo(6);
  }

  @Test
  void eachKeyOfADeletionIsCheckedByItself() {
    put("out/a", "old");

    var result = limited.deleteObjects(request -> request.bucket(bucket).delete(delete -> delete.quiet(true)
        .objects(Stream.of("in/a", "out/a").map(name -> ObjectIdentifier.builder().key(name).build()).toList())));

    assertThat(result.errors()).map(error -> error.key() + " " + error.code()).containsExactly("in/a AccessDenied");
    assertThat(result.deleted()).isEmpty();
    assertThat(keys()).containsExactly("in/a", "secret");
  }

  @Test
  void aDeletionOfOnlyDeniedKeysGetsItsErrors() {
    var result = limited.deleteObjects(request -> request.bucket(bucket)
        .delete(delete -> delete.objects(ObjectIdentifier.builder().key("secret").build())));

    assertThat(result.errors()).map(error -> error.code()).containsExactly("AccessDenied");
  }

  private void copy(String from, String to) {
    limited.copyObject(request -> request.sourceBucket(bucket).sourceKey(from).destinationBucket(bucket).destinationKey(to));
  }
}
