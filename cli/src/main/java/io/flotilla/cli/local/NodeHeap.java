package io.flotilla.cli.local;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.node.MachineMemory;
import java.util.Map;
import java.util.Optional;

/** The heap of nodes that share one machine. Sizes are written as for {@code -Xmx}. */
record NodeHeap(MachineMemory memory, int nodes) {
  static final long MIN_MIB = 64;
  private static final long MIN_DEFAULT_MIB = 128;

  /** Whether a node can start with this heap size. */
  static boolean isValid(String size) {
    return size.matches("\\d{1,9}[kmgKMG]") && bytesOf(size) >= MIN_MIB << 20;
  }

  /** The heap for a new cluster, if the usual one does not fit. */
  Optional<String> reducedDefault() {
    long maxBytes = memory.maxHeapBytes(nodes);
    if (bytesOf(ClusterPlan.DEFAULT_HEAP) <= maxBytes) {
      return Optional.empty();
    }
    long maxMib = maxBytes >> 20;
    // The JVM would round an odd size up.
    return Optional.of(Math.max(MIN_DEFAULT_MIB, maxMib - maxMib % 2) + "m");
  }

  /** An invalid size gets no warning, because the node's JVM reports it. */
  Optional<String> warning(String size) {
    if (!isValid(size)) {
      return Optional.empty();
    }
    return memory.warning(nodes, bytesOf(size)).map(warning -> warning + " Add memory, or lower --heap.");
  }

  private static long bytesOf(String size) {
    return ConfigFactory.parseMap(Map.of("size", size)).getBytes("size");
  }
}
