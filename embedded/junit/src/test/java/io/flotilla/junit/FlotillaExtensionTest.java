package io.flotilla.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("clients")
@FlotillaTest(nodes = 3, config = "flotilla.cluster.groups = 2")
class FlotillaExtensionTest {
  /** The second run needs the node that the first one has left crashed. */
  @RepeatedTest(2)
  void anotherNodeLeadsAfterACrash(TestCluster cluster) {
    assertThat(cluster.urls()).hasSize(3).allMatch(url -> Probe.get(url + "/livez").status() == 200);
    cluster.client().put("a key+/ä", "hello");
    String leader = cluster.leaderOf("a key+/ä");
    cluster.crash(leader);

    assertThat(cluster.leaderOf("a key+/ä")).isNotEqualTo(leader);
    assertThat(cluster.client().get("a key+/ä").orElseThrow().text()).isEqualTo("hello");
    assertThatIllegalStateException().isThrownBy(() -> cluster.crash(leader)).withMessage(leader + " has crashed");
  }

  @RepeatedTest(2)
  void aNodeThatHasStoppedRunsAgainInTheNextTest(TestCluster cluster) {
    assertThat(Probe.get(cluster.url("n2") + "/livez").status()).isEqualTo(200);
    cluster.embedded("n2").close();
  }

  @Test
  @FlotillaTest
  void aMethodGetsAClusterOfItsOwn(TestCluster cluster) {
    assertThat(cluster.nodes()).containsExactly("n1");
    cluster.crash("n1");
    cluster.restart("n1");

    assertThat(cluster.embedded("n1").whyNotReady()).isEmpty();
    assertThatIllegalArgumentException().isThrownBy(() -> cluster.crash("n2")).withMessageContaining("existing nodes: [n1]");
    assertThatIllegalArgumentException().isThrownBy(() -> cluster.leaderOfGroup("g7")).withMessageContaining("g7");
  }

  @Test
  void aWrongHomeIsNamed(@TempDir Path empty) {
    assertThatThrownBy(() -> new ProcessNodes(Optional.of(empty.toString()))).hasMessageContaining(empty + " has no bin/flotilla");
  }
}
