package io.flotilla.scenarios.etcd;

import static io.flotilla.scenarios.etcd.Messages.base64;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.etcd.snapshot.BadSnapshotException;
import io.flotilla.etcd.snapshot.SnapshotReader;
import io.flotilla.etcd.store.Saved;
import io.flotilla.etcd.wire.Method;
import io.flotilla.scenarios.cluster.Cli;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Keys move from a real etcd to Flotilla and back, by snapshots and with etcd's own tools. */
@Tag("slow")
@Tag("etcd")
class EtcdSnapshotTest {
  private static final String ALL = "'key':'AA==','range_end':'AA=='";

  @TempDir
  private Path folder;

  @Test
  void keysAndLeasesComeFromAFileAndReturnToEtcd() throws Exception {
    try (RealEtcd etcd = new RealEtcd(folder); GrpcClient source = new GrpcClient(etcd.port);
        EtcdCluster cluster = EtcdCluster.start(folder.resolve("cluster"), 1); GrpcClient flotilla = new GrpcClient(cluster.port("n1"))) {
      fill(source);
      JsonNode original = source.call(Method.RANGE, "{%s}".formatted(ALL));
      etcdctl(etcd.url(), "snapshot save etcd.db");
      expectDamageToBeRefused(cluster, flotilla);

      Cli.Result imported = cluster.flotilla("etcd import etcd.db");

      assertThat(imported.out()).as(imported.err()).contains("Imported 302 keys", "and 2 leases", "revision " + (revisionOf(original) + 1_000_000_000));
      assertThat(imported.err()).contains("users and roles are not imported").doesNotContain("checksum");
      expectEqual(flotilla, original);
      expectMembersFileToEqualItsSnapshot();
      saveWhileAClientWrites(cluster, flotilla);
      expectEtcdToStartFrom("busy.db", flotilla);
      flotilla.call(Method.DELETE_RANGE, "{'key':'%s'}".formatted(base64("k7")));
      etcdctl(cluster.urls(), cluster.asAdmin("n1") + " snapshot save quiet.db");
      expectEtcdToKnowTheLastDeletion("quiet.db");
    }
  }

  @Test
  void aMembersFileAndAProtectedEtcdNeedAnOptionThatNamesTheLoss() throws Exception {
    try (EtcdCluster cluster = EtcdCluster.start(folder.resolve("cluster"), 1); GrpcClient flotilla = new GrpcClient(cluster.port("n1"))) {
      try (RealEtcd etcd = new RealEtcd(folder); GrpcClient source = new GrpcClient(etcd.port)) {
        IntStream.range(0, 20).forEach(number -> source.call(Method.PUT, "{'key':'%s'}".formatted(base64("k" + number))));
        etcdctl(etcd.url(), "user add root:secret");
        etcdctl(etcd.url(), "user grant-role root root");
        etcdctl(etcd.url(), "auth enable");
        etcdctl(etcd.url(), "--user root:secret snapshot save protected.db");
        assertThat(cluster.flotilla("etcd import --etcd-user root " + etcd.url()).err()).contains("--without-users");
      }

      Cli.Result ofKilledMember = cluster.flotilla("etcd import etcd/member/snap/db --without-users");
      Cli.Result ofProtected = cluster.flotilla("etcd import protected.db");

      assertThat(List.of(ofKilledMember.status(), ofProtected.status())).containsOnly(1);
      assertThat(ofKilledMember.err()).contains("has no checksum", "etcdctl snapshot save", "--without-last-writes");
      assertThat(ofProtected.err()).contains("authentication", "--without-users");
      assertThat(revisionOf(flotilla.call(Method.RANGE, "{%s}".formatted(ALL)))).isEqualTo(1);
      assertThat(cluster.flotilla("etcd import etcd/member/snap/db --without-users --without-last-writes").out()).contains("Imported 20 keys");
    }
  }

