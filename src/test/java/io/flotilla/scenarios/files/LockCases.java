package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.flotilla.scenarios.cluster.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.LifecycleRule;

/** Object lock and lifecycle rules. A day of the rules lasts half a second. */
@SuppressWarnings("unchecked") // The SDK's builders take lambdas as variable arguments.
abstract class LockCases extends BucketFixture {
  LockCases(FilesCluster cluster) {
    super(cluster);
  }

  @Test
  void noCallOrRuleDestroysALockedVersion() {
    enableLock();
    String kept = putLocked("dir/a", "COMPLIANCE", Duration.ofDays(1));
    String held = s3.putObject(request -> request.bucket(bucket).key("dir/a").objectLockLegalHoldStatus("ON"),
        RequestBody.empty()).versionId();
    put("dir/a", "unlocked");

    try (S3Client admin = clientOf("{'admin':true}")) {
      Stream.<Runnable>of(() -> destroy(admin, "dir/a", kept), () -> destroy(admin, "dir/a", held),
          () -> rename(admin, "dir/", "other/"),
          () -> retain(admin, "dir/a", kept, "COMPLIANCE", Duration.ofHours(1)),
          () -> retain(admin, "dir/a", kept, "GOVERNANCE", Duration.ofDays(2)),
          () -> endHold(s3, held)).forEach(call -> assertRefused("403 AccessDenied", call));
      assertRefused("409 InvalidBucketState", () -> setVersioning(false));
      assertThat(admin.deleteObjects(request -> request.bucket(bucket).delete(all -> all.objects(object -> object.key("dir/a").versionId(kept))))
          .errors()).singleElement()
              .satisfies(error -> assertThat(error.code() + error.versionId()).isEqualTo("AccessDenied" + kept));
      setRules(rule -> rule.filter(filter -> filter.prefix("")).expiration(after -> after.days(1))
          .noncurrentVersionExpiration(old -> old.noncurrentDays(1)));
      Await.until("the unlocked version has ended", () -> versionIds().equals(List.of(held, kept)));
      endHold(admin, held);
      Await.until("the version without its hold has ended", () -> versionIds().equals(List.of(kept)));
    }
  }

  @Test
  void onlyAnAdminBypassesGovernanceAndARetentionEnds() {
    assertRefused("400 InvalidRequest", () -> putLocked("a", "GOVERNANCE", Duration.ofDays(1)));
    enableLock();
    String governed = putLocked("a", "GOVERNANCE", Duration.ofDays(1));
    String brief = putLocked("b", "COMPLIANCE", Duration.ofSeconds(5));

    retain(s3, "a", governed, "GOVERNANCE", Duration.ofDays(2));
    assertRefused("403 AccessDenied", () -> destroy(s3, "a", governed));
    try (S3Client admin = clientOf("{'admin':true}")) {
      assertRefused("403 AccessDenied",
          () -> admin.deleteObject(request -> request.bucket(bucket).key("a").versionId(governed)));
      destroy(admin, "a", governed);
    }
    Await.until("the retention has ended", () -> catchThrowable(() -> destroy(s3, "b", brief)) == null);
    assertThat(versionIds()).isEmpty();
  }

  @Test
  void onlyAnAdminWeakensTheDefaultRetention() {
    enableLock();
    setDefault(s3, "COMPLIANCE", 30);

    try (S3Client admin = clientOf("{'admin':true}")) {
      Stream.<Runnable>of(this::enableLock, () -> setDefault(s3, "COMPLIANCE", 29), () -> setDefault(s3, "GOVERNANCE", 30),
          () -> s3.deleteBucket(request -> request.bucket(bucket))).forEach(call -> assertRefused("403 AccessDenied", call));
      setDefault(admin, "GOVERNANCE", 1);
      assertThat(other.getObjectLockConfiguration(request -> request.bucket(bucket)).objectLockConfiguration().rule()
          .defaultRetention().days()).isEqualTo(1);
      admin.deleteBucket(request -> request.bucket(bucket));
    }
  }

  @Test
  void onlyAnAdminSetsAComplianceLockBeyondTheLimit() {
    enableLock();
    String id = putLocked("a", "COMPLIANCE", Duration.ofDays(399));
    Instant until = Instant.now().plus(Duration.ofDays(401));
    List<Consumer<S3Client>> calls = List.of(
        client -> client.putObject(request -> request.bucket(bucket).key("b").objectLockMode("COMPLIANCE")
            .objectLockRetainUntilDate(until), RequestBody.empty()),
        client -> client.copyObject(request -> request.sourceBucket(bucket).sourceKey("a").destinationBucket(bucket)
            .destinationKey("b").objectLockMode("COMPLIANCE").objectLockRetainUntilDate(until)),
        client -> client.createMultipartUpload(request -> request.bucket(bucket).key("b").objectLockMode("COMPLIANCE")
            .objectLockRetainUntilDate(until)),
        client -> retain(client, "a", id, "COMPLIANCE", Duration.ofDays(401)),
        client -> setDefault(client, "COMPLIANCE", 401));

    calls.forEach(call -> assertRefused("403 AccessDenied", () -> call.accept(s3)));
    assertThat(versionIds()).containsExactly(id);
    try (S3Client admin = clientOf("{'admin':true}")) {
      calls.forEach(call -> call.accept(admin));
    }
    assertThat(versionIds()).hasSize(3);
  }

