package io.flotilla.scenarios.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.embedded.MachineException;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.etcd.JsonClient;
import io.flotilla.scenarios.zookeeper.ZooKeeperCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Exception;
import tools.jackson.databind.JsonNode;

/** A cluster with every service is saved under load, and restored into more nodes at the same ports. */
@Tag("slow")
@Tag("tools")
class EverythingTest {
  private static final String BUCKET = "vault";
  private static final List<String> OF_KEYS =
      List.of("/v1/kv/key", "/v1/tables/web/rows?versions=3", "/v1/registers/leader");

  static {
    System.setProperty("aws.disableEc2Metadata", "true");
  }

  @TempDir
  private Path folder;

  private AwsCredentials key;

  @Test
  void allServicesComeBackAndNoClientSeesAnEmptyCluster() throws Exception {
    int port = LocalCluster.freePorts(FullCluster.PORTS);
    List<Object> before;
    long acknowledged;
    try (FullCluster first = new FullCluster(folder.resolve("first"), 1, port, false)) {
      fill(first);
      before = stateOf(first);
      acknowledged = saveUnderLoad(first);
      assertThat(first.expect("GET", "/v1/backup/state", "").path("lastBackup").isString()).isTrue();
      assertThat(first.send("GET", "/metrics", "").body()).containsPattern("flotilla_backup_last_timestamp_seconds [1-9]");
      assertThat(run(first, "restore", "all").err()).contains("the state machine sum", "Nothing was changed");
    }
    try (FullCluster second = new FullCluster(folder.resolve("second"), 2, port, true)) {
      assertClosed(second);
      CompletableFuture<HttpResponse<String>> firstAnswer = CompletableFuture.supplyAsync(() -> Await.value("an answer",
          () -> Optional.of(second.send("GET", "/v1/kv/key", "")).filter(answer -> answer.statusCode() != 503)),
          Thread::startVirtualThread);
      Cli.Result restored = run(second, "restore", "all", "--tokens");

      assertThat(restored.out()).as(restored.err())
          .contains("1 register", "1 S3 key", "the state machine sum", "2 buckets");
      assertThat(firstAnswer.join().body()).isEqualTo("value");
      enableLifecycleRule(second);
      assertThat(stateOf(second)).isEqualTo(before);
      assertThat(Long.parseLong(second.send("GET", "/v1/kv/load", "").body())).isGreaterThanOrEqualTo(acknowledged);
      assertThat(second.send("PUT", "/v1/registers/leader?version=1", "late").statusCode()).isEqualTo(412);
      assertThatLocksAndVersionsGoOn(second);
    }
  }

