package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.KeyLines;
import io.flotilla.kv.SavedKey;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.traffic.CountingLoad;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A store goes from one node to 16 groups on five nodes, is saved there while nodes die, and goes back to one node. */
@Tag("slow")
@Tag("tools")
class BackupTest {
  private static final int GROUPS = 16;
  private static final int KEYS = 3_000;
  private static final int BATCH_KEYS = 500;
  private static final String LOCK = "/v1/locks/%7Bjob%7Dlock";

  @TempDir
  private Path folder;

  /** What the clients of the first cluster still have after its end. */
  private record Former(long lockToken, String watchId, String lease) {}

  @Test
  void backupsAreOfOneMomentAndRestoreToAnySize() throws Exception {
    Former former;
    try (LocalCluster first = LocalCluster.start(folder.resolve("first"), 1, LocalCluster.PATIENT)) {
      former = fill(first);
      assertThat(backup(first, "create", "first.gz").out()).contains("3,001 keys", "1 user");
    }
    try (LocalCluster large = LocalCluster.start(folder.resolve("large"), 5, "--groups=" + GROUPS, LocalCluster.PATIENT)) {
      refuseADamagedFile(large);
      assertThat(backup(large, "restore", "first.gz").err()).contains("tokens are left out");
      assertThat(large.expect(200, "GET", "/v1/shards", "").findValuesAsString("group").stream().distinct()).hasSize(GROUPS);
      refuseFormerClients(large, former);
      assertThat(run(large, "restore", "first.gz").err()).contains("already been restored");
      saveDuringFailures(large);
    }
    try (LocalCluster last = LocalCluster.start(folder.resolve("last"), 1, LocalCluster.PATIENT)) {
      restoreDespiteACrash(last);
      assertThat(run(last, "restore", "first.gz").err()).contains("the cluster is not empty");
      last.expect(409, "POST", "/v1/restore/1/finish", "{'keys':0}");
      backup(last, "create", "last.gz");
      assertThat(recordsOf("last.gz")).isEqualTo(recordsOf("large.gz")).containsAll(recordsOf("first.gz"));
    }
  }

  private static Former fill(LocalCluster cluster) throws IOException {
    String value = Base64.getEncoder().encodeToString(new byte[1_000]);
    for (int from = 0; from < KEYS; from += BATCH_KEYS) {
      cluster.expect(200, "POST", "/v1/batch", IntStream.range(from, from + BATCH_KEYS)
          .mapToObj(i -> "{'op':'put','key':'key/%02d/%d','value':'%s'}".formatted(i % 100, i, value))
          .collect(Collectors.joining(",", "{'ops':[", "]}")));
    }
    cluster.complete("n1", "PUT", "/v1/access/shop", "{'write':['key/']}");
    cluster.expect(201, "POST", "/v1/access/shop/tokens", "{}");
    return new Former(cluster.expect(200, "POST", LOCK, "{'ttl':'1h'}").path("token").asLong(),
        cluster.expect(200, "GET", "/v1/watch?prefix=key/&wait=0s", "").path("next").asString(),
        cluster.expect(200, "PUT", "/v1/kv/leased?ttl=1h", "1").path("lease").asString());
  }

  private void refuseADamagedFile(LocalCluster cluster) throws IOException, InterruptedException {
    byte[] whole = Files.readAllBytes(folder.resolve("first.gz"));
    Files.write(folder.resolve("cut.gz"), Arrays.copyOf(whole, whole.length / 2));
    Cli.Result refusal = run(cluster, "restore", "cut.gz");
    assertThat(refusal.status()).isEqualTo(1);
    assertThat(refusal.err()).matches("(?s)cut.gz: line \\d+: the file is truncated.*");
    assertThat(cluster.expect(200, "GET", "/v1/kv", "").path("items")).isEmpty();
    assertThat(cluster.expect(200, "GET", "/v1/shards", "").path("shards")).hasSize(1);
  }

  private static void refuseFormerClients(LocalCluster cluster, Former former) throws IOException {
    assertThat(cluster.expect(200, "POST", LOCK, "{'ttl':'1h'}").path("token").asLong()).isGreaterThan(former.lockToken());
    cluster.expect(412, "POST", "/v1/batch",
        "{'if':[{'lock':'{job}lock','token':%d}],'then':[{'op':'delete','key':'leased'}]}".formatted(former.lockToken()));
    cluster.expect(410, "GET", "/v1/watch?prefix=key/&wait=0s&after=" + former.watchId(), "");
    cluster.expect(404, "POST", "/v1/leases/" + former.lease() + "/keepalive", "");
    cluster.expect(200, "GET", "/v1/kv/leased", "");
    JsonNode shop = cluster.expect(200, "GET", "/v1/access", "").at("/names/0");
    assertThat(shop.path("name").asString()).isEqualTo("shop");
    assertThat(shop.path("tokens")).isEmpty();
  }

