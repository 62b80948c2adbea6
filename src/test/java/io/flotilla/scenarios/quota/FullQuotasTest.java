package io.flotilla.scenarios.quota;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.client.Entry;
import io.flotilla.client.Family;
import io.flotilla.client.Flotilla;
import io.flotilla.client.Lease;
import io.flotilla.client.Lock;
import io.flotilla.client.Mutation;
import io.flotilla.client.NotAppliedException;
import io.flotilla.client.Operation;
import io.flotilla.client.RowOperation;
import io.flotilla.client.Table;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.etcd.EtcdCluster;
import io.flotilla.scenarios.etcd.EtcdPrograms;
import io.flotilla.scenarios.files.FilesCluster;
import io.flotilla.spring.FlotillaLockProvider;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.S3Exception;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** In each service, a client fills a quota while another one writes on. A deletion makes room again. */
@Tag("slow")
@Tag("store")
class FullQuotasTest {
  private static final Duration LONGEST_TIMEOUT = Duration.ofSeconds(30);
  private static final String KILOBYTE = "x".repeat(1000);

  @TempDir
  private static Path folder;
  @AutoClose
  private static FilesCluster files;
  @AutoClose
  private static Flotilla store;
  private static LocalCluster nodes;
  private static EtcdCluster etcd;

  @BeforeAll
  static void start() {
    int etcdPort = LocalCluster.freePorts(5);
    files = FilesCluster.start(folder.resolve(".flotilla"), 3, "--etcd-port=" + etcdPort, EtcdCluster.PATIENT, LocalCluster.PATIENT,
        "flotilla.files.request-timeout=50 s");
    nodes = files.nodes();
    etcd = new EtcdCluster(nodes, etcdPort);
    store = Flotilla.at(nodes.urls().stream().map(URI::toString).toList()).timeout(LONGEST_TIMEOUT).connect();
  }

  private static String flotilla(String line) throws IOException, InterruptedException {
    Cli.Result result = Cli.run(folder, line.split(" ", -1));
    assertThat(result.status()).as("%s: %s", line, result).isZero();
    return result.out();
  }

  private static void awaitFull(String prefix, boolean isFull) {
    awaitState(prefix, quota -> quota.path("full").asBoolean() == isFull);
  }

  private static void awaitBytes(String prefix, long bytes) {
    awaitState(prefix, quota -> quota.at("/used/bytes").asLong() == bytes);
  }

  /** Waits until each node knows the state. */
  private static void awaitState(String prefix, Predicate<JsonNode> holds) {
    nodes.ids().forEach(id -> Await.until(id + " knows the state of " + prefix, () ->
        new ObjectMapper().readTree(nodes.get(id, "/v1/quotas").body()).path("quotas").valueStream().anyMatch(quota ->
            quota.path("prefix").asString().equals(prefix) && quota.path("counted").asBoolean() && holds.test(quota))));
  }

  private static void assertThatItIsRefused(ThrowingCallable write, String text) {
    assertThatThrownBy(write).hasMessageContaining(text).isInstanceOfSatisfying(NotAppliedException.class,
        refusal -> assertThat(refusal.reason()).isEqualTo(NotAppliedException.Reason.QUOTA_EXCEEDED));
  }

  @Test
  void keysAndTransactions() throws Exception {
    store.put("shop/1", KILOBYTE);
    assertThat(flotilla("quota set shop/ --size 2kB")).containsPattern("shop/ +1006 B +2.0 KiB +1 +- +ok");
    Lease lease = store.lease("shop/{a}/lease", Duration.ofMinutes(10));
    Lock lock = store.lock("shop/{a}/lock", lease);
    store.execute(Operation.put("shop/{a}/2", KILOBYTE).withLease(lease));
    awaitFull("shop/", true);

    assertThatItIsRefused(() -> store.put("shop/3", ""), "the quota of 'shop/' has no room for this write: it uses 2.0 KiB of 2.0 KiB");
    assertThatItIsRefused(() -> store.transact(tx -> {
      tx.put("neighbour/half", "");
      tx.add("shop/count", 1);
    }), "'shop/'");
    assertThat(store.get("neighbour/half")).isEmpty();
    assertThat(store.scan("shop/")).hasSize(2);
    store.put("neighbour/1", KILOBYTE);
    nodes.expect(200, "POST", "/v1/leases/" + URLEncoder.encode(lease.id(), UTF_8) + "/keepalive", "");
    lock.release().join();
    assertThat(store.tryLock("shop/{a}/lock", lease)).isPresent();
    assertThat(nodes.get("n1", "/metrics").body()).contains("flotilla_quota_used{prefix=\"shop/\",resource=\"bytes\"} 2016");

    store.transact(tx -> tx.get("shop/1").ifPresent(_ -> tx.delete("shop/1")));
    awaitFull("shop/", false);
    store.put("shop/3", "");
    flotilla("quota remove shop/");
    assertThat(flotilla("quota list")).doesNotContain("shop/ ");
  }

