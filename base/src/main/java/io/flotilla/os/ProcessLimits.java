package io.flotilla.os;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/**
 * What the JVM and the operating system allow a process. All budgets of a node come from these limits.
 *
 * @param directBytes the memory for buffers outside the heap, which all ports and remoting share
 */
public record ProcessLimits(long heapBytes, long directBytes, OpenFiles files) {
  /** The limits of this process. Without {@code -XX:MaxDirectMemorySize}, direct memory may be as large as the heap. */
  public static ProcessLimits ofProcess() {
    long heapBytes = Runtime.getRuntime().maxMemory();
    HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    long directBytes = jvm == null ? 0 : Long.parseLong(jvm.getVMOption("MaxDirectMemorySize").getValue());
    return new ProcessLimits(heapBytes, directBytes > 0 ? directBytes : heapBytes, OpenFiles.ofProcess());
  }

  public ProcessLimits withFileStore(boolean isOn) {
    return new ProcessLimits(heapBytes, directBytes, files.withFileStore(isOn));
  }
}
