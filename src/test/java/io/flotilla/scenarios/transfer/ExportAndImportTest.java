package io.flotilla.scenarios.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** All tests share one node with two groups, access control, and small limits. Each test has its own prefix. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("tools")
class ExportAndImportTest {
  private static final int MAX_VALUE_BYTES = 100_000;
  private static final String PUT = "\"op\":\"put\"";

  private Path folder;
  private LocalCluster cluster;
  private String token;

  @BeforeAll
  void start(@TempDir Path temporary) throws IOException {
    folder = temporary;
    cluster = LocalCluster.start(folder.resolve(".flotilla"), 1, "--groups=2", LocalCluster.PATIENT, "flotilla.access=on",
        "flotilla.cluster.balance=off", "flotilla.kv.max-value-size=" + MAX_VALUE_BYTES,
        "flotilla.http.max-batch-size=100000");
    cluster.expect(200, "PUT", "/v1/access/importer", "{'write':['t/']}");
    token = cluster.expect(201, "POST", "/v1/access/importer/tokens", "{}").path("token").asString();
    JsonNode shard = cluster.expect(200, "GET", "/v1/shards?key=t/all/5", "").at("/shards/0");
    JsonNode halves =
        cluster.expect(200, "POST", "/v1/shards/%s/split".formatted(shard.path("id").asString()), "{'at':'t/all/5'}");
    cluster.complete("n1", "POST", "/v1/shards/%s/move".formatted(halves.findValuesAsString("id").getLast()),
        "{\"group\":\"%s\"}".formatted(shard.path("group").asString().equals("g1") ? "g2" : "g1"));
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void anExportHasWhatWasImportedAndMarksLeases() throws Exception {
    Random random = new Random(1);
    Map<String, byte[]> keys = new TreeMap<>();
    for (int i = 0; i < 2_500; i++) {
      byte[] value = new byte[i % 500 == 0 ? MAX_VALUE_BYTES : random.nextInt(200)];
      random.nextBytes(value);
      keys.put("t/all/%s größe+%%2F?/../append".formatted(i), value);
    }
    String lines =
        keys.entrySet().stream().map(entry -> line(entry.getKey(), entry.getValue())).collect(Collectors.joining());
    Files.writeString(folder.resolve("all.jsonl"), lines);

    Cli.Result result = shell("""
        ./flotilla kv import all.jsonl
        ./flotilla kv put --ttl 1h t/all/leased 1 > /dev/null
        ./flotilla kv export --prefix t/all/ | tee export.jsonl | ./flotilla kv import --overwrite --skip-leased -
        """);

    assertThat(result.out()).as(result.err()).isEqualTo("""
        Imported 2,500 keys: 2,500 created, 0 replaced, 0 unchanged.
        Imported 2,500 keys: 0 created, 0 replaced, 2,500 unchanged.
        Skipped 1 key with a lease.
        """);
    assertThat(Files.readString(folder.resolve("export.jsonl")))
        .startsWith(lines.replaceFirst("}", ",\"first\":true}") + "{\"key\":\"t/all/leased\",\"value\":\"MQ==\",\"lease\":\"")
        .endsWith("\",\"last\":true}\n");
  }

  @Test
  void aProtectedBackupKeepsItsTimesToLiveAndItsAccessControl() throws Exception {
    for (String key : List.of("a", "b")) {
      cluster.expect(200, "PUT", "/v1/kv/t/saved/%s?ttl=12h".formatted(key), "secret");
    }
    int port = LocalCluster.freePorts(8);
    String up = "./flotilla up --detach --nodes 1 --http-port %d --data ".formatted(port);
    try {
      Cli.Result result = Cli.script(folder, """
          exec 2>&1
          ./flotilla backup create saved.gz
          ./flotilla backup restore saved.gz --prefix t/saved/ --as t/again/
          %1$s restored --restore saved.gz
          curl -s -o /dev/null -w 'status %%{http_code}\\n' http://127.0.0.1:%2$d/v1/kv/t/saved/a
          ./flotilla down --data restored
          %1$s open
          ./flotilla backup restore saved.gz --data open || echo refused
          ./flotilla kv import saved.gz --data open || echo refused
          ./flotilla backup restore saved.gz --data open --allow-open
          """.formatted(up, port));

      assertThat(result.out()).containsSubsequence("2 created", "access control is on", "Restored", "status 401",
          "add --allow-open", "refused", "add --allow-open", "refused", "Restored");
    } finally {
      Cli.script(folder, "./flotilla down --data restored; ./flotilla down --data open");
    }
    String lease = cluster.expect(200, "GET", "/v1/kv?prefix=t/again/&delimiter=%7C", "").at("/items/1/lease").asString();
    assertThat(cluster.expect(200, "GET", "/v1/leases/" + lease, "").path("ttl").asString()).matches("4\\d{7}ms|4\\d{4}s|7\\d\\dm");
  }

  @Test
  void aProblemInTheLastLineLeavesTheClusterUnchanged() throws Exception {
    cluster.expect(200, "PUT", "/v1/kv/t/refused/old", "old");
    Map<String, String> messages = Map.of(
        "{\"key\":\"t/refused/x\",\"value\":\"?\"}", "value is not base64",
        line("t/refused/0", new byte[0]), "the key 't/refused/0' is also at line 1: must appear only once",
        line("other", new byte[0]), "your user has no permission to write the key 'other'",
        line("t/refused/x", new byte[MAX_VALUE_BYTES + 1]),
            "value has 100001 bytes: must have at most 100000 (flotilla.kv.max-value-size)",
        line("t/refused/old", new byte[0]),
            "the key 't/refused/old' exists with another value; use --overwrite to replace existing values");

    for (Map.Entry<String, String> last : messages.entrySet()) {
      Files.writeString(folder.resolve("bad.jsonl"), lines("t/refused/", 1_100) + last.getKey());
      assertThat(shell("./flotilla kv import bad.jsonl"))
          .isEqualTo(new Cli.Result(1, "", "bad.jsonl: line 1101: " + last.getValue() + "\nNothing was imported.\n"));
    }
    assertThat(items("t/refused/")).hasSize(1);
  }

  @Test
  void aKeyThatAppearsMeanwhileIsReplacedOnlyWithOverwrite() throws Exception {
    Files.writeString(folder.resolve("race.jsonl"), lines("t/race/", 1_100));
    try (Relay relay = new Relay(cluster.url("n1"), request -> {
      if (request.contains(PUT) && request.contains("t/race/1050")) {
        cluster.expect(200, "PUT", "/v1/kv/t/race/1050", "theirs");
      }
      return Relay.Fate.ANSWERED;
    })) {
      Cli.Result stopped = shell("./flotilla kv import race.jsonl --endpoint " + relay.url());

      assertThat(stopped.status()).isOne();
      assertThat(stopped.err())
          .contains("line 1051: another client has written the key 't/race/1050'", "after at least 1,000 of 1,100 keys");
    }
    assertThat(cluster.get("n1", "/v1/kv/t/race/1050").body()).isEqualTo("theirs");

    assertThat(shell("./flotilla kv import race.jsonl --overwrite --json").out())
        .startsWith("{\"created\":99,\"replaced\":1,\"unchanged\":1000,");
    assertThat(cluster.get("n1", "/v1/kv/t/race/1050").body()).isEqualTo("1");
  }

  @Test
  void aWriteWhoseAnswersAreLostIsAppliedOnce() throws Exception {
    Files.writeString(folder.resolve("lost.jsonl"), lines("t/lost/", 10));
    AtomicInteger writes = new AtomicInteger();
    try (Relay relay = new Relay(cluster.url("n1"),
        request -> request.contains(PUT) && writes.incrementAndGet() <= 3 ? Relay.Fate.APPLIED_WITHOUT_ANSWER
            : Relay.Fate.ANSWERED)) {
      Cli.Result result = shell("./flotilla kv import lost.jsonl --overwrite --endpoint " + relay.url());

      assertThat(result.out()).startsWith("Imported 10 keys: 10 created");
      assertThat(writes).hasValueGreaterThan(3);
    }
    assertThat(items("t/lost/")).hasSize(10).allMatch(item -> item.path("version").asLong() == 1);
  }

  @Test
  void anImportThatIsTerminatedSaysHowFarItGot() throws Exception {
    Path input = Files.writeString(folder.resolve("stopped.jsonl"), lines("t/stopped/", 1_100));
    Path tokenFile = Files.writeString(folder.resolve("token"), token);
    Path output = folder.resolve("stopped.out");
    try (Relay relay = new Relay(cluster.url("n1"), request ->
        request.contains(PUT) && request.contains("t/stopped/1050") ? Relay.Fate.APPLIED_WITHOUT_ANSWER
            : Relay.Fate.ANSWERED)) {
      Process process =
          Cli.start(folder, output, "kv", "import", input.toString(), "--endpoint", relay.url(), "--token-file",
              tokenFile.toString());
      Await.until("the last batch is applied", () -> items("t/stopped/").size() == 1_100);
      process.toHandle().destroy();

      assertThat(process.waitFor()).isNotZero();
    }
    assertThat(output).content().contains("Interrupted.", "The import has stopped after at least 1,000 of 1,100 keys.");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux's /dev/full")
  void anExportThatFailsCannotBeTakenForAWholeOne() throws Exception {
    Files.writeString(folder.resolve("pages.jsonl"), IntStream.range(0, 12)
        .mapToObj(i -> line("t/pages/" + i, new byte[MAX_VALUE_BYTES])).collect(Collectors.joining()));
    try (Relay relay = new Relay(cluster.url("n1"),
        request -> request.contains("cursor=") ? Relay.Fate.FORBIDDEN : Relay.Fate.ANSWERED)) {
      Cli.Result result = shell("""
          ./flotilla kv import pages.jsonl > /dev/null
          ./flotilla kv export --prefix t/pages/ > /dev/full; echo $?
          ./flotilla kv export --prefix t/pages/ --endpoint %s > cut.jsonl; echo $?
          ./flotilla kv import cut.jsonl; echo $?
          """.formatted(relay.url()));

      assertThat(result.out()).isEqualTo("1\n1\n1\n");
      assertThat(result.err()).contains("cannot write to standard output", "cut.jsonl: line 10: the JSON is truncated")
          .doesNotContain("Exported");
    }
  }

  @Test
  void theKeysOfARealEtcdAreImported() throws Exception {
    assumeTrue(System.getenv().containsKey("FLOTILLA_REQUIRE_ETCD")
        || shell("command -v etcd && command -v etcdctl").status() == 0,
        "needs etcd and etcdctl");
    int port = LocalCluster.freePorts(2);
    String clients = "http://127.0.0.1:" + port;
    String peers = "http://127.0.0.1:" + (port + 1);
    ProcessBuilder server = new ProcessBuilder("etcd", "--data-dir", folder.resolve("etcd").toString(),
        "--listen-client-urls", clients, "--advertise-client-urls", clients,
        "--listen-peer-urls", peers, "--initial-advertise-peer-urls", peers, "--initial-cluster", "default=" + peers);
    Process etcd = server.redirectErrorStream(true).redirectOutput(folder.resolve("etcd.log").toFile()).start();
    try {
      String settings = "set -e; export ETCDCTL_ENDPOINTS=%s ETCDCTL_COMMAND_TIMEOUT=60s\n".formatted(clients);
      Await.until("etcd takes a write", () -> shell(settings + "etcdctl put t/etcd/empty ''").status() == 0);

      Cli.Result result = shell(settings + """
          {
            printf '\\377\\000' | etcdctl put t/etcd/größe
            etcdctl put t/etcd/leased 1 --lease "$(etcdctl lease grant 600 | cut -d ' ' -f 2)"
            etcdctl put "$(printf '\\377')" 'not UTF-8'
          } > /dev/null
          etcdctl get '' --prefix -w json | ./flotilla kv import --from etcd --skip-leased - || echo refused
          etcdctl get '' --prefix -w json | ./flotilla kv import --from etcd --skip-leased --prefix t/ -
          ./flotilla kv export --prefix t/etcd/
          """);

      assertThat(result.err()).contains("standard input: line 1, entry 4: key '\\xff' is not UTF-8");
      assertThat(result.out()).isEqualTo("""
          refused
          Imported 2 keys: 2 created, 0 replaced, 0 unchanged.
          Skipped 1 key outside the prefix.
          Skipped 1 key with a lease.
          {"key":"t/etcd/empty","value":"","first":true}
          {"key":"t/etcd/größe","value":"/wA=","last":true}
          """);
    } finally {
      etcd.destroyForcibly().waitFor();
    }
  }

  /** Leaves out the lines about progress and retries, which a slow machine adds. */
  private Cli.Result shell(String script) throws IOException, InterruptedException {
    Cli.Result result = Cli.script(folder, "export FLOTILLA_ACCESS_TOKEN=" + token + "\n" + script);
    return new Cli.Result(result.status(), result.out(),
        result.err().replaceAll("(?m)^(reading:|checking:|writing:|trying again) .*\n", ""));
  }

  private JsonNode items(String prefix) throws IOException {
    return cluster.expect(200, "GET", "/v1/kv?limit=10000&prefix=" + prefix, "").path("items");
  }

  private static String lines(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> line(prefix + i, new byte[] {'1'})).collect(Collectors.joining());
  }

  private static String line(String key, byte[] value) {
    return "{\"key\":\"%s\",\"value\":\"%s\"}\n".formatted(key, Base64.getEncoder().encodeToString(value));
  }
}