  /** Each round begins a move and a backup, and the later ones kill a node at about the same time. */
  private void saveDuringFailures(LocalCluster cluster) throws IOException, InterruptedException {
    try (CountingLoad load = new CountingLoad(cluster)) {
      for (int round = 0; round < Integer.getInteger("backup.rounds", 6); round++) {
        long count = load.awaitProgress();
        List<String> nodes = cluster.aliveIds();
        CompletableFuture<Void> move =
            CompletableFuture.runAsync(() -> moveAnyShard(cluster, nodes.getLast()), Thread::startVirtualThread);
        Path file = folder.resolve("round" + round + ".gz");
        CompletableFuture<Void> saved = CompletableFuture.runAsync(() -> download(cluster, file), Thread::startVirtualThread);
        boolean kills = round % 6 == 4;
        if (kills) {
          cluster.kill(nodes.getFirst());
        }
        CompletableFuture.allOf(move, saved).join();
        CountingLoad.check(valuesOf(file), count);
        if (round % 6 == 5) {
          List<String> dead = cluster.ids().stream().filter(id -> !nodes.contains(id)).toList();
          cluster.restart(dead);
          cluster.awaitReady(dead);
        }
      }
    }
    Cli.until(result -> result.status() == 0, folder, "backup", "create", "large.gz", "--data", cluster.folder().toString());
    CountingLoad.check(valuesOf(folder.resolve("large.gz")), 1);
  }

  /** The move may be refused or cancelled, because nodes die. */
  private static void moveAnyShard(LocalCluster cluster, String node) {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    Await.until("a shard has moved", () -> {
      String shard = new ObjectMapper().readTree(cluster.get(node, "/v1/shards?key=key/%02d".formatted(random.nextInt(100))).body())
          .at("/shards/0/id").asString();
      return cluster.sendJson(node, "POST", "/v1/shards/" + shard + "/move",
          "{\"group\":\"g%d\"}".formatted(1 + random.nextInt(GROUPS)))
          .statusCode() == 200;
    });
  }

  private static void download(LocalCluster cluster, Path file) {
    Await.until("a backup is complete", () -> {
      HttpRequest request = cluster.request(cluster.aliveIds().getFirst(), "/v1/backup?id=test").build();
      try (HttpClient http = HttpClient.newHttpClient()) {
        Files.deleteIfExists(file);
        return http.send(request, HttpResponse.BodyHandlers.ofFile(file)).statusCode() == 200;
      }
    });
  }

  /** Sends the first steps of a restore by hand, and lets the command continue after the node was killed. */
  private void restoreDespiteACrash(LocalCluster cluster) throws IOException, InterruptedException {
    List<SavedKey> keys = keysOf(folder.resolve("large.gz"));
    JsonNode file = new ObjectMapper().readTree(Cli.run(folder, "backup", "verify", "--json", "large.gz").out());
    BiFunction<Integer, Long, String> begin = (valueBytes, bytes) ->
        "{'sha256':%s,'time':%s,'revision':%s,'keys':%s,'largestValueBytes':%d,'parts':[{'start':'','bytes':%d}]}"
            .formatted(file.path("sha256"), file.path("time"), file.path("revision"), keys.size(), valueBytes, bytes);
    assertThat(cluster.expect(409, "POST", "/v1/restore", begin.apply(1, 1L << 48)).toString()).contains("which has room for");
    assertThat(cluster.expect(409, "POST", "/v1/restore", begin.apply(1 << 30, 1L)).toString()).contains("max-value-size");
    String fromTheFuture = begin.apply(1, 1L).replace(file.path("time").asString(), "2999-01-01T00:00:00Z");
    assertThat(cluster.expect(409, "POST", "/v1/restore", fromTheFuture).toString()).contains("clock");

    String continueOnly = "/v1/restore?continue-only=true";
    assertThat(cluster.expect(409, "POST", continueOnly, begin.apply(1, 1L)).toString()).contains("no restore is in progress");
    long id = cluster.expect(200, "POST", "/v1/restore", begin.apply(1, 1L)).path("id").asLong();
    assertThat(cluster.expect(200, "POST", continueOnly, begin.apply(1, 1L)).path("id").asLong()).isEqualTo(id);
    cluster.expect(200, "POST", "/v1/restore/" + id + "/keys", new String(KeyLines.write(keys.getFirst()), StandardCharsets.UTF_8));
    cluster.kill("n1");
    cluster.restart("n1");
    cluster.awaitReady(cluster.ids());
    assertThat(run(cluster, "restore", "first.gz").err()).contains("another backup", file.path("sha256").asString());
    assertThat(backup(cluster, "restore", "large.gz").err()).contains("Continuing after 1 key.");
  }

  private Cli.Result backup(LocalCluster cluster, String command, String file) throws IOException, InterruptedException {
    Cli.Result result = run(cluster, command, file);
    assertThat(result.status()).as(result.err()).isZero();
    return result;
  }

  private Cli.Result run(LocalCluster cluster, String command, String file) throws IOException, InterruptedException {
    return Cli.run(folder, "backup", command, file, "--data", cluster.folder().toString());
  }

  private static Map<String, String> valuesOf(Path file) throws IOException {
    Map<String, String> values = new HashMap<>();
    keysOf(file).forEach(saved -> values.put(saved.key().toString(), new String(saved.value(), StandardCharsets.UTF_8)));
    assertThat(values.keySet().stream().filter(key -> key.matches("key/../.*"))).hasSize(KEYS);
    return values;
  }

  /** Everything about each key but the id and the time of its lease, which a restore changes. */
  private List<String> recordsOf(String file) throws IOException {
    return keysOf(folder.resolve(file)).stream().map(saved -> List.of(saved.key(), Arrays.hashCode(saved.value()), saved.version(),
        saved.revision(), saved.createdRevision(), saved.lease().map(SavedKey.Lease::ttl)).toString()).toList();
  }

  private static List<SavedKey> keysOf(Path file) throws IOException {
    List<SavedKey> keys = new ArrayList<>();
    try (BackupReader reader = BackupReader.open(Files.newInputStream(file))) {
      for (Optional<SavedKey> saved = reader.next(); saved.isPresent(); saved = reader.next()) {
        keys.add(saved.get());
      }
    }
    return keys;
  }
}
