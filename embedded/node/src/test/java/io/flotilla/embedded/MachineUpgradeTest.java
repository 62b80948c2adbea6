package io.flotilla.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.kv.SessionStamp;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.StateMachine;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** A release adds a command to two equal machines, and n3 gets it last. Only one of the machines declares its version. */
@Tag("slow")
@Tag("clients")
class MachineUpgradeTest {
  private static final List<String> IDS = List.of("n1", "n2", "n3");
  private static final byte[] ADD_FIFTY = {1};
  private static final byte[] TRIPLE = {2};

  @TempDir
  private Path folder;
  private final Map<String, Integer> ports = new TreeMap<>();
  private final Map<String, FlotillaNode> nodes = new TreeMap<>();

  @AfterEach
  void stop() {
    nodes.values().forEach(FlotillaNode::crash);
  }

  @Test
  void versionsKeepTheReplicasEqualAndWithoutThemACheckQuarantinesTheOldOne() throws Exception {
    IDS.forEach(id -> ports.put(id, Nodes.freePort()));
    IDS.forEach(id -> run(id, id.equals("n3") ? 1 : 2));
    nodes.values().forEach(node -> node.awaitReady(Nodes.LIMIT));
    post("/v1/cluster/upgrade", "");

    upgradeWithoutVersions();
    upgradeWithVersions();
  }

  private void upgradeWithoutVersions() throws Exception {
    MachineGroup careless = groupWithFifty("careless");
    careless.propose(TRIPLE).exceptionally(_ -> null).join(); // It throws if n3 leads.

    Nodes.await(() -> new ObjectMapper().readTree(Nodes.send(nodes.get("n1"), "GET", "/v1/checks").body())
        .findPath("minority").toString(), "[\"n3\"]");
    awaitReasonOfN3("quarantined");
    assertThat(Counter.countIn(careless.query(new byte[0]).join())).isEqualTo(150);
  }

  private void upgradeWithVersions() throws Exception {
    MachineGroup careful = groupWithFifty("careful").withMinVersion(2);
    SessionStamp stamp = new SessionStamp(UUID.randomUUID(), 1);
    assertThat(careful.version().join()).isEqualTo(1);
    assertThatThrownBy(careful.propose(TRIPLE, stamp)::join).cause().hasMessageContaining("is at version 1")
        .hasFieldOrPropertyWithValue("outcome", MachineException.Outcome.NOT_APPLIED);

    run("n3", 2);
    assertThat(careful.awaitVersion(2).join()).isEqualTo(2);
    assertThat(Counter.countIn(careful.propose(TRIPLE, stamp).join())).isEqualTo(150);

    run("n3", 1);
    awaitReasonOfN3("careful is at version 2, but this program has only version 1");
    run("n3", 2);
    for (String id : IDS) {
      post("/v1/groups/careful_1/leader", "{\"node\": \"%s\"}".formatted(id));
      assertThat(Counter.countIn(careful.query(new byte[0]).join())).isEqualTo(150);
    }
  }

  private MachineGroup groupWithFifty(String name) throws Exception {
    String members = "{\"voters\": [\"n1\", \"n2\", \"n3\"]}";
    Nodes.await(() -> Nodes.send(nodes.get("n1"), "PUT", "/v1/groups/" + name + "_1/members", members).statusCode(), 200);
    MachineGroup group = nodes.get("n1").group(name).withTimeout(Nodes.LIMIT);
    group.propose(ADD_FIFTY).join();
    return group;
  }

  private void awaitReasonOfN3(String reason) throws Exception {
    Nodes.await(() -> nodes.get("n3").whyNotReady().toString().contains(reason), true);
  }

  private void post(String path, String json) throws Exception {
    Nodes.await(() -> Nodes.sendAsAdmin(nodes.get("n1"), folder.resolve("n1"), "POST", path, json).statusCode(), 200);
  }

  /** Starts or restarts the node with this release of the application. */
  private void run(String id, int release) {
    Optional.ofNullable(nodes.get(id)).ifPresent(FlotillaNode::close);
    String founders = IDS.stream().map(founder -> founder + "=127.0.0.1:" + ports.get(founder)).collect(Collectors.joining(","));
    String settings = "node.id = %s, cluster { initial-nodes = \"%s\", balance = off }, http { enabled = %s, port = %d }"
        .formatted(id, founders, id.equals("n1"), Nodes.freePort());
    nodes.put(id, FlotillaNode.builder(Nodes.config(folder.resolve(id), ports.get(id), settings))
        .machine("careful", release, () -> new Account(1)).machine("careless", () -> new Account(release)).start());
  }

  /** Offers nothing to a check. */
  private static final class Account implements StateMachine {
    private int version;
    private long amount;

    Account(int version) {
      this.version = version;
    }

    @Override
    public void useMachineVersion(int next) {
      version = next;
    }

    @Override
    public byte[] apply(long index, long timeMillis, byte[] command) {
      boolean triples = Arrays.equals(command, TRIPLE);
      if (triples && version < 2) {
        throw new IllegalArgumentException("no such command");
      }
      amount = triples ? 3 * amount : amount + 50;
      return bytes();
    }

    @Override
    public Optional<byte[]> query(byte[] query) {
      return Optional.of(bytes());
    }

    private byte[] bytes() {
      return ByteBuffer.allocate(Long.BYTES).putLong(amount).array();
    }

    @Override
    public SnapshotContent snapshot() {
      byte[] frozen = bytes();
      return out -> out.write(frozen);
    }

    @Override
    public void restore(InputStream content) throws IOException {
      amount = new DataInputStream(content).readLong();
    }

    @Override
    public long sizeBytes() {
      return Long.BYTES;
    }
  }
}
