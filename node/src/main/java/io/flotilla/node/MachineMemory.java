package io.flotilla.node;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.OptionalLong;

/** The memory of a machine or container, and the heaps that fit into it. */
public record MachineMemory(long bytes) {
  /** The least that a busy node needs outside its heap: code, threads, socket buffers and RocksDB. */
  private static final long OFF_HEAP_BYTES = 256L << 20;

  /** Obeys a container's limit and {@code -XX:MaxRAM}. */
  public static MachineMemory ofThisProcess() {
    long totalBytes = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    return new MachineMemory(Math.min(totalBytes, jvmOption("MaxRAM").orElse(totalBytes)));
  }

  /** The heap of this process. {@link Runtime#maxMemory} leaves out a part of the serial collector's. */
  static long ownHeapBytes() {
    return jvmOption("MaxHeapSize").orElse(Runtime.getRuntime().maxMemory());
  }

  /** The largest heap that each of these nodes can have. It is negative if none fits. */
  public long maxHeapBytes(int nodes) {
    return bytes / nodes - OFF_HEAP_BYTES;
  }

  /** A warning if the nodes can outgrow the memory. */
  public Optional<String> warning(int nodes, long heapBytes) {
    if (heapBytes <= maxHeapBytes(nodes)) {
      return Optional.empty();
    }
    String users = nodes == 1 ? "the node needs" : "each of %d nodes needs".formatted(nodes);
    return Optional.of(("A heap of %d MiB does not fit into %d MiB of memory, because %s at least %d MiB outside its heap. "
        + "The system may kill a node under load.").formatted(heapBytes >> 20, bytes >> 20, users, OFF_HEAP_BYTES >> 20));
  }

  private static OptionalLong jvmOption(String name) {
    HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    try {
      VMOption option = jvm.getVMOption(name);
      boolean isSet = option.getOrigin() != VMOption.Origin.DEFAULT;
      return isSet ? OptionalLong.of(Long.parseLong(option.getValue())) : OptionalLong.empty();
    } catch (IllegalArgumentException _) {
      return OptionalLong.empty(); // This JVM does not have the option.
    }
  }
}
