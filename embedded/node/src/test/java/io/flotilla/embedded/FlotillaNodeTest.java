package io.flotilla.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.embedded.MachineException.Outcome;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.coordination.Lease;
import io.flotilla.kv.register.Registers;
import io.flotilla.node.ListeningPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("clients")
class FlotillaNodeTest {
  @TempDir
  private Path temporary;
  private final int port = Nodes.freePort();

  private Path folder() {
    return temporary.resolve("data");
  }

  private Config config(String more) {
    return Nodes.config(folder(), port, more);
  }

  private static void assertFails(CompletableFuture<?> result, Outcome outcome, String text) {
    assertThatThrownBy(result::join).cause().hasMessageContaining(text)
        .isInstanceOfSatisfying(MachineException.class, failure -> assertThat(failure.outcome()).isEqualTo(outcome));
  }

  @Test
  void aNodeKeepsKeysMachinesAndStampsAndDoesNotStartWithoutItsCode() {
    Config config = config("raft.snapshot-after-entries = 5");
    SessionStamp stamp = new SessionStamp(UUID.randomUUID(), 0);
    try (FlotillaNode node = Nodes.withCounter(config)) {
      assertThat(node.httpUrl()).isEmpty();
      assertThat(node.client().put("greeting", "hello".getBytes(UTF_8)).toCompletableFuture().join()).isInstanceOf(KvReply.Written.class);
      assertThat(Registers.of(node.client()).put("site", "east".getBytes(UTF_8)).toCompletableFuture().join())
          .isEqualTo(new RegisterReply.Written(1));
      node.group("counter").propose(Counter.INCREMENT, stamp).join();
      for (int count = 2; count <= 20; count++) {
        assertThat(Counter.countIn(node.group("counter").propose(Counter.INCREMENT).join())).isEqualTo(count);
      }
      assertThatIllegalStateException().isThrownBy(FlotillaNode.builder(Nodes.config(folder(), Nodes.freePort(), ""))::start)
          .withMessageContaining("uses it");
    }
    assertThatIllegalStateException().isThrownBy(FlotillaNode.builder(config)::start)
        .withMessageContaining("n1 has a replica of counter_1, but lacks the state machine counter");
    try (FlotillaNode node = Nodes.withCounter(config)) {
      assertThat(node.client().get("greeting").toCompletableFuture().join())
          .isInstanceOfSatisfying(KvReply.Found.class, found -> assertThat(found.value()).asString(UTF_8).isEqualTo("hello"));
      assertThat(Registers.of(node.client()).get("site").toCompletableFuture().join()).isInstanceOfSatisfying(
          RegisterReply.Found.class, found -> assertThat(found.value()).asString(UTF_8).isEqualTo("east"));
      assertThat(Counter.countIn(node.group("counter").propose(Counter.INCREMENT, stamp).join())).isEqualTo(1);
      assertThat(Nodes.count(node)).isEqualTo(20);
    }
  }

  @Test
  void aGroupIsDeletedWithItsDataOnceNoNodeUsesIt() throws Exception {
    Config filesOn = config("files { enabled = on, s3.port = %d, chunks.port = %d }".formatted(Nodes.freePort(), Nodes.freePort()));
    try (FlotillaNode node = Nodes.withCounter(filesOn)) {
      node.group("counter").withTimeout(Nodes.LIMIT).propose(Counter.INCREMENT).join();
      assertThatThrownBy(() -> node.deleteGroup("counter")).isInstanceOf(MachineException.class).hasMessageContaining("n1 still uses it");
    }
    Path chunk = Files.createFile(Files.createDirectories(folder().resolve("files/7")).resolve("7.chunk"));

    try (FlotillaNode node = FlotillaNode.builder(config("http { enabled = on, port = %d }".formatted(Nodes.freePort())))
        .retiredMachine("counter", Counter::new).startTimeout(Nodes.LIMIT).start()) {
      assertThat(Nodes.count(node)).isEqualTo(1);
      assertThat(node.deleteGroup("counter")).isTrue();
      assertThat(node.deleteGroup("counter")).isFalse();
      assertThat(Nodes.send(node, "DELETE", "/v1/groups/files_1").body()).contains("409", "deleteData=true");
      assertThat(Nodes.sendAsAdmin(node, folder(), "DELETE", "/v1/groups/g1?deleteData=true", "").statusCode()).isEqualTo(400);
      assertThat(Nodes.sendAsAdmin(node, folder(), "DELETE", "/v1/groups/files_1?deleteData=true", "").statusCode()).isEqualTo(200);
      Nodes.await(() -> Files.exists(chunk), false);
    }

    try (FlotillaNode node = Nodes.withCounter(filesOn)) {
      assertThat(Nodes.count(node)).isZero();
    }
  }

