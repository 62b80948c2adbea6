package io.flotilla.scenarios.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.maintenance.AlarmMember;
import io.etcd.jetcd.maintenance.AlarmType;
import io.etcd.jetcd.options.CompactOption;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.flotilla.client.Flotilla;
import io.flotilla.client.Table;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** On a real disk that is full, each service accepts writes again once its own client has deleted data. */
@Tag("slow")
@Tag("store")
class FullDiskTest {
  private static final int MIB = 1 << 20;
  /** About the free space below which the node refuses data. */
  private static final int ENOUGH_BYTES = 42 * MIB;
  /** Half of the reserve. A full node needs this much more before it accepts data again. */
  private static final int MARGIN_BYTES = 15 * MIB;
  private static final Values LARGE = new Values(64, 500_000);
  private static final ByteSequence PREFIX = ByteSequence.from(Numbered.PREFIX, UTF_8);
  private static final String DISKS_FULL = "are full";
  private static final String SPACE_EXCEEDED = "database space exceeded";

  @TempDir
  static Path folder;
  @AutoClose
  private static SmallDisk disk;
  @AutoClose
  private static NodeProcess node;
  @AutoClose
  private static Flotilla store;
  @AutoClose
  private static Client etcd;
  private static int etcdPort;
  private static int zooKeeperPort;
  private static int s3Port;

  private interface Put {
    void run(String name, byte[] value) throws Exception;
  }

  private interface Delete {
    void run(String name) throws Exception;
  }

  /** Numbered values that cannot be compressed. Each call is repeated until it succeeds. */
  private record Values(int count, int valueBytes) {
    long bytes() {
      return (long) count * valueBytes;
    }

    Values half() {
      return new Values(count / 2, valueBytes);
    }

    byte[] value(int number) {
      byte[] value = new byte[valueBytes];
      new SplittableRandom(number).nextBytes(value);
      return value;
    }

    void write(Put put) {
      IntStream.range(0, count).parallel().forEach(number -> Await.until("value %d is written".formatted(number), () -> {
        put.run(Numbered.key(number), value(number));
        return true;
      }));
    }

    void delete(Delete delete) {
      IntStream.range(0, count).parallel().forEach(number -> Await.until("value %d is deleted".formatted(number), () -> {
        delete.run(Numbered.key(number));
        return true;
      }));
    }
  }

  @BeforeAll
  static void start() throws IOException {
    disk = SmallDisk.mount(folder.resolve("disk"), 300);
    node = new NodeProcess(folder, "n1", LocalCluster.freePorts(2));
    etcdPort = LocalCluster.freePorts(1);
    zooKeeperPort = LocalCluster.freePorts(1);
    s3Port = LocalCluster.freePorts(1);
    startNode();
    store = Flotilla.at(node.url()).timeout(Duration.ofSeconds(3)).build(); // It repeats a refused write for this long.
    etcd = Client.builder().endpoints(urlOf(etcdPort)).build();
  }

  private static void startNode() throws IOException {
    node.startAfter(disk.enter(), "disk/n1", NodeProcess.listed("initial-nodes", List.of(node)) + """
        flotilla.kv { records-in-memory = 4 MiB, history-size = 1 MiB }
        flotilla.persistence.memtable-size = 1 MiB
        flotilla.etcd.port = %d
        flotilla.zookeeper.port = %d
        flotilla.files { enabled = on, replication-factor = 1, reserve = 40 MiB, hold-time = 6 s, s3.port = %d }
        """.formatted(etcdPort, zooKeeperPort, s3Port));
    node.awaitReady();
  }

  @AfterEach
  void freeTheDisk() throws IOException {
    disk.vacate();
    reclaim();
  }

  @Test
  void keys() throws Exception {
    fillDeleteAndWrite(LARGE, store::put, DISKS_FULL, store::delete);
  }

  @Test
  void keysThatAreDeletedByTheirPrefix() throws Exception {
    fill(LARGE, store::put, DISKS_FULL);

    Await.until("no key is left", () -> store.deletePrefix(Numbered.PREFIX) == 0);

    LARGE.half().write(store::put);
    LARGE.half().delete(store::delete);
  }

  @Test
  void keysThatWereDeletedBeforeARestart() throws Exception {
    LARGE.write(store::put);
    reclaim();
    LARGE.delete(store::delete);
    node.kill();
    disk.occupy(disk.freeBytes() - 25 * MIB);

    startNode();

    Await.until("the space is back", () -> disk.freeBytes() > ENOUGH_BYTES);
    node.expect("PUT", "/v1/kv/after-restart", "accepted");
  }

  @Test
  void rows() throws Exception {
    Await.until("the table exists", () -> node.send("PUT", "/v1/tables/pages", "{\"families\":{\"page\":{}}}").statusCode() < 300);
    Table table = store.table("pages");
    fillDeleteAndWrite(LARGE, (name, value) -> table.set(name, "page:html", value), DISKS_FULL, table::delete);
  }

  @Test
  void registers() throws Exception {
    fillDeleteAndWrite(new Values(2_000, 1_024), store.registers()::put, "full", store.registers()::delete);
  }

