package io.flotilla.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.node.MachineMemory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeHeapTest {
  @ParameterizedTest
  @CsvSource({"8192, 3, 512m, false", "768, 1, 512m, false", "2048, 3, 426m, false", "513, 1, 256m, false",
      "1024, 3, 128m, true", "512, 5, 128m, true"})
  void theDefaultFitsTheMemoryOrGetsAWarning(long memoryMib, int nodes, String size, boolean warns) {
    NodeHeap heap = new NodeHeap(new MachineMemory(memoryMib << 20), nodes);

    assertThat(heap.reducedDefault().orElse(ClusterPlan.DEFAULT_HEAP)).isEqualTo(size);
    assertThat(heap.warning(size).isPresent()).isEqualTo(warns);
  }
}
