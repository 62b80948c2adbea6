package io.flotilla.scenarios.etcd;

import static io.flotilla.scenarios.etcd.Messages.base64;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.etcd.wire.Method;
import io.flotilla.scenarios.cluster.Cli;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The way of keys from a real etcd into one cluster, and by a backup into another. */
@Tag("slow")
@Tag("etcd")
class EtcdMoveTest {
  private static final String ALL = "{'key':'AA==','range_end':'AA=='}";

  @TempDir
  private Path folder;

  @Test
  void keysKeepTheirRevisionsAndLeases() throws Exception {
    try (RealEtcd etcd = new RealEtcd(folder); GrpcClient source = new GrpcClient(etcd.port);
        EtcdCluster first = EtcdCluster.start(folder.resolve("first"), 1); GrpcClient imported =
            new GrpcClient(first.port("n1"))) {
      fill(source);
      expectFailureWhileAClientWrites(etcd, source, first);
      JsonNode original = source.call(Method.RANGE, ALL);

      assertThat(first.flotilla("etcd import " + etcd.url()).out()).contains("Imported 103 keys", "and 2 leases");
      assertThat(first.flotilla("etcd import " + etcd.url()).err()).contains("already has 103 keys and 2 leases");
      long revision = expectCopy(imported, original, original.path("header").path("revision").asLong());
      assertThat(first.flotilla("backup create all.gz").out()).contains("103 keys of etcd");

      try (EtcdCluster second = EtcdCluster.start(folder.resolve("second"), 1); GrpcClient restored =
          new GrpcClient(second.port("n1"))) {
        assertThat(second.flotilla("backup restore all.gz").out()).contains("103 keys of etcd");
        long afterRestore = expectCopy(restored, original, revision);
        assertThat(second.flotilla("restored").status()).isZero();
        expectCopy(restored, original, afterRestore);
      }
    }
  }

  @Test
  void aValueBeyondTheLimitIsRefusedBeforeTheImportBegins() throws Exception {
    try (RealEtcd etcd = new RealEtcd(folder); GrpcClient source = new GrpcClient(etcd.port);
        EtcdCluster cluster = EtcdCluster.start(folder.resolve("small"), 1, "flotilla.etcd.max-request-size=100000")) {
      fill(source);
      JsonNode before = cluster.nodes().expect(200, "GET", "/v1/etcd/import", "");

      assertThat(cluster.flotilla("etcd import " + etcd.url()).err()).contains("the key 'large' cannot be loaded", "Nothing was imported");
      assertThat(cluster.nodes().expect(200, "GET", "/v1/etcd/import", "")).isEqualTo(before);
    }
  }

  private static void fill(GrpcClient etcd) {
    etcd.call(Method.LEASE_GRANT, "{'ID':7,'TTL':3600}");
    etcd.call(Method.LEASE_GRANT, "{'ID':8,'TTL':3600}");
    IntStream.range(0, 150).forEach(number ->
        etcd.call(Method.PUT, "{'key':'%s','value':'MQ=='}".formatted(base64("k" + number % 100))));
    etcd.call(Method.PUT, "{'key':'%s','lease':7}".formatted(base64("\0\377")));
    etcd.call(Method.PUT, "{'key':'%s','value':'%s'}".formatted(base64("large"), base64("v".repeat(1_500_000))));
  }

  private static void expectFailureWhileAClientWrites(RealEtcd etcd, GrpcClient source, EtcdCluster cluster)
      throws Exception {
    AtomicBoolean isDone = new AtomicBoolean();
    CompletableFuture<?> writer = CompletableFuture.runAsync(() -> {
      while (!isDone.get()) {
        source.call(Method.PUT, "{'key':'%s'}".formatted(base64("busy")));
      }
    }, Thread::startVirtualThread);

    Cli.Result result = cluster.flotilla("etcd import " + etcd.url());

    isDone.set(true);
    writer.join();
    assertThat(result.err()).contains("its keys have changed during the import", "Their store is open, and empty");
    assertThat(cluster.nodes().expect(200, "GET", "/v1/etcd", "").path("keys").asLong()).isZero();
  }

  /** Returns the copy's revision. A watcher of the former store must be told to list again. */
  private static long expectCopy(GrpcClient copy, JsonNode original, long formerRevision) {
    JsonNode all = copy.call(Method.RANGE, ALL);
    assertThat(all.path("kvs")).isEqualTo(original.path("kvs"));
    JsonNode lease = copy.call(Method.LEASE_TIME_TO_LIVE, "{'ID':7,'keys':true}");
    assertThat(lease.path("TTL").asLong()).isBetween(3_000L, 3_600L);
    assertThat(lease.path("keys")).map(JsonNode::asString).containsExactly(base64("\0\377"));
    GrpcClient.OpenCall stream =
        copy.open(Method.WATCH).send("{'create_request':{'key':'YQ==','start_revision':%d}}".formatted(formerRevision + 1));
    long revision = stream.next().path("header").path("revision").asLong();
    assertThat(stream.next().path("compact_revision").asLong()).isEqualTo(revision).isGreaterThan(formerRevision + 1);
    return revision;
  }
}