  @Test
  void theLogLevelsBelongToTheApplication() throws Exception {
    try (FlotillaNode node = Nodes.withCounter(config("http { enabled = on, port = %d }".formatted(Nodes.freePort())))) {
      assertThat(Nodes.sendAsAdmin(node, folder(), "PUT", "/v1/log-levels/all", "").body()).contains("409", "embedded in an application");
    }
  }

  @Test
  void zooKeepersPortOpensAndClosesWithTheNode() throws IOException {
    int clientPort = Nodes.freePort();
    FlotillaNode node = Nodes.withCounter(config("zookeeper.port = " + clientPort));
    try (node; Socket socket = new Socket(InetAddress.getLoopbackAddress(), clientPort)) {
      socket.getOutputStream().write("ruok".getBytes(UTF_8));
      assertThat(socket.getInputStream().readAllBytes()).asString(UTF_8).isEqualTo("imok");
    }
    assertThat(ListeningPorts.isFree("127.0.0.1", clientPort)).isTrue();
  }

  @Test
  void theFileStoresPortsOpenAndCloseWithTheNode() {
    List<Integer> ports = List.of(Nodes.freePort(), Nodes.freePort());
    try (FlotillaNode _ = Nodes.withCounter(config("files { enabled = on, s3.port = %d, chunks.port = %d }".formatted(ports.toArray())))) {
      assertThat(ports).noneMatch(number -> ListeningPorts.isFree("127.0.0.1", number));
    }
    assertThat(ports).allMatch(number -> ListeningPorts.isFree("127.0.0.1", number));
    assertThat(Thread.getAllStackTraces().keySet()).filteredOn(thread -> thread.getName().startsWith("files: "))
        .allSatisfy(thread -> assertThat(thread.join(Nodes.LIMIT)).isTrue());
  }

  @Test
  void everyCallEndsWithATypedResultEvenIfTheNodeStops() {
    FlotillaNode node = Nodes.withCounter(config(""));
    MachineGroup counter = node.group("counter");
    CompletableFuture<byte[]> waiting = counter.withTimeout(Duration.ofMinutes(10)).query(Counter.NOT_YET);
    SessionStamp stamp = new SessionStamp(UUID.randomUUID(), 0);
    Lease lease;
    try (node) {
      assertFails(counter.propose(Counter.THROW), Outcome.THROWN, "counter threw java.lang.ArithmeticException: no such operation");
      assertFails(counter.propose(new byte[3 << 20]), Outcome.NOT_APPLIED, "must have at most");
      assertFails(node.group("orders").withTimeout(Duration.ofMillis(100)).propose(Counter.INCREMENT), Outcome.NOT_APPLIED,
          "no group orders_1");
      assertFails(counter.propose(new byte[3 << 20], stamp), Outcome.NOT_APPLIED, "must have at most");
      assertFails(node.group("orders").withTimeout(Duration.ofMillis(100)).propose(Counter.INCREMENT, stamp), Outcome.UNKNOWN,
          "no group orders_1");
      assertThat(Nodes.count(node)).isZero();
      lease = node.client().lease("key", Duration.ofMinutes(10)).join();
    }
    node.close();

    assertThat(node.ended()).isCompleted();
    assertThat(lease.isValid()).isFalse();
    assertThat(Registers.of(node.client()).get("site")).isCompletedExceptionally();
    assertFails(waiting, Outcome.NOT_APPLIED, "");
    assertFails(counter.propose(Counter.INCREMENT), Outcome.NOT_APPLIED, "the node has stopped");
    assertFails(counter.propose(Counter.INCREMENT, stamp), Outcome.UNKNOWN, "the node has stopped");
    assertThatThrownBy(node.client().get("key").toCompletableFuture()::join).hasMessageContaining("the node has stopped");
    assertThatIllegalStateException().isThrownBy(() -> node.awaitReady(Nodes.LIMIT)).withMessage("n1 has stopped");
  }