  @Test
  void eachNewVersionGetsTheDefaultRetention() {
    String locked = bucket + "-locked";
    s3.createBucket(request -> request.bucket(locked).objectLockEnabledForBucket(true));
    s3.putObjectLockConfiguration(request -> request.bucket(locked).objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
        .rule(rule -> rule.defaultRetention(retention -> retention.mode("GOVERNANCE").days(2)))));
    put("a", "text");

    s3.copyObject(request -> request.sourceBucket(bucket).sourceKey("a").destinationBucket(locked).destinationKey("a"));

    var head = other.headObject(request -> request.bucket(locked).key("a"));
    assertThat(Duration.between(head.lastModified(), head.objectLockRetainUntilDate()).toSeconds()).isEqualTo(2 * 86_400);
    assertThat(other.getObjectRetention(request -> request.bucket(locked).key("a")).retention().retainUntilDate())
        .isEqualTo(head.objectLockRetainUntilDate());
    assertRefused("404 NoSuchObjectLockConfiguration",
        () -> other.getObjectLegalHold(request -> request.bucket(locked).key("a")));
    assertRefused("404 ObjectLockConfigurationNotFoundError",
        () -> other.getObjectLockConfiguration(request -> request.bucket(bucket)));
  }

  @Test
  void rulesDeleteOnlyWhatTheyName() {
    Map.of("logs/a", "kind=tmp", "logs/b", "kind=kept", "logs", "kind=tmp", "logs0", "kind=tmp").forEach((key, tags) ->
        s3.putObject(request -> request.bucket(bucket).key(key).tagging(tags), RequestBody.empty()));
    Stream.of("up/a", "logs/a").forEach(this::beginUpload);

    setRules(rule -> rule.id("tmp logs").expiration(after -> after.days(1))
            .filter(filter -> filter.and(all -> all.prefix("logs/").tags(tag -> tag.key("kind").value("tmp")))),
        rule -> rule.filter(filter -> filter.prefix("up/"))
        .abortIncompleteMultipartUpload(abort -> abort.daysAfterInitiation(1)));

    assertThat(s3.putObject(request -> request.bucket(bucket).key("logs/z").tagging("kind=tmp"), RequestBody.empty())
        .expiration())
        .matches("expiry-date=\".* GMT\", rule-id=\"tmp%20logs\"");
    Await.until("the rules are carried out", () -> keys().equals(List.of("logs", "logs/b", "logs0")));
    // A pass comes to the uploads after the objects, perhaps in a later step.
    Await.until("only the upload that no rule names is left", () -> other.listMultipartUploads(request -> request.bucket(bucket))
        .uploads().stream().map(upload -> upload.key()).toList().equals(List.of("logs/a")));
    assertThat(other.getBucketLifecycleConfiguration(request -> request.bucket(bucket)).rules()).hasSize(2);
    s3.deleteBucketLifecycle(request -> request.bucket(bucket));
    assertRefused("404 NoSuchLifecycleConfiguration",
        () -> other.getBucketLifecycleConfiguration(request -> request.bucket(bucket)));
  }

  @SafeVarargs
  private void setRules(Consumer<LifecycleRule.Builder>... rules) {
    List<LifecycleRule> built = new ArrayList<>();
    for (Consumer<LifecycleRule.Builder> rule : rules) {
      built.add(LifecycleRule.builder().status("Enabled").applyMutation(rule).build());
    }
    s3.putBucketLifecycleConfiguration(request -> request.bucket(bucket).lifecycleConfiguration(all -> all.rules(built)));
  }

  private void enableLock() {
    setVersioning(true);
    s3.putObjectLockConfiguration(request ->
        request.bucket(bucket).objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")));
  }

  private void setDefault(S3Client client, String mode, int days) {
    client.putObjectLockConfiguration(request -> request.bucket(bucket).objectLockConfiguration(lock -> lock
        .objectLockEnabled("Enabled").rule(rule -> rule.defaultRetention(retention -> retention.mode(mode).days(days)))));
  }

  private String putLocked(String key, String mode, Duration period) {
    return s3.putObject(request ->
        request.bucket(bucket).key(key).objectLockMode(mode).objectLockRetainUntilDate(Instant.now().plus(period)),
        RequestBody.fromString("locked")).versionId();
  }

  private void retain(S3Client client, String key, String id, String mode, Duration period) {
    client.putObjectRetention(request -> request.bucket(bucket).key(key).versionId(id).bypassGovernanceRetention(true)
        .retention(retention -> retention.mode(mode).retainUntilDate(Instant.now().plus(period))));
  }

  private void endHold(S3Client client, String id) {
    client.putObjectLegalHold(request ->
        request.bucket(bucket).key("dir/a").versionId(id).legalHold(hold -> hold.status("OFF")));
  }

  private void destroy(S3Client client, String key, String id) {
    client.deleteObject(request -> request.bucket(bucket).key(key).versionId(id).bypassGovernanceRetention(true));
  }

  private List<String> versionIds() {
    return other.listObjectVersions(request -> request.bucket(bucket)).versions().stream()
        .map(version -> version.versionId()).toList();
  }
}