  private void fill(FullCluster cluster) throws Exception {
    Await.until("level 3", () -> cluster.send("GET", "/v1/backup/parts", "").statusCode() == 200);
    cluster.expect("PUT", "/v1/kv/key", "value");
    cluster.expect("PUT", "/v1/registers/leader", "east");
    Await.until("the quota is set", () -> cluster.send("PUT", "/v1/quotas/key", "{\"keys\":1}").statusCode() == 200);
    cluster.expect("PUT", "/v1/tables/web", "{'families':{'f':{'versions':3}}}");
    for (String value : List.of("MQ==", "Mg==")) {
      cluster.expect("POST", "/v1/tables/web/rows/r",
          "{'ops':[{'op':'set','column':'f:c','value':'%s'}]}".formatted(value));
    }
    cluster.node().group("sum").propose(new byte[42]).join();
    try (JsonClient etcd = new JsonClient(cluster.etcd())) {
      Await.until("etcd's key is written", () -> etcd.put("pod", "running"));
    }
    ZooKeeper session = ZooKeeperCluster.connect(cluster.zooKeeper(), _ -> { });
    session.create("/broker", "one".getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    session.close();
    cluster.expect("PUT", "/v1/access/app", "{'admin':true}");
    JsonNode created = cluster.expect("POST", "/v1/access/app/s3-keys", "{}");
    key = AwsBasicCredentials.create(created.path("id").asString(), created.path("secret").asString());
    try (S3Client s3 = cluster.s3(key)) {
      fillBuckets(s3);
    }
  }

  private static void fillBuckets(S3Client s3) {
    s3.createBucket(request -> request.bucket("load"));
    s3.createBucket(request -> request.bucket(BUCKET).objectLockEnabledForBucket(true));
    putRule(s3, LifecycleRule.builder().id("old").status("Enabled").filter(filter -> filter.prefix("tmp/"))
        .expiration(end -> end.days(30)).build());
    s3.putObject(request -> request.bucket(BUCKET).key("a/locked").objectLockMode(ObjectLockMode.COMPLIANCE).tagging("k=v")
        .objectLockRetainUntilDate(Instant.now().plus(Duration.ofDays(1))).metadata(Map.of("by", "test")),
            RequestBody.fromString("1"));
    s3.putObject(request -> request.bucket(BUCKET).key("a/locked"), RequestBody.fromString("2"));
    byte[] large = new byte[9 << 20];
    new Random(1).nextBytes(large);
    s3.putObject(request -> request.bucket(BUCKET).key("deleted"), RequestBody.fromBytes(large));
    s3.deleteObject(request -> request.bucket(BUCKET).key("deleted"));
    s3.putObject(request -> request.bucket(BUCKET).key("empty"), RequestBody.empty());
  }

  private static void putRule(S3Client s3, LifecycleRule rule) {
    s3.putBucketLifecycleConfiguration(request -> request.bucket(BUCKET).lifecycleConfiguration(rules -> rules.rules(rule)));
  }

  private void enableLifecycleRule(FullCluster cluster) {
    try (S3Client s3 = cluster.s3(key)) {
      LifecycleRule restored = s3.getBucketLifecycleConfiguration(request -> request.bucket(BUCKET)).rules().getFirst();
      assertThat(restored.statusAsString()).isEqualTo("Disabled");
      putRule(s3, restored.toBuilder().status("Enabled").build());
    }
  }

  /** Returns a count that was acknowledged before the backup. */
  private long saveUnderLoad(FullCluster cluster) throws Exception {
    AtomicLong count = new AtomicLong();
    AtomicBoolean isSaved = new AtomicBoolean();
    FutureTask<Long> load = new FutureTask<>(() -> {
      try (S3Client s3 = cluster.s3(key)) {
        while (!isSaved.get()) {
          s3.putObject(request -> request.bucket("load").key("o" + count.get() % 5),
              RequestBody.fromString("x".repeat(1_000)));
          cluster.expect("PUT", "/v1/kv/load", Long.toString(count.get() + 1));
          count.incrementAndGet();
        }
      }
      return count.get();
    });
    Thread.startVirtualThread(load);
    Await.until("the load has begun", () -> count.get() > 5 || load.isDone());
    long acknowledged = count.get();
    Cli.Result saved = run(cluster, "create", "all/", "--with-secrets");
    isSaved.set(true);
    assertThat(load.get()).isGreaterThan(acknowledged);
    assertThat(saved.status()).as(saved.err()).isZero();
    assertThat(saved.err()).doesNotContain("lacks");
    return acknowledged;
  }

  private List<Object> stateOf(FullCluster cluster) throws Exception {
    List<Object> state = new ArrayList<>();
    for (String path : OF_KEYS) {
      state.add(cluster.send("GET", path, "").body());
    }
    state.add(Await.value("a full quota", () -> Optional.of(cluster.expect("GET", "/v1/quotas", "").path("quotas"))
        .filter(quotas -> quotas.at("/0/full").asBoolean())));
    state.add(new String(cluster.node().group("sum").query(new byte[0]).join(), UTF_8));
    try (JsonClient etcd = new JsonClient(cluster.etcd())) {
      state.add(Await.value("etcd's key", () -> etcd.get("pod")));
    }
    ZooKeeper session = ZooKeeperCluster.connect(cluster.zooKeeper(), _ -> { });
    state.add(List.of(new String(session.getData("/broker", false, null), UTF_8), session.exists("/broker", false)));
    session.close();
    try (S3Client s3 = cluster.s3(key)) {
      ListObjectVersionsResponse listed = s3.listObjectVersions(request -> request.bucket(BUCKET));
      state.addAll(List.of(listed.versions(), listed.deleteMarkers(), s3.listBuckets().buckets(),
          s3.getBucketLifecycleConfiguration(request -> request.bucket(BUCKET)).rules(),
          s3.getObjectLockConfiguration(request -> request.bucket(BUCKET)).objectLockConfiguration()));
      for (ObjectVersion version : listed.versions()) {
        ResponseBytes<GetObjectResponse> object =
            s3.getObjectAsBytes(request -> request.bucket(BUCKET).key(version.key()).versionId(version.versionId()));
        state.add(List.of(object.response().toString(), Arrays.hashCode(object.asByteArray())));
      }
    }
    return state;
  }

  private static void assertClosed(FullCluster cluster) throws Exception {
    for (String path : Stream.concat(OF_KEYS.stream(), Stream.of("/readyz/traffic")).toList()) {
      assertThat(cluster.send("GET", path, "").body()).contains("closed until a restore completes");
    }
    for (int port : cluster.clientPorts()) {
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
        assertThat(socket.getInputStream().read()).isEqualTo(-1);
      }
    }
    assertThatThrownBy(cluster.node().group("sum").query(new byte[0])::join).hasCauseInstanceOf(MachineException.class);
  }

  private void assertThatLocksAndVersionsGoOn(FullCluster cluster) {
    try (S3Client s3 = cluster.s3(key)) {
      String added = s3.putObject(request -> request.bucket(BUCKET).key("a/locked"), RequestBody.fromString("3"))
          .versionId();
      List<ObjectVersion> versions = s3.listObjectVersions(request -> request.bucket(BUCKET).prefix("a/")).versions();
      assertThat(versions).map(ObjectVersion::versionId).hasSize(3).startsWith(added);
      assertThatThrownBy(() ->
          s3.deleteObject(request -> request.bucket(BUCKET).key("a/locked").versionId(versions.getLast().versionId())))
          .isInstanceOf(S3Exception.class);
    }
  }

  private Cli.Result run(FullCluster cluster, String... arguments) throws IOException, InterruptedException {
    return Cli.run(folder, Stream.of(List.of("backup"), List.of(arguments), cluster.options())
        .flatMap(List::stream).toArray(String[]::new));
  }
}
