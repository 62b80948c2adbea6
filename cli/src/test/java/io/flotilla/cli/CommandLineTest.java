package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.cli.common.NodesFile;
import io.flotilla.http.BuildInfo;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the usage, the exit status and the requests of the commands, with a fake node. */
class CommandLineTest {
  private final CapturedCommandLine flotilla = new CapturedCommandLine();
  private final List<String> requests = new ArrayList<>();
  private HttpServer node;
  private int status = 200;
  private int swallowed;
  private String body = "{\"version\":3,\"revision\":17}";

  @TempDir
  private Path folder;

  @BeforeEach
  void startNode() throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext("/", this::answer);
    node.start();
  }

  @AfterEach
  void stopNode() {
    node.stop(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "up --nodes 0", "up --nodes ten", "up --heap huge", "up --heap 63m", "up --heap 1k", "up --http-port 0",
      "up --groups 513", "xyzzy", "kv", "kv put onlykey", "kv cas k v", "kv cas k v --if-version x", "kv cas k v --if-version=-1",
      "kv delete k --if-revision=-1", "node --id n1 -Dflotila.insecure=on", "kv scan --limit 0", "kv get k --endpoint nonsense",
      "kv get k --endpoint ftp://h", "kv get k --timeout 0", "kv get k --timeout soon", "bench --endpoint nonsense",
      "bench --connections 0", "kv cas k v --version 3", "groups members g1", "status --no-such", "kv get", "down --no-such",
      "kv get k --endpoint http://127.0.0.1:99999", "up -Dflotila.raft.heartbeat-interval=1s", "up -Dflotilla.node.id=n9",
      "table", "table web", "table get r", "table web set r", "table web set r nocolon=1", "table web set r a:x=- a:y=-",
      "table web scan --limit 0", "table web increment r a:x 1.5", "tables create web", "tables create web --family a:versions=x",
      "tables create web --family a:colour=red", "tables create web --family a --family a",
      "kv add k", "kv add k 1.5", "kv add k 0x10", "kv add k 9223372036854775808", "kv add k 1 --min 2 --max 1"})
  void wrongUsageGivesStatus2AndPrintsTheUsage(String line) {
    assertThat(flotilla.run(line.isEmpty() ? new String[0] : line.split(" "))).isEqualTo(2);
    assertThat(flotilla.err()).contains("Usage:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "up", "down", "status", "node", "kv", "kv put", "kv cas", "kv scan", "groups", "groups list", "bench",
      "tables", "tables create", "table", "table set", "table web scan"})
  void everyCommandHasHelp(String command) {
    assertThat(flotilla.run((command + " --help").strip().split(" "))).isZero();
    assertThat(flotilla.out()).contains("Usage:");
  }

  @Test
  void aWriteHasASessionAndPrintsTheVersion() {
    assertThat(flotilla.run("kv", "put", "a/b c", "value", "--endpoint", url())).isZero();
    assertThat(requests).containsExactly("PUT /v1/kv/a%2Fb%20c value session");
    assertThat(flotilla.out().strip()).isEqualTo("version 3 revision 17");
  }

  @Test
  void anUnknownLogLevelIsWrongUsageAndIsNotSent() {
    assertThat(flotilla.run("log-level", "set", "loud", "--endpoint", url())).isEqualTo(2);
    assertThat(flotilla.err()).contains("'loud'", "Usage:");
    assertThat(requests).isEmpty();

    assertThat(flotilla.run("log-level", "set", "warn", "--endpoint", url())).isZero();
    assertThat(requests).singleElement().asString().contains("PUT /v1/log-levels/all", "\"level\":\"warn\"");
  }

  @Test
  void aConditionIsSentAsAParameter() {
    assertThat(flotilla.run("kv", "cas", "k", "v", "--if-version", "2", "--endpoint", url())).isZero();
    assertThat(requests).containsExactly("PUT /v1/kv/k?version=2 v session");
  }

  @ParameterizedTest
  @CsvSource({"k -5 --min -10, by=-5&min=-10", "--max=-1 k -9223372036854775808, by=-9223372036854775808&max=-1",
      "k +010, by=10", "k -08, by=-8"})
  void anAddTakesNumbersAsUsersTypeThem(String arguments, String query) {
    assertThat(flotilla.run(("kv add " + arguments + " --endpoint " + url()).split(" "))).isZero();
    assertThat(requests).containsExactly("POST /v1/kv/k/add?" + query + "  session");
  }

  @Test
  void aRefusedRequestGivesStatus1AndItsReason() {
    status = 412;
    body = "{\"title\":\"Precondition failed\",\"detail\":\"the version is 5\",\"outcome\":\"not-applied\"}";
    assertThat(flotilla.run("kv", "cas", "k", "v", "--if-absent", "--endpoint", url())).isEqualTo(1);
    assertThat(flotilla.err()).contains("the version is 5 (not-applied)");
  }

  @Test
  void aMissingKeyGivesStatus1() {
    status = 404;
    body = "{\"outcome\":\"not-applied\"}";
    assertThat(flotilla.run("kv", "get", "k", "--endpoint", url())).isEqualTo(1);
    assertThat(flotilla.err()).contains("no key 'k'");
  }

  @Test
  void ifANodeIsNotRunningTheNextOneIsUsed() throws IOException {
    assertThat(flotilla.run("kv", "put", "k", "v", "--json", "--endpoint", "http://127.0.0.1:" + freePort() + "," + url())).isZero();
    assertThat(flotilla.out()).contains("{\"version\":3,\"revision\":17}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv put k v", "kv append k v", "kv add k 1", "kv delete k", "groups transfer g1 n2"})
  void aChangeWithoutAResponseStaysUnknownEvenIfTheNextNodeRefusesIt(String change) {
    swallowed = 1;
    status = 503;
    body = "{\"detail\":\"no leader\",\"outcome\":\"not-applied\"}";
    assertThat(flotilla.run((change + " --endpoint " + url()).split(" "))).isEqualTo(1);
    assertThat(requests).hasSize(2);
    assertThat(flotilla.err()).contains(url(), "(unknown)").doesNotContain("not-applied");
  }

  @Test
  void aReadWithoutAResponseIsAnsweredByTheNextNode() {
    swallowed = 1;
    status = 503;
    body = "{\"detail\":\"no leader\"}";
    assertThat(flotilla.run("kv", "get", "k", "--endpoint", url())).isEqualTo(1);
    assertThat(flotilla.err()).contains("no leader");
  }

  @Test
  void theTimeoutAppliesToASilentNode() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      String url = "http://127.0.0.1:" + silent.getLocalPort();
      assertThat(flotilla.run("kv", "put", "k", "v", "--timeout", "1", "--endpoint", url + ",http://127.0.0.1:" + freePort())).isEqualTo(1);
      assertThat(flotilla.err()).contains(url, "timed out (unknown)");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 4097})
  void aKeyWithAnInvalidLengthIsWrongUsage(int bytes) {
    assertThat(flotilla.run("kv", "get", "k".repeat(bytes), "--endpoint", url())).isEqualTo(2);
    assertThat(flotilla.err()).contains("1 to 4096 bytes", "not " + bytes);
    assertThat(requests).isEmpty();
  }

  @Test
  void theNameOfAGroupIsEncodedInThePath() {
    assertThat(flotilla.run("groups", "transfer", "g 1/x", "n1", "--endpoint", url())).isZero();
    assertThat(requests.getFirst()).startsWith("POST /v1/groups/g%201%2Fx/leader");
  }

  @Test
  void membersAreSentInTheDocumentedFormat() {
    assertThat(flotilla.run("groups", "members", "g1", "--voters", "n1,n2", "--learners", "n3", "--endpoint", url())).isZero();
    assertThat(requests).hasSize(2).endsWith("PUT /v1/groups/g1/members {\"voters\":[\"n1\",\"n2\"],\"learners\":[\"n3\"]} none");
  }

  @Test
  void withoutAClusterTheMessageNamesTheFolder() {
    assertThat(flotilla.run("kv", "get", "k", "--data", folder.toString())).isEqualTo(1);
    assertThat(flotilla.run("status", "--data", folder.toString())).isEqualTo(1);
    assertThat(flotilla.err()).contains(folder.toString());
  }

  @Test
  void ifAPortIsInUseNoNodeStarts() throws IOException {
    try (ServerSocket held = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(flotilla.run("up", "--nodes", "1", "--data", folder.toString(), "--http-port", Integer.toString(held.getLocalPort())))
          .isEqualTo(1);
      assertThat(flotilla.err()).contains("port " + held.getLocalPort()).contains("n1");
    }
    assertThat(folder.resolve("nodes.json")).doesNotExist();
  }

  @Test
  void aUsedPortForZooKeepersClientsIsNamedAndNotStored() throws IOException {
    String used = Integer.toString(node.getAddress().getPort());
    assertThat(flotilla.run("up", "--nodes", "1", "--data", folder.toString(), "--http-port", Integer.toString(freePort()),
        "--zookeeper-port", used)).isEqualTo(1);
    assertThat(flotilla.err()).contains("port " + used, "n1", "--zookeeper-port");
    assertThat(folder.resolve("cluster.json")).doesNotExist();
  }

  @Test
  void anInvalidSettingIsReportedBeforeANodeStartsAndIsNotStored() throws IOException {
    assertThat(flotilla.run("up", "--nodes", "1", "--data", folder.toString(), "--http-port", Integer.toString(freePort()),
        "-Dflotilla.kv.max-value-size=-5")).isEqualTo(1);
    assertThat(flotilla.err()).contains("flotilla.kv.max-value-size", "-5", "from 1");
    assertThat(folder.resolve("nodes.json")).doesNotExist();
    assertThat(folder.resolve("cluster.json")).doesNotExist();
  }

  @Test
  void anUnusableFolderIsReportedWithTheReason() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "");
    assertThat(flotilla.run("up", "--data", file.resolve("cluster").toString())).isEqualTo(1);
    assertThat(flotilla.err()).contains(file.toString(), "cannot be used");
  }

  /** The process of this test takes the place of a node that is already running. */
  private void playNodeThatLostItsData() throws IOException {
    ProcessHandle self = ProcessHandle.current();
    ClusterPlan.founding(1, 1).with(new ClusterPlan.Node("n1", node.getAddress().getPort(), freePort())).whenFormed().write(folder);
    NodesFile.write(folder, List.of(new NodesFile.Entry("n1", self.pid(), url(), "", self.info().startInstant().orElseThrow().toEpochMilli(), Map.of())));
    status = 503;
    body = """
        {"reasons":["g1: this node has lost its replica; to create a new one, run: flotilla nodes repair n1"],"groupsToRepair":["g1"]}""";
  }

  @Test
  void upSaysThatAnExistingClusterKeepsItsGroups() throws IOException {
    playNodeThatLostItsData();
    assertThat(flotilla.run("up", "--nodes", "1", "--groups", "4", "--detach", "--data", folder.toString())).isEqualTo(1);
    assertThat(flotilla.err()).contains("--groups has no effect");
  }

  @Test
  @Timeout(80)   // less than the 90 s for which "up" waits for its nodes
  void upFailsAtOnceIfANodeHasLostItsData() throws IOException {
    playNodeThatLostItsData();
    assertThat(flotilla.run("up", "--nodes", "1", "--detach", "--data", folder.toString())).isEqualTo(1);
    assertThat(flotilla.err()).contains("n1: g1: this node has lost its replica; to create a new one, run: flotilla nodes repair n1", "n1 is still running");
    assertThat(NodesFile.read(folder)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--version", "kv --version", "kv put --version", "bench failover -V"})
  void everyCommandPrintsTheVersionOfTheBuild(String line) {
    assertThat(flotilla.run(line.split(" "))).isZero();
    assertThat(flotilla.out()).startsWith("Flotilla ").contains(BuildInfo.version());
  }

  private String url() {
    return "http://127.0.0.1:" + node.getAddress().getPort();
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private void answer(HttpExchange exchange) throws IOException {
    String sent = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    String session = exchange.getRequestHeaders().containsKey("Flotilla-Session") ? "session" : "none";
    requests.add("%s %s %s %s".formatted(exchange.getRequestMethod(), exchange.getRequestURI(), sent, session));
    if (swallowed-- > 0) {
      exchange.close();
      return;
    }
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }
}