  @Test
  void keysCanBeRewrittenAndTraded() throws Exception {
    List.of("stock/a", "stock/b").forEach(key -> store.put(key, KILOBYTE));
    store.put("stock/count", "10");
    flotilla("quota set stock/ --size 1500");
    awaitFull("stock/", true);

    store.put("stock/a", KILOBYTE);
    assertThat(store.add("stock/count", -1)).isEqualTo(9);
    assertThat(nodes.sendJson("n1", "PUT", "/v1/kv/stock/a", KILOBYTE, "If-None-Match", "*").statusCode()).isEqualTo(412);
    assertThatItIsRefused(() -> store.put("stock/a", KILOBYTE + "x"), "'stock/'");
    store.transact(tx -> {
      tx.delete("stock/a");
      tx.put("stock/summary", KILOBYTE.substring(100));
    });

    store.put("stock/b", "");
    awaitFull("stock/", false);
  }

  @Test
  void cellsCanBeRewritten() throws Exception {
    Table table = store.table("pages");
    table.create(Family.named("f").withVersions(1), Family.named("old").withVersions(3));
    List.of("f:a", "old:a").forEach(column -> table.set("row", column, KILOBYTE));
    flotilla("quota set tables/pages/ --size 1500");
    awaitFull("tables/pages/", true);

    table.set("row", "f:a", KILOBYTE);
    assertThatItIsRefused(() -> table.set("row", "old:a", ""), "'tables/pages/'");

    table.mutate("row", Mutation.of(RowOperation.deleteRow(), RowOperation.set("f:summary", "short")));
    awaitFull("tables/pages/", false);
  }

