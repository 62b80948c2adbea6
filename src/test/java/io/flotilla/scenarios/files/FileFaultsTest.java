package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;
import tools.jackson.databind.JsonNode;

/** One cluster goes through all failures, because each start of five nodes is costly. Clients write through n1. */
@Tag("slow")
@Tag("files")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FileFaultsTest {
  private static final String BUCKET = "faults";
  private static final Random RANDOM = new Random(1);
  private static final Map<String, byte[]> STORED = new ConcurrentSkipListMap<>();

  @TempDir
  private static Path folder;
  private static FilesCluster cluster;
  private static LocalCluster nodes;
  private static S3Client s3;

  @BeforeAll
  static void start() {
    cluster = FilesCluster.start(folder.resolve("data"), 5, "flotilla.files.chunk-size=1 MiB", "flotilla.files.hold-time=12 s",
        "flotilla.files.reserve=1 MiB", "flotilla.cluster.repair-after=10 s");
    nodes = cluster.nodes();
    s3 = cluster.client("n1");
    s3.createBucket(request -> request.bucket(BUCKET));
    IntStream.range(0, 60).forEach(number -> put("first/" + number, 512 << 10));
  }

  @AfterAll
  static void stop() {
    s3.close();
    cluster.close();
  }

  @Test
  @Order(1)
  void everyChunkGetsThreeCopiesWhenANodeJoinsOneDrainsAndOneIsLost() throws Exception {
    nodes.up(6);
    Await.until("the new node has chunks", () -> !chunksOf("n6").isEmpty());

    Cli.until(result -> result.out().contains("n5 is drained."), folder, "nodes", "drain", "n5", "--endpoint=" + nodes.url("n1"));
    assertThat(statusOf("n5").path("chunks").asLong(-1)).isZero();
    Await.until("the drained node has deleted its files", () -> chunksOf("n5").isEmpty());
    nodes.complete("n1", "DELETE", "/v1/nodes/n5", "");
    nodes.kill(List.of("n5", "n6"));
    Files.move(nodes.folder().resolve("n6"), folder.resolve("lost disk"));

    Await.until("the lost node is in no chain", () -> statusOf("n6").path("chunks").asLong(-1) == 0);
    awaitThreeCopies();
    expectAllObjects();
  }

  @Test
  @Order(2)
  void flippedBitsAreNeverReturnedAndAreRepaired() throws Exception {
    byte[] damaged = STORED.get("first/10");
    List<Path> copies = copiesOf(damaged);
    assertThat(copies).hasSize(3);
    for (int i = 0; i < copies.size(); i++) {
      flip(copies.get(i), damaged, i * 100_000);
    }
    expectAllObjects();

    assertThat(check().status()).isZero();
    assertThat(copies).allSatisfy(copy -> assertThat(copy).hasSameBinaryContentAs(copies.getFirst()));
  }

  @Test
  @Order(3)
  void anObjectWithoutAGoodCopyIsRefusedAndNamed() throws Exception {
    byte[] lost = STORED.get("first/20");
    for (Path copy : copiesOf(lost)) {
      flip(copy, lost, 100);
    }

    expectError(500, "InternalError", () -> get(s3, "first/20"));
    Cli.Result check = check();
    assertThat(check.status()).isOne();
    assertThat(check.out()).contains("first/20").doesNotContain("first/21", "first/19");
    delete("first/20");
  }

  @Test
  @Order(4)
  void deletedSpaceComesBack() {
    IntStream.range(0, 30).forEach(number -> delete("first/" + 2 * number));
    long liveBytes = 3 * STORED.values().stream().mapToLong(bytes -> bytes.length).sum();

    Await.until("the disks have little more than the live bytes", () -> usedBytes() < liveBytes * 13 / 10);
    expectAllObjects();
  }

  @Test
  @Order(5)
  void writesContinueWhileNodesAreKilledOrTheirDisksFail() throws Exception {
    nodes.complete("n1", "POST", "/v1/nodes/n6/drain", "");
    nodes.complete("n1", "DELETE", "/v1/nodes/n6", "");
    AtomicBoolean isOver = new AtomicBoolean();
    CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
      for (int number = 0; !isOver.get(); number++) {
        put("second/" + number % 100, number % 10 == 0 ? 700_000 : 1_000);
        Await.pass(Duration.ofMillis(20));
      }
    }, Thread.ofVirtual()::start);
    try {
      nodes.kill("n2");
      put("without n2", 5 << 20);
      nodes.restart("n2");
      nodes.awaitReady(List.of("n2"));
      nodes.failWrites("n3");
      put("without n3", 5 << 20);
    } finally {
      isOver.set(true);
      nodes.allowWrites("n3");
    }
    writer.get();
    nodes.awaitReady(nodes.aliveIds());
    awaitThreeCopies();
    expectAllObjects();
  }

  @Test
  @Order(6)
  void fullDisksRefuseWritesAndTakeDeletions() throws Exception {
    nodes.kill(nodes.aliveIds());
    Cli.Result up = Cli.run(folder, "up", "--detach", "--data", nodes.folder().toString(), "-Dflotilla.files.reserve=1000000 GiB");
    nodes = LocalCluster.of(nodes.folder());
    cluster.close();
    cluster = new FilesCluster(nodes);
    assertThat(up.status()).as(up.err()).isZero();

    expectError(507, "InsufficientStorage", () -> put("first/1", 10));
    assertThat(List.of(probe("cluster"), probe("cluster/read"))).containsExactly(503, 200);
    delete("first/3");
    expectAllObjects();
  }

  @Test
  @Order(7)
  void aNodeWithoutALeaderAsksItsClientsToSlowDown() throws IOException {
    nodes.kill(List.of("n2", "n3", "n4"));

    try (S3Client once = cluster.clientBuilder("n1").overrideConfiguration(all -> all.retryStrategy(retry -> retry.maxAttempts(1))).build()) {
      expectError(503, "SlowDown", () -> once.putObject(request -> request.bucket(BUCKET).key("late"), RequestBody.fromString("x")));
    }
    assertThat(List.of(probe("live"), probe("ready"))).containsExactly(200, 503);
  }

  private static int probe(String name) throws IOException {
    return ((HttpURLConnection) cluster.endpoint("n1").resolve("/minio/health/" + name).toURL().openConnection()).getResponseCode();
  }

  private static void put(String key, int sizeBytes) {
    byte[] bytes = new byte[sizeBytes];
    RANDOM.nextBytes(bytes);
    s3.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(bytes));
    STORED.put(key, bytes);
  }

  private static byte[] get(S3Client client, String key) {
    return client.getObjectAsBytes(request -> request.bucket(BUCKET).key(key)).asByteArrayUnsafe();
  }

  private static void delete(String key) {
    s3.deleteObject(request -> request.bucket(BUCKET).key(key));
    STORED.remove(key);
  }

  private static void expectAllObjects() {
    for (String node : nodes.aliveIds()) {
      try (S3Client client = cluster.client(node)) {
        STORED.forEach((key, bytes) -> assertThat(Arrays.mismatch(get(client, key), bytes)).as("%s at %s", key, node).isEqualTo(-1));
      }
    }
  }

  private static void expectError(int status, String code, Runnable call) {
    assertThatThrownBy(call::run).isInstanceOfSatisfying(S3Exception.class,
        error -> assertThat(error.statusCode() + " " + error.awsErrorDetails().errorCode()).isEqualTo(status + " " + code));
  }

  private static Cli.Result check() throws IOException, InterruptedException {
    return Cli.run(folder, "files", "check", "--endpoint=" + nodes.url("n1"), "--data=" + nodes.folder());
  }

  private static JsonNode status() throws IOException {
    return nodes.expect(200, "GET", "/v1/files", "");
  }

  private static JsonNode statusOf(String node) throws IOException {
    return status().path("nodes").valueStream().filter(entry -> entry.path("id").asString().equals(node)).findAny().orElseThrow();
  }

  private static void awaitThreeCopies() {
    Await.until("each chunk has three members, and three files", () -> {
      JsonNode status = status();
      Collection<Long> copies = allChunks().stream().collect(Collectors.groupingBy(Path::getFileName, Collectors.counting())).values();
      return status.path("shortChains").asLong(-1) == 0 && status.findValues("pendingCopies").stream().allMatch(count -> count.asLong() == 0)
          && copies.size() == status.path("chunks").asInt() && copies.stream().allMatch(count -> count == 3);
    });
  }

  private static List<Path> allChunks() {
    return nodes.aliveIds().stream().flatMap(node -> chunksOf(node).stream()).toList();
  }

  private static List<Path> chunksOf(String node) {
    return Stream.of(nodes.folder().resolve(node).resolve("files").toFile().listFiles(File::isDirectory))
        .flatMap(subfolder -> Stream.of(subfolder.listFiles((_, name) -> name.endsWith(".chunk")))).map(File::toPath).toList();
  }

  /** Without the holes of the files, which Java cannot see. */
  private static long usedBytes() throws IOException, InterruptedException {
    List<String> du = Stream.concat(Stream.of("du", "-k", "-c"), allChunks().stream().map(Path::toString)).toList();
    String total = Cli.run(new ProcessBuilder(du).directory(folder.toFile())).out().lines().toList().getLast();
    return 1024 * Long.parseLong(total.replaceFirst("\\s.*", ""));
  }

  /** The files that have the start of the object. */
  private static List<Path> copiesOf(byte[] object) throws IOException {
    List<Path> copies = new ArrayList<>();
    for (Path chunk : allChunks()) {
      if (positionIn(chunk, object, 0) >= 0) {
        copies.add(chunk);
      }
    }
    return copies;
  }

  private static int positionIn(Path chunk, byte[] object, int index) throws IOException {
    return Files.readString(chunk, StandardCharsets.ISO_8859_1).indexOf(new String(object, index, 16, StandardCharsets.ISO_8859_1));
  }

  private static void flip(Path chunk, byte[] object, int index) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(chunk.toFile(), "rw")) {
      file.seek(positionIn(chunk, object, index));
      file.write(object[index] ^ 1);
    }
  }
}