  @Test
  void znodes() throws Exception {
    ZooKeeper client = new ZooKeeper("127.0.0.1:" + zooKeeperPort, 40_000, _ -> { });
    Delete delete = name -> {
      if (client.exists("/" + name, false) != null) {
        client.delete("/" + name, -1);
      }
    };
    try {
      fillDeleteAndWrite(LARGE, (name, value) -> {
        delete.run(name);
        client.create("/" + name, value, OPEN_ACL_UNSAFE, PERSISTENT);
      }, "Quota", delete);
    } finally {
      client.close();
    }
  }

  @Test
  void objects() throws Exception {
    try (S3Client client = S3Clients.ofWriter(node, s3Port)) {
      Await.value("a bucket", () -> Optional.of(client.createBucket(bucket -> bucket.bucket("photos"))));
      fillDeleteAndWrite(LARGE,
          (name, value) -> client.putObject(put -> put.bucket("photos").key(name), RequestBody.fromBytes(value)),
          "Status Code: 507", name -> client.deleteObject(delete -> delete.bucket("photos").key(name)));
    }
  }

  @Test
  void etcdsKeysThatAreCompactedAtTheRevisionOfTheirDeletion() throws Exception {
    fill(LARGE, FullDiskTest::putInEtcd, SPACE_EXCEEDED);
    assertThat(etcd.getMaintenanceClient().listAlarms().get().getAlarms()).map(AlarmMember::getAlarmType).containsExactly(AlarmType.NOSPACE);
    assertThat(node.expect("GET", "/v1/cluster", "")).contains("the disk is full");
    node.expect("GET", "/readyz/traffic", "");

    long revision = deleteInEtcd();
    etcd.getKVClient().compact(revision, CompactOption.builder().withCompactPhysical(true).build()).get();

    Await.until("the alarm ends", () -> etcd.getMaintenanceClient().listAlarms().get().getAlarms().isEmpty());
    LARGE.half().write(FullDiskTest::putInEtcd);
    List<WatchEvent> deletions = new CopyOnWriteArrayList<>();
    WatchOption fromFloor = WatchOption.builder().isPrefix(true).withRevision(revision).withPrevKV(true).withNoPut(true).build();
    try (var _ = etcd.getWatchClient().watch(PREFIX, fromFloor, response -> deletions.addAll(response.getEvents()))) {
      Await.until("a watcher at the floor gets all deletions", () -> deletions.size() == LARGE.count());
    }
  }

  @Test
  void defragFreesTheSpaceBeforeItReturns() throws Exception {
    LARGE.write(FullDiskTest::putInEtcd);
    reclaim();
    long freeBytes = disk.freeBytes();
    etcd.getKVClient().compact(deleteInEtcd()).get();

    etcd.getMaintenanceClient().defragmentMember(urlOf(etcdPort)).get();

    assertThat(disk.freeBytes() - freeBytes).isGreaterThan(LARGE.half().bytes());
  }

  @Test
  void theCommandFreesTheRecordsAndTheirLogBeforeItReturns() throws Exception {
    LARGE.write(store::put);
    LARGE.delete(store::delete);
    long freeBytes = disk.freeBytes();

    Cli.Result result = Cli.run(folder, "nodes", "reclaim", "--endpoint", node.url());

    assertThat(result.out()).as(result.err()).startsWith("n1 has reclaimed");
    assertThat(disk.freeBytes() - freeBytes).isGreaterThan(LARGE.bytes() + LARGE.half().bytes());
  }

  private static void fillDeleteAndWrite(Values values, Put put, String refusal, Delete delete) throws IOException {
    fill(values, put, refusal);
    values.delete(delete);
    values.half().write(put);
    values.half().delete(delete);
  }

  /** Afterwards the node has no garbage left, and is just too full to clear its alarm. So only a deletion can make room. */
  private static void fill(Values values, Put put, String refusal) throws IOException {
    values.write(put);
    reclaim();
    disk.occupy(disk.freeBytes() - ENOUGH_BYTES);
    Await.until("a write is refused with '%s'".formatted(refusal), () -> {
      if (isRefused(put, refusal)) {
        return true;
      }
      disk.occupy(values.bytes() / 8);
      node.send("POST", "/v1/reclaim", ""); // The node then knows its free space, even if a snapshot no longer fits.
      return false;
    });
    disk.vacate(MARGIN_BYTES);
  }

  private static boolean isRefused(Put put, String refusal) throws Exception {
    try {
      put.run("probe", new byte[1_000]);
      return false;
    } catch (Exception failure) {
      if (!failure.toString().contains(refusal)) {
        throw failure;
      }
      return true;
    }
  }

  private static void reclaim() {
    node.expect("POST", "/v1/reclaim", "");
  }

  private static void putInEtcd(String name, byte[] value) throws Exception {
    etcd.getKVClient().put(ByteSequence.from(name, UTF_8), ByteSequence.from(value)).get();
  }

  /** Returns the revision of the deletion. */
  private static long deleteInEtcd() throws Exception {
    return etcd.getKVClient().delete(PREFIX, DeleteOption.builder().isPrefix(true).build())
        .get().getHeader().getRevision();
  }

  private static String urlOf(int port) {
    return "http://127.0.0.1:" + port;
  }
}
