package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.Topic;
import io.flotilla.kv.WatchId;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.transaction.Outcome;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.simulation.kv.Bank;
import io.flotilla.simulation.kv.ListHistory;
import io.flotilla.tls.LocalClusterSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Transactions over four groups on real nodes. {@code -Dtransactions.rounds=N} repeats the failures. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("store")
class TransactionsTest {
  private static final int GROUPS = 4;
  private static final Bank BANK = new Bank(IntStream.range(0, 100).mapToObj("%02d$"::formatted).toList());
  private static final List<String> LISTS = IntStream.range(0, 10).mapToObj(number -> number + "5list").toList();

  private final Random random = new Random();
  private LocalCluster cluster;
  private CoordinationClient client;
  private volatile boolean isEnding;
  /** The clients then leave most of the processor time to that process. */
  private volatile boolean isProcessStarting;

  /** A process that transfers until it is killed. Its arguments are the contacts. */
  static final class Victim {
    private Victim() {}

    static void main(String[] contacts) {
      CoordinationClient own = KvClients.connect(List.of(contacts), ConfigFactory.load());
      IntStream.range(0, 4).forEach(_ -> Thread.ofPlatform().start(() -> {
        while (true) {
          System.out.println(transfer(own));
        }
      }));
    }
  }

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    cluster = LocalCluster.start(folder.resolve("cluster"), 3, "flotilla.cluster.balance=off", LocalCluster.PATIENT);
    for (int number = 2; number <= GROUPS; number++) {
      cluster.expect(201, "POST", "/v1/groups", "{'id':'g%d'}".formatted(number));
      int start = 25 * (number - 1);
      cluster.expect(200, "POST", shardOf(start) + "/split", "{'at':'%d'}".formatted(start));
      move(start, number);
    }
    client = KvClients.connect(cluster.contacts(), cluster.clientConfig());
  }

  @AfterAll
  void stop() {
    cluster.close();
    client.close();
  }

  @Test
  void aRefusedBatchChangesNothing() throws IOException {
    String put = "{'op':'put','key':'0a','value':''}";
    assertThat(batch(200, "{'then':[%s,{'op':'put','key':'9a','value':''}]}".formatted(put)).at("/results/1")).hasToString("{\"version\":1,\"length\":0}");
    cluster.expect(200, "PUT", "/v1/kv/0large", "x".repeat(600_000));
    cluster.expect(200, "PUT", "/v1/kv/9large", "x".repeat(600_000));

    assertThat(batch(412, "{'if':[{'key':'9a','absent':true}],'then':[%s]}".formatted(put)).path("version").asInt()).isEqualTo(1);
    assertThat(batch(412, "{'then':[%s,{'op':'delete','key':'9a','version':7}]}".formatted(put)).path("failedOp").asInt()).isEqualTo(1);
    assertThat(batch(400, "{'if':[{'prefix':'2','count':0,'revision':0}],'then':[%s]}".formatted(put)).path("detail").asString()).contains("'25'");
    batch(413, "{'then':[%s,{'op':'get','key':'0large'},{'op':'get','key':'9large'}]}".formatted(put));

    assertThat(batch(200, "{'then':[{'op':'get','key':'0a'},{'op':'delete','key':'0large'},{'op':'delete','key':'9large'}]}")
        .at("/results/0/version").asInt()).isEqualTo(1);
  }

  @Test
  void addsTransferBetweenGroupsUntilTheBoundIsReached(@TempDir Path folder) throws IOException, InterruptedException {
    put("0stock", "15\n".getBytes(StandardCharsets.UTF_8));
    Cli.Result taken = Cli.run(folder, "kv", "add", "0stock", "-5", "--min", "0", "--timeout", "120",
        "--endpoint", cluster.url("n1").toString());
    assertThat(taken.out()).as("%s", taken).startsWith("value 10 version");

    KvRequest.Batch sale = new KvRequest.Batch(
        List.of(new KvRequest.Add(Key.of("9sold"), 3), new KvRequest.Add(Key.of("0stock"), -3).withMin(0)));
    Await.until("the stock is too low", () -> client.execute(sale).toCompletableFuture().join() instanceof KvReply.ConditionFailed);
    JsonNode refused = batch(412, "{'ops':[{'op':'add','key':'9sold','by':2},{'op':'add','key':'0stock','by':-2,'min':0}]}");
    assertThat(refused.toString()).contains("\"value\":1,", "\"failedOp\":1");
    assertThat(batch(200, "{'ops':[{'op':'add','key':'9sold','by':0},{'op':'add','key':'0stock','by':0}]}").findValuesAsString("value"))
        .containsExactly("9", "1");
  }

  @Test
  void aBatchThatIsTooLargeOnceEncodedGetsTheSameAnswerAtEveryNode() throws IOException {
    String batch = IntStream.range(0, 700).mapToObj(i -> "{\"op\":\"delete\",\"key\":\"0%04000d\"}".formatted(i))
        .collect(Collectors.joining(",", "{\"ops\":[", "]}"));

    for (String id : cluster.aliveIds()) {
      assertThat(cluster.sendJson(id, "POST", "/v1/batch", batch).statusCode()).as(id).isEqualTo(413);
    }
  }

  @Test
  void aFunctionSeesItsOwnWritesAndCanEndWithoutThem() {
    assertThat(client.transact(tx -> {
      tx.put("own/a", new byte[1]);
      tx.append("own/a", new byte[2]);
      return tx.<Void>refuse("length " + tx.scan("own/").get("own/a").length);
    })).isEqualTo(new Outcome.Refused<>("length 3"));
    assertThatThrownBy(() -> client.transact(tx -> tx.get("own/a").orElseThrow())).isInstanceOf(NoSuchElementException.class);

    client.transactOnce("once", _ -> new byte[1]);
    assertThat(((Outcome.Committed<byte[]>) client.transactOnce("once", _ -> new byte[2])).result()).hasSize(1);
  }

  @Test
  void severalKeysAreReadAtOnce() {
    put("0one", new byte[1]);
    assertThat(client.transact(tx -> {
      tx.put("9two", new byte[2]);
      return tx.getAll(List.of("9two", "5none", "0one", "9two")).stream().map(value -> value.orElse(new byte[0]).length).toList();
    })).isEqualTo(new Outcome.Committed<>(List.of(2, 0, 1, 2)));
  }

  @Test
  void aCallbackMayTransact() {
    CompletableFuture<?> callback = client.watches().next(Topic.key("wake"), WatchId.of(Topic.key("wake"), 0), Await.LIMIT)
        .thenApply(_ -> client.transact(tx -> tx.get("wake").isPresent())).toCompletableFuture();
    put("wake", new byte[0]);
    Await.until("the callback has run", callback::isDone);

    assertThat(callback.resultNow()).isEqualTo(new Outcome.Committed<>(true));
  }

  @Test
  void transactionsStaySerializableWhileProcessesDieAndShardsMove(@TempDir Path folder) throws Exception {
    ListHistory history = new ListHistory();
    Set<Outcome<Long>> sums = ConcurrentHashMap.newKeySet();
    List<CompletableFuture<Void>> workers = new ArrayList<>();
    IntStream.range(0, 16).forEach(_ -> workers.add(repeat(() -> transfer(client))));
    workers.add(repeat(() -> sums.add(client.transact(BANK::sumByScan))));
    IntStream.range(0, 4).forEach(_ -> workers.add(repeat(() -> {
      KvRequest.Batch batch = history.randomBatch(LISTS, random);
      history.begin(batch).accept(client.execute(batch).toCompletableFuture().join());
    })));
    try {
      for (int round = 0; round < Integer.getInteger("transactions.rounds", 1); round++) {
        disturb(folder.resolve("victim" + round));
      }
      Await.until("a scan succeeds under load", () -> sums.stream().anyMatch(Outcome.Committed.class::isInstance));
    } finally {
      isEnding = true;
    }
    workers.forEach(CompletableFuture::join);

    assertThat(sums).filteredOn(sum -> !(sum instanceof Outcome.Unavailable)).containsExactly(new Outcome.Committed<>(0L));
    assertThat(history.check(LISTS, key -> Await.value("the last read of " + key,
        () -> Optional.of(client.get(key).toCompletableFuture().join()).filter(reply -> !(reply instanceof KvReply.Unavailable))))).isEmpty();
    Await.until("all accounts can be written, and their sum is 0", () -> client.transact(tx -> {
      BANK.accounts().forEach(account -> BANK.transfer(tx, account, account));
      return BANK.sumByGets(tx);
    }).equals(new Outcome.Committed<>(0L)));
    Await.until("all transactions are decided",
        () -> Cli.run(folder, "transactions", "--endpoint", cluster.url("n1").toString()).out().startsWith("No undecided"));
  }

  private void disturb(Path output) throws IOException {
    isProcessStarting = true;
    Process victim = new ProcessBuilder(Stream.concat(Stream.of(cluster.commandLine("n1").getFirst(), "-XX:TieredStopAtLevel=1",
        "-D%s=%s".formatted(LocalClusterSettings.FOLDER, cluster.folder()), "-cp",
        System.getProperty("java.class.path"), Victim.class.getName()), cluster.contacts().stream()).toList())
        .redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      Await.until("the victim transfers", () -> Files.readString(output).contains("Committed"));
      isProcessStarting = false;
      // The first and the last shard stay in different groups, for the other tests.
      move(25, 3 + random.nextInt(2));
    } finally {
      victim.destroyForcibly();
    }
    String node = cluster.leader("g" + (1 + random.nextInt(GROUPS)));
    cluster.kill(node);
    move(25, 2);
    isProcessStarting = true;
    cluster.restart(node);
    cluster.awaitReady(cluster.ids());
    isProcessStarting = false;
  }

  private void put(String key, byte[] value) {
    Await.until(key + " is written", () -> client.put(key, value).toCompletableFuture().join() instanceof KvReply.Written);
  }

  private String shardOf(int key) throws IOException {
    return "/v1/shards/" + cluster.expect(200, "GET", "/v1/shards?key=" + key, "").at("/shards/0/id").asString();
  }

  private void move(int key, int group) {
    Await.until("the shard has moved",
        () -> cluster.sendJson(cluster.aliveIds().getFirst(), "POST", shardOf(key) + "/move", "{\"group\":\"g%d\"}".formatted(group)).statusCode() == 200);
  }

  private CompletableFuture<Void> repeat(Runnable work) {
    return CompletableFuture.runAsync(() -> {
      while (!isEnding) {
        work.run();
        Await.pass(Duration.ofMillis(random.nextInt(isProcessStarting ? 4_000 : 400)));
      }
    }, Thread::startVirtualThread);
  }

  private static Outcome<Long> transfer(CoordinationClient through) {
    List<String> two = ThreadLocalRandom.current().ints(2, 0, BANK.accounts().size()).mapToObj(BANK.accounts()::get).toList();
    return through.transact(tx -> BANK.transfer(tx, two.getFirst(), two.getLast()));
  }

  private JsonNode batch(int status, String body) throws IOException {
    return cluster.expect(status, "POST", "/v1/batch", body);
  }
}
