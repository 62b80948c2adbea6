package io.flotilla.soak.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What one node uses at one moment. */
public record Usage(String host, long pid, long timeNanos, Map<Resource, Double> amounts) {
  private static final Path JCMD = Path.of(System.getProperty("java.home"), "bin", "jcmd");
  private static final String COMMANDS = "GC.class_histogram\nVM.native_memory\nSystem.native_heap_info\n";
  private static final double KIB_IN_MIB = 1024;
  private static final double BYTES_IN_MIB = 1024 * 1024;

  public Usage {
    amounts = Map.copyOf(amounts);
  }

  /**
   * Measures a running node. That causes a full garbage collection.
   *
   * @param details gets the objects of each class and the native memory of each kind, which help to find a leak
   */
  public static Usage of(Host host, Path details) throws IOException, InterruptedException {
    Path process = Path.of("/proc", Long.toString(host.node().pid()));
    String status = Files.readString(process.resolve("status"));
    long openFiles;
    try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
      openFiles = descriptors.count();
    }
    Path commands = Files.writeString(Files.createTempFile("usage", ".commands"), COMMANDS);
    String jvm = Shell.run(JCMD, "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", host.node().pid(), "-f", commands);
    Files.delete(commands);
    Files.writeString(details, jvm + status);
    double heapKib = number(jvm, "Java Heap \\(reserved=\\d+KB, committed=(\\d+)KB");
    return new Usage(host.name(), host.node().pid(), Time.nowNanos(), Map.of(
        Resource.LIVE_HEAP, number(jvm, "Total +\\d+ +(\\d+)") / BYTES_IN_MIB,
        // This category has the JDK's direct buffers, and also those that Netty allocates in other ways.
        Resource.DIRECT_MEMORY, number(jvm, "Other \\(reserved=\\d+KB, committed=(\\d+)KB") / KIB_IN_MIB,
        Resource.RESIDENT_MEMORY, (number(status, "VmRSS:\\s+(\\d+)") - heapKib) / KIB_IN_MIB,
        Resource.THREADS, number(status, "Threads:\\s+(\\d+)"),
        Resource.OPEN_FILES, (double) openFiles,
        Resource.DISK, host.disk().usedBytes() / BYTES_IN_MIB));
  }

  public double amount(Resource resource) {
    return amounts.get(resource);
  }

  private static double number(String text, String pattern) throws IOException {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    if (!matcher.find()) {
      throw new IOException("the node's report has nothing like " + pattern);
    }
    return Double.parseDouble(matcher.group(1));
  }
}
