package io.flotilla.scenarios.quota;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.flotilla.client.Entry;
import io.flotilla.client.Family;
import io.flotilla.client.Flotilla;
import io.flotilla.client.Lease;
import io.flotilla.client.Lock;
import io.flotilla.client.NotAppliedException;
import io.flotilla.client.Operation;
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
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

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

  /** Waits until each node knows the state. */
  private static void awaitFull(String prefix, boolean isFull) {
    nodes.ids().forEach(id -> Await.until(id + " knows the state of " + prefix, () ->
        new ObjectMapper().readTree(nodes.get(id, "/v1/quotas").body()).path("quotas").valueStream().anyMatch(quota ->
            quota.path("prefix").asText().equals(prefix) && quota.path("counted").asBoolean() && quota.path("full").asBoolean() == isFull)));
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
      tx.delete("shop/1");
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
    store.table("retried").create(Family.named("f"));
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
      assertThatItIsRefused(() -> put(s3, "logs", "large", KILOBYTE.repeat(3000)));
      put(s3, "logs", "a", KILOBYTE);
      String upload = s3.createMultipartUpload(request -> request.bucket("logs").key("b")).uploadId();
      s3.uploadPart(request -> request.bucket("logs").key("b").uploadId(upload).partNumber(1), RequestBody.fromString(KILOBYTE));
      awaitFull("s3://logs", true);

      put(s3, "neighbour", "a", KILOBYTE);
      assertThatItIsRefused(() -> put(s3, "logs", "c", ""));
      assertThatItIsRefused(() -> s3.copyObject(request -> request.sourceBucket("neighbour").sourceKey("a").destinationBucket("logs").destinationKey("c")));
      assertThat(s3.getObjectAsBytes(request -> request.bucket("logs").key("a")).asUtf8String()).isEqualTo(KILOBYTE);

      s3.abortMultipartUpload(request -> request.bucket("logs").key("b").uploadId(upload));
      awaitFull("s3://logs", false);
      put(s3, "logs", "c", KILOBYTE);
    }
  }

  private static void put(S3Client s3, String bucket, String key, String text) {
    s3.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromString(text));
  }

  private static void assertThatItIsRefused(ThrowingCallable call) {
    assertThatThrownBy(call).hasMessageContaining("the quota of 's3://logs'").isInstanceOfSatisfying(S3Exception.class, refusal ->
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