  /** The history has updates, deletions and a compaction. The values need two levels of branches. */
  private static void fill(GrpcClient etcd) {
    etcd.call(Method.LEASE_GRANT, "{'ID':7,'TTL':3600}");
    etcd.call(Method.LEASE_GRANT, "{'ID':8,'TTL':7200}");
    IntStream.range(0, 400).forEach(number ->
        etcd.call(Method.PUT, "{'key':'%s','value':'%s'}".formatted(base64("k" + number % 302), base64("v".repeat(100 * number)))));
    etcd.call(Method.DELETE_RANGE, "{'key':'%s'}".formatted(base64("k1")));
    etcd.call(Method.COMPACT, "{'revision':350,'physical':true}");
    etcd.call(Method.PUT, "{'key':'%s','lease':7}".formatted(base64("\0\377")));
    etcd.call(Method.PUT, "{'key':'%s','value':'%s'}".formatted(base64("large"), base64("v".repeat(1_500_000))));
    etcd.call(Method.DELETE_RANGE, "{'key':'%s'}".formatted(base64("k2")));
  }

  private void expectDamageToBeRefused(EtcdCluster cluster, GrpcClient flotilla) throws Exception {
    byte[] whole = Files.readAllBytes(folder.resolve("etcd.db"));
    Random random = new Random(1);
    for (int round = 0; round < 40; round++) {
      byte[] damaged = Arrays.copyOf(whole, round % 2 == 0 ? whole.length : random.nextInt(whole.length / 512) * 512);
      int offset = random.nextInt(damaged.length);
      damaged[offset] = (byte) (damaged[offset] ^ 1);
      Path file = Files.write(folder.resolve("damaged.db"), damaged);
      assertThatThrownBy(() -> itemsOf(file)).isInstanceOf(BadSnapshotException.class);
    }
    expectCyclesToBeRefused(Arrays.copyOf(whole, whole.length - 32));

    assertThat(cluster.flotilla("etcd import damaged.db").err()).contains("damaged.db is refused at byte ", "the file is truncated");
    assertThat(cluster.flotilla("etcd import missing.db").err()).contains("missing.db does not exist");
    assertThat(revisionOf(flotilla.call(Method.RANGE, "{%s}".formatted(ALL)))).isEqualTo(1);
  }

  /** Lets each branch point to itself. A branch that etcd no longer uses changes nothing. */
  private void expectCyclesToBeRefused(byte[] database) throws IOException {
    List<String> expected = itemsOf(folder.resolve("etcd.db"));
    ByteBuffer pages = ByteBuffer.wrap(database).order(ByteOrder.LITTLE_ENDIAN);
    int pageBytes = pages.getInt(24);
    int refusals = 0;
    for (int page = 2; page < database.length / pageBytes; page++) {
      if (pages.getLong(page * pageBytes) == page && pages.getShort(page * pageBytes + 8) == 1) {
        byte[] cycle = ByteBuffer.wrap(database.clone()).order(ByteOrder.LITTLE_ENDIAN).putLong(page * pageBytes + 24, page).array();
        try {
          assertThat(itemsOf(Files.write(folder.resolve("cycle.db"), cycle))).isEqualTo(expected);
        } catch (BadSnapshotException refused) {
          assertThat(refused).hasMessageContaining("is used twice");
          refusals++;
        }
      }
    }
    assertThat(refusals).isPositive();
  }

  private void expectMembersFileToEqualItsSnapshot() throws IOException {
    assertThat(itemsOf(folder.resolve("etcd/member/snap/db"))).isEqualTo(itemsOf(folder.resolve("etcd.db")));
  }

  private List<String> itemsOf(Path file) throws IOException {
    try (SnapshotReader reader = SnapshotReader.open(file, folder, _ -> { })) {
      List<String> items = new ArrayList<>(List.of("revision " + reader.revision()));
      for (Optional<Saved> next = reader.next(); next.isPresent(); next = reader.next()) {
        items.add(next.get() instanceof Saved.SavedEntry entry
            ? Arrays.toString(entry.key()) + entry.modRevision() + Arrays.hashCode(entry.value()) : next.get().toString());
      }
      return items;
    }
  }

