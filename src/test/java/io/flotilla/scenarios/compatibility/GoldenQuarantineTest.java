package io.flotilla.scenarios.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.stock.Stock;
import com.typesafe.config.ConfigFactory;
import io.flotilla.embedded.FlotillaNode;
import io.flotilla.node.LocalToken;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens the folders of three embedded nodes, at other addresses than they have stored. A check has quarantined the replica of
 * a state machine on n3. The single node of the {@link GoldenFolder} has no majority from which it could differ.
 */
class GoldenQuarantineTest {
  private static final String FILE = "quarantine.zip";
  private static final List<String> IDS = List.of("n1", "n2", "n3");

  /** Without the other nodes, n3 can know the reason only from its mark. */
  @Tag("verify")
  @ParameterizedTest
  @MethodSource("io.flotilla.scenarios.compatibility.Levels#releasedFromSix")
  void theNodeReadsItsMark(int level, @TempDir Path folder) throws Exception {
    try (Nodes nodes = new Nodes(Zips.unpack(Levels.file(level, FILE), folder))) {
      nodes.start("n3", 0);
      nodes.awaitQuarantine();
    }
  }

  @Tag("slow")
  @Tag("release")
  @ParameterizedTest
  @MethodSource("io.flotilla.scenarios.compatibility.Levels#releasedFromSix")
  void theReplicaStaysStoppedThroughTheUpgradeUntilItsRepair(int level, @TempDir Path folder) throws Exception {
    try (Nodes nodes = new Nodes(Zips.unpack(Levels.file(level, FILE), folder))) {
      nodes.start("n1", 0);
      nodes.start("n2", 0);
      List<Stock> machinesOfN3 = nodes.start("n3", 0);
      assertThat(nodes.changeThroughN3(-8)).isEqualTo(42);
      nodes.awaitQuarantine();
      nodes.finishUpgrade();
      assertThat(machinesOfN3).allMatch(stock -> itemsOf(stock) == 0);
    }
    try (Nodes nodes = new Nodes(folder)) {
      nodes.start("n1", 0);
      nodes.start("n2", 0);
      List<Stock> machinesOfN3 = nodes.start("n3", 0);
      assertThat(nodes.changeThroughN3(0)).isEqualTo(42);
      nodes.awaitQuarantine();
      assertThat(machinesOfN3).allMatch(stock -> itemsOf(stock) == 0);

      nodes.send("""
          {"request":"POST /v1/nodes/n3/repair","until":"repaired.:true"}""");
      nodes.awaitReady();
      Await.until("n3 has the majority's state", () -> itemsOf(machinesOfN3.getLast()) == 42);
      assertThat(folder.resolve("n3/quarantine")).isNotEmptyDirectory();
    }
  }

  static void record(int level, Path folder) throws Exception {
    try (Nodes nodes = new Nodes(folder)) {
      IDS.forEach(id -> nodes.start(id, id.equals("n3") ? 1 : 0));
      nodes.awaitReady();
      nodes.finishUpgrade();
      nodes.send("""
          {"request":"PUT /v1/groups/stock_1/members","body":{"voters":["n1","n2","n3"]},"until":"^(?!.*problem)"}""");
      nodes.changeThroughN3(50);
      nodes.send("""
          {"request":"POST /v1/groups/stock_1/check"}
          {"request":"GET /v1/checks","until":"quarantined"}""");
      nodes.awaitQuarantine();
    }
    for (String id : IDS) {
      Files.delete(folder.resolve(id).resolve(LocalToken.FILE));
      Files.delete(folder.resolve(id).resolve(LocalToken.ADDRESS_FILE));
    }
    Zips.pack(folder, Levels.file(level, FILE));
  }

  private static long itemsOf(Stock stock) {
    return Stock.itemsIn(stock.query(new byte[0]).orElseThrow());
  }

  private static final class Nodes implements AutoCloseable {
    private final Path folder;
    private final int httpPort = LocalCluster.freePorts(1 + IDS.size());
    private final Map<String, FlotillaNode> running = new TreeMap<>();

    Nodes(Path folder) {
      this.folder = folder;
    }

    /** Returns a list that gets each machine of the node. A machine begins with {@code firstItems}. */
    List<Stock> start(String id, long firstItems) {
      List<String> founders = IDS.stream().map(founder -> founder + "=127.0.0.1:" + portOf(founder)).toList();
      String settings = """
          flotilla {
            node.id = %s
            remoting.port = %d
            http { enabled = %s, port = %d }
            cluster { initial-nodes = "%s", groups = 1, balance = off }
            persistence { directory = "%s", disk-reserve = 0 }
            raft.max-state-size = 64 MiB
          }""".formatted(id, portOf(id), id.equals("n1"), httpPort, String.join(",", founders), folder.resolve(id));
      List<Stock> machines = new CopyOnWriteArrayList<>();
      running.put(id, FlotillaNode.builder(ConfigFactory.parseString(settings)).machine("stock", () -> {
        Stock stock = new Stock();
        stock.apply(0, 0, Stock.change(firstItems));
        machines.add(stock);
        return stock;
      }).start());
      return machines;
    }

    private int portOf(String id) {
      return httpPort + 1 + IDS.indexOf(id);
    }

    void awaitReady() {
      running.values().forEach(node -> node.awaitReady(Await.LIMIT));
    }

    void awaitQuarantine() {
      FlotillaNode node = running.get("n3");
      Await.until("n3 reports a quarantine", () -> node.whyNotReady().toString().contains("quarantined"));
      assertThat(node.whyNotReady()).anyMatch(reason -> reason.contains("stock_1") && reason.contains("differs"));
    }

    long changeThroughN3(long items) {
      return Stock.itemsIn(running.get("n3").group("stock").withTimeout(Await.LIMIT).propose(Stock.change(items)).join());
    }

    void send(String script) throws IOException, InterruptedException {
      try (Player player = player()) {
        player.succeed(script);
      }
    }

    void finishUpgrade() throws IOException, InterruptedException {
      try (Player player = player()) {
        player.finishUpgrade();
      }
    }

    private Player player() {
      URI url = URI.create(running.get("n1").httpUrl().orElseThrow());
      return new Player(url, url, url, folder.resolve("n1"), folder);
    }

    @Override
    public void close() {
      running.values().forEach(FlotillaNode::crash);
    }
  }
}