  @Test
  void aFatalErrorEndsTheNodeAndNotTheJvm() {
    try (FlotillaNode node = Nodes.withCounter(config(""))) {
      assertFails(node.group("counter").propose(Counter.FATAL), Outcome.UNKNOWN, "may have been applied");
      assertThatThrownBy(node.ended()::join).cause().isInstanceOf(IllegalStateException.class).hasMessageContaining("fatal error")
          .hasMessageContaining("counter failed in apply: java.lang.NoClassDefFoundError: com/example/Missing");
    }
  }

  @Test
  void anErrorThatDependsOnTheJvmStopsOnlyTheReplica() throws Exception {
    try (FlotillaNode node = Nodes.withCounter(config("raft.max-restarts = 1"))) {
      CompletableFuture<byte[]> result = node.group("counter").withTimeout(Duration.ofMinutes(10)).propose(Counter.TOO_DEEP);
      Nodes.await(() -> result.isDone() || node.whyNotReady().toString().contains("StackOverflowError"), true);
      assertThat(result).isNotDone();
      assertThat(node.ended()).isNotDone();
      assertThat(node.client().put("key", new byte[1]).toCompletableFuture().join()).isInstanceOf(KvReply.Written.class);
    }
  }

  @Test
  void withHttpABackupSaysThatItLacksTheMachines() throws Exception {
    try (FlotillaNode node = Nodes.withCounter(config("http { enabled = on, port = %d }".formatted(Nodes.freePort())))) {
      assertThat(Nodes.sendAsAdmin(node, folder(), "GET", "/v1/backup", "")).satisfies(refusal -> {
        assertThat(refusal.statusCode()).isEqualTo(409);
        assertThat(refusal.body()).contains("counter_1", "--keys-only");
      });
      assertThat(Nodes.sendAsAdmin(node, folder(), "GET", "/v1/backup?keys-only=yes", "").statusCode()).isEqualTo(400);
      Nodes.await(() -> Nodes.sendAsAdmin(node, folder(), "GET", "/v1/backup?keys-only=true", "").statusCode(), 200);
      assertThat(Nodes.send(node, "GET", "/v1/jobs").statusCode()).as("MapReduce is off").isEqualTo(404);
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      raft.max-state-size = 0      | flotilla.raft.max-state-size: must be set
      raft.max-state-size = much   | flotilla.raft.max-state-size
      raft.max-state-sise = 1 MiB  | Did you mean flotilla.raft.max-state-size?
      persistence.directory = ""   | flotilla.persistence.directory
      http.enabled = perhaps       | flotilla.http.enabled
      mapreduce.enabled = perhaps  | flotilla.mapreduce.enabled
      remoting.host = 10.0.0.1     | must be a loopback address
      node.id = ${missing}         | missing
      cluster.contacts = "n2=a:1"  | flotilla.node.id
      """)
  void aWrongSettingIsNamedAndCreatesNothing(String setting, String message) {
    assertThatIllegalArgumentException().isThrownBy(FlotillaNode.builder(config(setting))::start).withMessageContaining(message);
    assertThat(folder()).doesNotExist();
  }

  @Test
  void aPortInUseIsNamedAndCreatesNothing() throws Exception {
    try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertThatIllegalArgumentException().isThrownBy(FlotillaNode.builder(config(""))::start)
          .withMessageContaining("port " + taken.getLocalPort());
    }
    assertThat(folder()).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "kv", "meta", "zk", "flotilla-queue", "Orders", "a_1", "1st", "a/b", "twenty-eight-letters-is-long", "taken"})
  void aBadNameIsRefused(String name) {
    FlotillaNode.Builder builder = FlotillaNode.builder(ConfigFactory.empty()).machine("taken", Counter::new);
    assertThatIllegalArgumentException().isThrownBy(() -> builder.machine(name, Counter::new)).withMessageContaining("'" + name + "'");
  }

  @Test
  void aFactoryMustReturnNewMachines() {
    Counter shared = new Counter();
    assertThatIllegalArgumentException().isThrownBy(() -> FlotillaNode.builder(config("")).machine("counter", () -> shared))
        .withMessageContaining("a new machine at each call");
  }
}
