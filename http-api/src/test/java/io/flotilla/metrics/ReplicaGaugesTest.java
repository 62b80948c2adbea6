package io.flotilla.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.admin.ClusterAdmin.ReplicaView;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The gauges show the state of this node's replicas that was last passed to them. */
class ReplicaGaugesTest {
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final ReplicaGauges gauges = new ReplicaGauges(registry);

  @Test
  void theGaugesShowEachReplicaOfThisNode() {
    gauges.show(Map.of("g1", new ReplicaView("n2", "leader", 4, 91, 90, 93, 80, 700, 9000, Optional.empty())));
    assertThat(value("term", "g1")).isEqualTo(4);
    assertThat(value("commit.index", "g1")).isEqualTo(91);
    assertThat(value("last.applied", "g1")).isEqualTo(90);
    assertThat(value("last.index", "g1")).isEqualTo(93);
    assertThat(value("snapshot.index", "g1")).isEqualTo(80);
    assertThat(value("log.entries", "g1")).isEqualTo(13);
    assertThat(value("leader", "g1")).isEqualTo(1);
    assertThat(value("state.memory.bytes", "g1")).isEqualTo(700);
    assertThat(value("state.disk.bytes", "g1")).isEqualTo(9000);
  }

  @Test
  void newValuesReplaceEarlierOnes() {
    gauges.show(Map.of("g1", replica("leader", 4), "g2", replica("leader", 1)));
    gauges.show(Map.of("g1", replica("follower", 5)));
    assertThat(value("term", "g1")).isEqualTo(5);
    assertThat(value("leader", "g1")).isZero();
    assertThat(registry.find("flotilla.raft.term").tag("group", "g2").gauge()).as("no replica here any more").isNull();
  }

  /** A gauge that is removed and added again can be missing from a scrape, or fail it as a duplicate. Micrometer before 1.18 does that. */
  @Test
  void aGaugeStaysRegisteredWhileItsValueIsReplaced() {
    List<Meter.Id> removed = new ArrayList<>();
    registry.config().onMeterRemoved(meter -> removed.add(meter.getId()));
    gauges.show(Map.of("g1", replica("leader", 4)));
    gauges.show(Map.of("g1", replica("follower", 5)));
    assertThat(removed).isEmpty();
  }

  private static ReplicaView replica(String role, long term) {
    return new ReplicaView("n2", role, term, 1, 1, 1, 0, 0, 0, Optional.empty());
  }

  private double value(String name, String group) {
    return registry.get("flotilla.raft." + name).tag("group", group).gauge().value();
  }
}