  @Test
  void shedLockExtendsAndUnlocks() throws Exception {
    // Without care, the text of an instant is shorter at a full second.
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    LockProvider locks = new FlotillaLockProvider(store, "shedlock/");
    SimpleLock lock = locks.lock(new LockConfiguration(now, "task", Duration.ofHours(1), Duration.ZERO)).orElseThrow();
    flotilla("quota set shedlock/ --keys 1");
    awaitFull("shedlock/", true);

    lock.extend(Duration.ofHours(2), Duration.ZERO).orElseThrow().unlock();

    Entry unlocked = store.get("shedlock/task").orElseThrow();
    assertThat(Instant.parse(unlocked.text().split(" ", 2)[0])).isBefore(now.plus(Duration.ofHours(1)));
    assertThatItIsRefused(() -> store.execute(Operation.put(unlocked.key(), unlocked.text() + "x").ifRevision(unlocked.revision())), "'shedlock/'");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      retried/        | /v1/kv/retried%2Fa/append      | x
      tables/retried/ | /v1/tables/retried/rows/a      | {"ops":[{"op":"increment","column":"f:n","by":1}]}
      """)
  void aRetryGetsTheReplyOfItsFirstAttempt(String prefix, String path, String body) throws Exception {
    store.table("retried").create(Family.named("f").withVersions(5));
    String session = UUID.randomUUID().toString();
    HttpResponse<String> first = nodes.sendJson("n1", "POST", path, body, "Flotilla-Session", session, "Flotilla-Sequence", "1");
    flotilla("quota set %s --keys 1".formatted(prefix));
    awaitFull(prefix, true);

    assertThat(first.statusCode()).as(first.body()).isEqualTo(200);
    assertThat(nodes.sendJson("n2", "POST", path, body, "Flotilla-Session", session, "Flotilla-Sequence", "1").body()).isEqualTo(first.body());
    assertThat(nodes.sendJson("n2", "POST", path, body, "Flotilla-Session", session, "Flotilla-Sequence", "2").statusCode()).isEqualTo(403);

    flotilla("quota set %s --keys 100".formatted(prefix));
    awaitFull(prefix, false);
    assertThat(nodes.sendJson("n3", "POST", path, body, "Flotilla-Session", session, "Flotilla-Sequence", "2").body())
        .as("a late copy of the refused write").contains("a full quota has refused this write");
  }

  @Test
  void tables() throws Exception {
    Table table = store.table("web");
    table.create(Family.named("f"));
    flotilla("quota set tables/web/ --size 1kB");
    table.set("row", "f:a", KILOBYTE);
    awaitFull("tables/web/", true);

    assertThatItIsRefused(() -> table.set("other", "f:a", ""), "'tables/web/'");
    assertThatItIsRefused(() -> table.increment("row", "f:n", 1), "'tables/web/'");
    assertThat(table.read("row")).isPresent();

    assertThat(table.delete("row")).isTrue();
    awaitFull("tables/web/", false);
    table.set("other", "f:a", "");
  }

  @Test
  void etcdsKeys() throws Exception {
    EtcdPrograms.assumeEtcd();
    assertThat(etcdctl("put app/a " + KILOBYTE).status()).isZero();
    flotilla("quota set etcd://app/ --size 2kB");
    assertThat(etcdctl("put app/a " + KILOBYTE).status()).isZero();
    awaitFull("etcd://app/", true);

    assertThat(etcdctl("put app/b 1").err()).contains("etcdserver: mvcc: database space exceeded");
    assertThat(etcdctl("put neighbour 1 && etcdctl get app/a && etcdctl lease grant 60 && etcdctl alarm list").out())
        .contains("OK", KILOBYTE, "granted").doesNotContain("NOSPACE");

    JsonNode deleted = new ObjectMapper().readTree(etcdctl("del app/a -w json").out());
    assertThat(etcdctl("compact " + deleted.at("/header/revision")).status()).isZero();
    awaitFull("etcd://app/", false);
    assertThat(etcdctl("put app/b 1").status()).isZero();
  }

  private static Cli.Result etcdctl(String rest) throws IOException, InterruptedException {
    return EtcdPrograms.script(folder, etcd.urls(), "etcdctl " + rest);
  }

  @Test
  void buckets() throws Exception {
    assertThat(Cli.run(folder, "quota", "set", "s3://logs", "--keys", "1").err()).contains("logs", "does not exist");
    try (S3Client s3 = files.client("n2")) {
      List.of("logs", "neighbour").forEach(bucket -> s3.createBucket(request -> request.bucket(bucket)));
      flotilla("quota set s3://logs --size 2kB");
      awaitFull("s3://logs", false);
      assertThatItIsRefused("logs", () -> put(s3, "logs", "large", KILOBYTE.repeat(3000)));
      put(s3, "logs", "a", KILOBYTE);
      String upload = s3.createMultipartUpload(request -> request.bucket("logs").key("b")).uploadId();
      s3.uploadPart(request -> request.bucket("logs").key("b").uploadId(upload).partNumber(1), RequestBody.fromString(KILOBYTE));
      awaitFull("s3://logs", true);

      put(s3, "neighbour", "a", KILOBYTE);
      assertThatItIsRefused("logs", () -> put(s3, "logs", "c", ""));
      assertThatItIsRefused("logs",
          () -> s3.copyObject(request -> request.sourceBucket("neighbour").sourceKey("a").destinationBucket("logs").destinationKey("c")));
      assertThat(s3.getObjectAsBytes(request -> request.bucket("logs").key("a")).asUtf8String()).isEqualTo(KILOBYTE);

      s3.abortMultipartUpload(request -> request.bucket("logs").key("b").uploadId(upload));
      awaitFull("s3://logs", false);
      put(s3, "logs", "c", KILOBYTE);
    }
  }

  @ParameterizedTest
  @CsvSource({"retried-put, false, 600000", "retried-version, true, 600000", "retried-large, false, 2000000", "large-version, true, 2000000"})
  void theRetryOfAPutSucceeds(String bucket, boolean hasVersions, int bytes) throws Exception {
    try (S3Client s3 = files.client("n1"); S3Client retrying = clientThatLosesFirstResponses(bucket, bytes)) {
      createBucket(s3, bucket, "--size " + bytes * 5 / 3);
      if (hasVersions) {
        s3.putBucketVersioning(request -> request.bucket(bucket).versioningConfiguration(versioning -> versioning.status("Enabled")));
      }

      put(retrying, bucket, "a", "x".repeat(bytes));

      assertThat(s3.listObjectVersions(request -> request.bucket(bucket)).versions()).hasSize(1);
      assertThatItIsRefused(bucket, () -> put(s3, bucket, hasVersions ? "a" : "b", "x".repeat(bytes)));
    }
  }

  @Test
  void theRetriesOfCopiesPartsAndAppendsSucceed() throws Exception {
    String large = KILOBYTE.repeat(2000);
    try (S3Client s3 = files.client("n1"); S3Client copying = clientThatLosesFirstResponses("copies", 2000);
        S3Client uploading = clientThatLosesFirstResponses("parts", large.length());
        S3Client appending = clientThatLosesFirstResponses("appends", large.length())) {
      createBucket(s3, "copies", "--size 2000");
      put(s3, "copies", "a", KILOBYTE);
      copying.copyObject(request -> request.sourceBucket("copies").sourceKey("a").destinationBucket("copies").destinationKey("b"));

      createBucket(s3, "parts", "--size " + large.length());
      String upload = s3.createMultipartUpload(request -> request.bucket("parts").key("a")).uploadId();
      String etag = uploading.uploadPart(request -> request.bucket("parts").key("a").uploadId(upload).partNumber(1),
          RequestBody.fromString(large)).eTag();
      uploading.completeMultipartUpload(request -> request.bucket("parts").key("a").uploadId(upload)
          .multipartUpload(all -> all.parts(CompletedPart.builder().partNumber(1).eTag(etag).build())));

      createBucket(s3, "appends", "--size " + large.length());
      appending.putObject(request -> request.bucket("appends").key("log").writeOffsetBytes(0L)
          .overrideConfiguration(headers -> headers.putHeader("x-amz-client-token", "first")), RequestBody.fromString(large));
      assertThat(s3.headObject(request -> request.bucket("appends").key("log")).contentLength()).isEqualTo(large.length());
    }
  }

  @Test
  void aReplacementCountsOnlyTheDifference() throws Exception {
    try (S3Client s3 = files.client("n1")) {
      createBucket(s3, "site", "--size 1500 --keys 1");
      put(s3, "site", "a", KILOBYTE);
      awaitFull("s3://site", true);

      assertThatItIsRefused("site", () -> put(s3, "site", "a", "x".repeat(1501)));
      s3.copyObject(request -> request.sourceBucket("site").sourceKey("a").destinationBucket("site").destinationKey("a")
          .metadataDirective("REPLACE").contentType("text/html"));
      String upload = s3.createMultipartUpload(request -> request.bucket("site").key("a")).uploadId();
      s3.uploadPart(request -> request.bucket("site").key("a").uploadId(upload).partNumber(1), RequestBody.fromString(KILOBYTE));
      s3.abortMultipartUpload(request -> request.bucket("site").key("a").uploadId(upload));
      awaitBytes("s3://site", 1000);
      put(s3, "site", "a", "x".repeat(1500));
    }
  }

  private static void createBucket(S3Client s3, String bucket, String limits) throws IOException, InterruptedException {
    s3.createBucket(request -> request.bucket(bucket));
    flotilla("quota set s3://%s %s".formatted(bucket, limits));
    awaitFull("s3://" + bucket, false);
  }

  /** The first attempt of each call seems to fail, once all nodes know that the bucket has this many bytes. */
  private static S3Client clientThatLosesFirstResponses(String bucket, long bytes) {
    ExecutionInterceptor loss = new ExecutionInterceptor() {
      @Override
      public SdkHttpResponse modifyHttpResponse(Context.ModifyHttpResponse attempt, ExecutionAttributes attributes) {
        boolean isFirst = attempt.httpRequest().firstMatchingHeader("amz-sdk-request").orElseThrow().contains("attempt=1");
        if (!isFirst || !attempt.httpResponse().isSuccessful()) {
          return attempt.httpResponse();
        }
        awaitBytes("s3://" + bucket, bytes);
        return attempt.httpResponse().toBuilder().statusCode(502).build();
      }
    };
    return files.clientBuilder("n2").overrideConfiguration(settings -> settings.addExecutionInterceptor(loss)).build();
  }

  private static void put(S3Client s3, String bucket, String key, String text) {
    s3.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromString(text));
  }

  private static void assertThatItIsRefused(String bucket, ThrowingCallable call) {
    assertThatThrownBy(call).hasMessageContaining("the quota of 's3://%s'", bucket).isInstanceOfSatisfying(S3Exception.class, refusal ->
        assertThat(refusal.statusCode() + " " + refusal.awsErrorDetails().errorCode()).isEqualTo("403 QuotaExceeded"));
  }

  @ParameterizedTest
  @CsvSource({"jobs/, kv:jobs/words/", "s3://results, s3://results/words"})
  void aJobFailsWithTheReason(String prefix, String output) throws Exception {
    store.put("texts/a", "one two");
    try (S3Client s3 = files.client("n1")) {
      s3.createBucket(request -> request.bucket(output.startsWith("s3") ? "results" : "unused"));
    }
    flotilla("quota set %s --keys 0".formatted(prefix));
    awaitFull(prefix, true);

    Cli.Result run = Cli.run(folder, "mr", "run", "wordcount", "--input", "kv:texts/", "--output", output, "--reducers", "1");

    assertThat(run.status()).isNotZero();
    assertThat(run.out() + run.err()).contains("the quota of '%s' has no room".formatted(prefix));
  }
}
