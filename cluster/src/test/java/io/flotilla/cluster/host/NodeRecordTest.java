package io.flotilla.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.codec.MalformedException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class NodeRecordTest {
  @Test
  void aRecordIsReadBackAsItWasWritten() throws MalformedException {
    NodeRecord record = NodeRecord.blank("folder-n1")
        .foundedBy(new TreeMap<>(Map.of("n1", "folder-n1")), List.of(new HostedReplica("meta", 0, 0, new TreeSet<>(List.of("n1")))))
        .with(new HostedReplica("g2", 17, 17, new TreeSet<>())).withLeaving("g2");
    assertThat(NodeRecord.CODEC.decode(NodeRecord.CODEC.encode(record))).isEqualTo(record);
  }
}
