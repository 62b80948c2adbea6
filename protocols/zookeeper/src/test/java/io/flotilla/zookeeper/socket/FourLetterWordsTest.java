package io.flotilla.zookeeper.socket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.net.Allowance;
import io.flotilla.zookeeper.gateway.GatewaySettings;
import io.flotilla.zookeeper.tree.TreeReply;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What the parsers of monitoring tools expect. */
class FourLetterWordsTest {
  private static final PortStatus STATUS = new PortStatus(3, 4, 0, 0, 50, 60, Map.of());
  private static final ServerState LEADER = new ServerState(new TreeReply.Summary(0x2a, 7, 2, 5, 0, 900),
      Optional.of(new ServerState.Followers(2, 1)), 8, new ServerState.Latency(1, 2.5, 9));

  private final FourLetterWords words = new FourLetterWords(
      new PortSettings("127.0.0.1", 2181, new Allowance.Fixed(10), 4096, 1 << 20, Optional.empty(), SaslUsers.NONE, Optional.empty()),
      new GatewaySettings(Duration.ofSeconds(4), Duration.ofSeconds(40), Duration.ofMinutes(1), 4096, 1 << 20, 10, new Allowance.Fixed(10), List.of(),
          false, false, false, false),
      new FourLetterWords.Server("n2", "1.2.3", Instant.parse("2026-03-04T05:06:07Z")),
      () -> CompletableFuture.completedFuture(Optional.of(LEADER)), () -> true);

  @Test
  void metricbeatFindsTheVersionWithItsDateAndTheServersId() {
    assertThat(ask("srvr")).startsWith("Zookeeper version: 3.9.0-flotilla-1.2.3, built on 03/04/2026 05:06 GMT\n");
    assertThat(ask("conf").lines()).contains("serverId=n2");
  }

  @Test
  void metricbeatFindsEachKeyOfItsSchema() {
    Map<String, String> values = new LinkedHashMap<>();
    ask("mntr").lines().map(line -> line.split("\t")).forEach(pair -> values.put(pair[0].substring("zk_".length()), pair[1]));

    assertThat(values)
        .containsAllEntriesOf(Map.of("min_latency", "1", "avg_latency", "2.5000", "max_latency", "9", "packets_received", "50",
            "packets_sent", "60", "num_alive_connections", "3", "outstanding_requests", "4", "server_state", "leader"))
        .containsAllEntriesOf(Map.of("znode_count", "7", "watch_count", "8", "ephemerals_count", "2", "approximate_data_size", "900",
            "learners", "2", "followers", "2", "synced_followers", "1", "pending_syncs", "0"));
    assertThat(Long.parseLong(values.get("open_file_descriptor_count")))
        .isBetween(1L, Long.parseLong(values.get("max_file_descriptor_count")));
  }

  /** Telegraf drops the whole answer for one other line. Datadog skips the first line, and warns of further values that are no numbers. */
  @Test
  void eachLineOfMntrHasAKeyAndAPlainValue() {
    List<String> lines = ask("mntr").lines().toList();

    assertThat(lines.getFirst()).startsWith("zk_version\t3.9.0-");
    assertThat(lines.subList(1, lines.size())).allMatch(line -> line.matches("zk_server_state\tleader|zk_[a-z_]+\t[0-9.]+"));
  }

  @Test
  void datadogFindsTheLinesOfStatByTheirPosition() {
    assertThat(ask("stat").lines().skip(1)).containsExactly("Clients:", "", "Latency min/avg/max: 1/2.5000/9", "Received: 50", "Sent: 60",
        "Connections: 3", "Outstanding: 4", "Zxid: 0x2a", "Mode: leader", "Node count: 7");
  }

  private String ask(String word) {
    return words.answer(ByteBuffer.wrap(word.getBytes(UTF_8)).getInt(), () -> STATUS).orElseThrow().toCompletableFuture().join();
  }
}
