package io.flotilla.backup.salvage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.flotilla.cluster.ClusterId;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.host.StoredNode;
import io.flotilla.cluster.metering.QuotaTable;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.kv.salvage.Election;
import io.flotilla.kv.salvage.GroupId;
import io.flotilla.kv.salvage.Meta;
import io.flotilla.kv.salvage.Replica;
import io.flotilla.raft.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The founder n1 knows its cluster's id. The node n4 has joined under level 1, and does not. */
class ClusterCheckTest {
  private static final Path N1 = Path.of("n1");
  private static final Path N4 = Path.of("n4");

  @Test
  void aRegisteredFolderBelongsToTheCluster() throws IOException {
    assertThat(ClusterCheck.unproven(with("registered", 2), meta())).isEmpty();
  }

  @Test
  void aFolderThatTheRegistryShouldKnowIsRefused() {
    assertThatIOException().isThrownBy(() -> ClusterCheck.unproven(with("foreign", 2), meta()))
        .withMessage("The folders must belong to one cluster, but the registry in n1 does not know n4");
  }

  @Test
  void aFolderThatIsNewerThanTheRegistryIsOnlyNamed() throws IOException {
    assertThat(ClusterCheck.unproven(with("newer", 3), meta())).containsExactly(N4);
  }

  @Test
  void withoutARegistryNothingIsProven() throws IOException {
    assertThat(ClusterCheck.unproven(with("registered", 2), Optional.empty())).containsExactly(N1, N4);
  }

  private static Map<Path, StoredNode> with(String folderOfN4, long replicaOfN4) {
    return new TreeMap<>(Map.of(
        N1, new StoredNode("founder", Optional.of(new ClusterId(1)), List.of(replica("n1", 0))),
        N4, new StoredNode(folderOfN4, Optional.empty(), List.of(replica("n4", replicaOfN4)))));
  }

  private static StoredNode.Replica replica(String node, long number) {
    return new StoredNode.Replica("g1", 0, new PeerId(node, number));
  }

  /** Its registry has the number 2. */
  private static Optional<Meta> meta() {
    Registry registry = Registry.EMPTY
        .apply(new RegistryCommand.RegisterNode("n1", "127.0.0.1", 1, Optional.empty(), "", "founder")).next()
        .apply(new RegistryCommand.RegisterNode("n4", "127.0.0.1", 4, Optional.empty(), "", "registered")).next();
    Replica winner = new Replica("n1", new GroupId(Registry.META, 0), PeerId.of("n1"), true, null);
    return Optional.of(new Meta(new Election(winner, 2, false), registry, AccessList.EMPTY,
        new QuotaTable(0, new TreeMap<>()), false));
  }
}