  private void saveWhileAClientWrites(EtcdCluster cluster, GrpcClient flotilla) throws Exception {
    AtomicBoolean isDone = new AtomicBoolean();
    CompletableFuture<?> writer = CompletableFuture.runAsync(() -> {
      for (int number = 0; !isDone.get(); number++) {
        flotilla.call(Method.TXN, "{'success':[{'request_put':{'key':'%s'}},{'request_put':{'key':'%s'}}]}"
            .formatted(base64("a" + number % 5), base64("z" + number % 7)));
      }
    }, Thread::startVirtualThread);
    try {
      etcdctl(cluster.urls(), cluster.asAdmin("n1") + " snapshot save busy.db");
    } finally {
      isDone.set(true);
      writer.join();
    }
  }

  /** etcd must also be able to change the tree: it deletes all keys, and compacts. */
  private void expectEtcdToStartFrom(String snapshot, GrpcClient flotilla) throws Exception {
    long revision = Messages.parse(etcdctl("", "snapshot status -w json " + snapshot)).path("revision").asLong();
    try (RealEtcd back = RealEtcd.restore(folder.resolve(snapshot), folder.resolve("from-" + snapshot)); GrpcClient etcd = new GrpcClient(back.port)) {
      expectEqual(etcd, flotilla.call(Method.RANGE, "{%s,'revision':%d}".formatted(ALL, revision)));
      assertThat(etcd.call(Method.RANGE, "{%s,'revision':%d}".formatted(ALL, revision - 1)).toString()).contains("has been compacted");
      assertThat(revisionOf(etcd.call(Method.DELETE_RANGE, "{%s}".formatted(ALL)))).isEqualTo(revision + 1);
      etcd.call(Method.PUT, "{'key':'YQ=='}");
      assertThat(etcd.call(Method.COMPACT, "{'revision':%d,'physical':true}".formatted(revision + 2)).has("header")).isTrue();
      etcdctl(back.url(), "snapshot save again.db");
      etcdctl("", "snapshot status again.db");
    }
  }

  private void expectEtcdToKnowTheLastDeletion(String snapshot) throws Exception {
    try (RealEtcd back = RealEtcd.restore(folder.resolve(snapshot), folder.resolve("from-" + snapshot)); GrpcClient etcd = new GrpcClient(back.port)) {
      long revision = revisionOf(etcd.call(Method.RANGE, "{'key':'YQ=='}"));
      GrpcClient.OpenCall watch = etcd.open(Method.WATCH).send("{'create_request':{%s,'start_revision':%d}}".formatted(ALL, revision));
      watch.next();
      assertThat(watch.next().path("events").toString().replace('"', '\''))
          .isEqualTo("[{'type':'DELETE','kv':{'key':'%s','mod_revision':'%d'}}]".formatted(base64("k7"), revision));
    }
  }

  private static void expectEqual(GrpcClient copy, JsonNode original) {
    assertThat(copy.call(Method.RANGE, "{%s}".formatted(ALL)).path("kvs").equals(original.path("kvs"))).isTrue();
    assertThat(copy.call(Method.LEASE_LEASES, "{}").findValuesAsString("ID")).containsExactlyInAnyOrder("7", "8");
    JsonNode lease = copy.call(Method.LEASE_TIME_TO_LIVE, "{'ID':7,'keys':true}");
    assertThat(lease.path("grantedTTL").asLong()).isEqualTo(3_600);
    assertThat(lease.path("TTL").asLong()).isGreaterThan(3_000);
    assertThat(lease.path("keys")).map(JsonNode::asString).containsExactly(base64("\0\377"));
  }

  private static long revisionOf(JsonNode response) {
    return response.at("/header/revision").asLong();
  }

  private String etcdctl(String url, String arguments) throws Exception {
    Cli.Result result = EtcdPrograms.script(folder, url, "etcdctl " + arguments);
    assertThat(result.status()).as(result.err()).isZero();
    return result.out();
  }
}
