package io.flotilla.scenarios.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.flotilla.codec.Level;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.files.node.NamespaceClient;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.NodeProcess;
import io.flotilla.scenarios.cluster.Program;
import io.flotilla.scenarios.cluster.Release;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Until an upgrade is finished, a node can go back to the last release, also with records on disk of each service. */
@Tag("slow")
@Tag("release")
class SnapshotsOfLastReleaseTest {
  private static final Numbered VALUES = new Numbered(40_000);
  private static final Numbered METADATA = new Numbered(1_900);
  private static final int RECORDS_PER_STEP = 80;
  private static final int MAX_RECORDS = 10_000;
  private static final String BUCKET = "photos";

  private interface Put {
    void run(String key, String value) throws Exception;
  }

  private interface Get {
    String run(String key) throws Exception;
  }

  /** A service whose records can spill. */
  private static final class Service {
    private final Pattern spilled;
    private final Numbered values;
    private final Put put;
    private final Get get;
    private int count;

    Service(String group, Numbered values, Put put, Get get) {
      this.spilled = Pattern.compile(group + " t\\d+ saved a snapshot");
      this.values = values;
      this.put = put;
      this.get = get;
    }

    void writeUntilSpilled(NodeProcess node) throws IOException {
      do {
        assertThat(count).as("the records that were written without: %s", spilled).isLessThan(MAX_RECORDS);
        IntStream.range(count, count + RECORDS_PER_STEP).parallel().forEach(number -> Await.until("a record is written", () -> {
          put.run(Numbered.key(number), values.value(number));
          return true;
        }));
        count += RECORDS_PER_STEP;
      } while (!spilled.matcher(node.log()).find());
    }

    void check() {
      IntStream.range(0, count).parallel().forEach(number -> {
        String found = Await.value("a record is read", () -> Optional.of(get.run(Numbered.key(number))));
        assertThat(found.equals(values.value(number))).as(Numbered.key(number)).isTrue();
      });
    }
  }

  @TempDir
  private Path folder;

  @Test
  void bothVersionsOpenTheRecordsThatTheOtherHasSpilled() throws Exception {
    Release release = Release.ofLevel(Level.FLOOR);
    int port = LocalCluster.freePorts(4);
    try (NodeProcess node = new NodeProcess(folder, "n1", port);
        Client etcd = Client.builder().endpoints("http://127.0.0.1:" + (port + 2)).build()) {
      String config = NodeProcess.listed("initial-nodes", List.of(node)) + """
          flotilla { cluster.groups = 1, kv.records-in-memory = 1 MiB, etcd.port = %d }
          flotilla.files { enabled = on, replication-factor = 1, reserve = 0, s3.port = %d }
          """.formatted(port + 2, port + 3);
      node.start(release, "n1", config);
      Await.until("the cluster has raised itself", () -> node.json("GET", "/v1/cluster/upgrade", "").path("finished").asBoolean());
      node.awaitReady();
      try (S3Client s3 = S3Clients.ofWriter(node, port + 3)) {
        Await.value("a bucket", () -> Optional.of(s3.createBucket(bucket -> bucket.bucket(BUCKET))));
        List<Service> services = List.of(objects(s3), keys(node), keysOf(etcd));
        spillAndKill(node, services);
        node.start("n1", config);
        spillAndKill(node, services);
        readAllTablesWith(release, services.size());
        node.start(release, "n1", config);
        spillAndKill(node, services);
        node.start("n1", config);
        spillAndKill(node, services);
        readAllTablesWith(release, services.size());
      }
    }
  }

  private static Service objects(S3Client s3) {
    return new Service(NamespaceClient.GROUP, METADATA,
        (key, value) -> s3.putObject(put -> put.bucket(BUCKET).key(key).metadata(Map.of("note", value)), RequestBody.empty()),
        key -> s3.headObject(head -> head.bucket(BUCKET).key(key)).metadata().get("note"));
  }

  private static Service keys(NodeProcess node) {
    return new Service("g1", VALUES, (key, value) -> node.expect("PUT", "/v1/kv/" + key, value),
        key -> node.expect("GET", "/v1/kv/" + key, ""));
  }

  private static Service keysOf(Client etcd) {
    return new Service(EtcdGroup.ID, VALUES,
        (key, value) -> etcd.getKVClient().put(ByteSequence.from(key, UTF_8), ByteSequence.from(value, UTF_8)).get(1, TimeUnit.MINUTES),
        key -> etcd.getKVClient().get(ByteSequence.from(key, UTF_8)).get(1, TimeUnit.MINUTES).getKvs().getFirst().getValue().toString(UTF_8));
  }

  private static void spillAndKill(NodeProcess node, List<Service> services) throws IOException {
    node.awaitReady();
    for (Service service : services) {
      service.writeUntilSpilled(node);
    }
    services.forEach(Service::check);
    node.kill();
  }

  /** A node reads only the blocks that it needs. Tables that the kill has left unfinished are in folders that the next start empties. */
  private void readAllTablesWith(Release release, int spilledGroups) throws Exception {
    Path tests = Path.of(TableReader.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-cp", release.classPath(Program.NODE) + File.pathSeparator + tests, TableReader.class.getName()));
    Path database = folder.resolve("n1/rocksdb");
    Path snapshots = database.resolve("records/snapshots");
    try (Stream<Path> ofJournal = Files.list(database); Stream<Path> ofRecords = Files.walk(snapshots)) {
      List<Path> tables = Stream.concat(ofJournal, ofRecords).filter(file -> file.toString().endsWith(".sst")).toList();
      assertThat(tables.stream().map(Path::getParent).distinct()).contains(database).hasSizeGreaterThan(spilledGroups);
      tables.forEach(table -> command.add(table.toString()));
    }

    Cli.Result result = Cli.run(new ProcessBuilder(command).directory(folder.toFile()));

    assertThat(result.status()).as(result.err()).isZero();
  }
}
