package io.flotilla.net;

import com.typesafe.config.Config;
import io.flotilla.os.ProcessLimits;
import io.flotilla.settings.SettingsReader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes the connections of all ports fit into a node's heap and direct memory together. Each port allows some connections for each MiB of
 * heap. If those of all open ports would not fit, each port counts with the same smaller heap. {@code BudgetsTest} adds up the result.
 */
public final class ConnectionMemory {
  private static final long MIB = 1 << 20;
  /** Even a tiny heap allows a few connections. */
  private static final long MIN_COUNTED_BYTES = 16 * MIB;

  /** The idle node, its cache of the log, the commands in flight, the records in memory, and the pools and connections of remoting. */
  private static final Part CORE = new Part(new Use(46 * MIB, 0.175, 0), new Use(80 * MIB, 0, 0));
  private static final Part REMOTING_TLS = new Part(new Use(0, 0.085, 0), new Use(0, 0, 0));
  private static final Part HTTP = new Part(new Use(0, 0.125, 0.47), new Use(0, 0, 0.19));
  private static final Part FILES = new Part(new Use(0, 0.22, 0.26), new Use(16 * MIB, 0, 0.75));
  private static final Part ZOOKEEPER = new Part(new Use(16 * MIB, 0.067, 0.52), new Use(0, 0.04, 0));
  private static final Part ETCD = new Part(new Use(8 * MIB, 0.125, 0.5), new Use(4 * MIB, 0.06, 0.125));

  /** The most that a part of the node takes of each kind of memory. */
  private record Part(Use heap, Use direct) {}

  /**
   * Bytes of one kind of memory.
   *
   * @param share further bytes for each byte of the heap
   * @param connectionShare further bytes for each byte of the counted heap
   */
  private record Use(long fixedBytes, double share, double connectionShare) {
    Use plus(Use other) {
      return new Use(fixedBytes + other.fixedBytes, share + other.share, connectionShare + other.connectionShare);
    }

    long countedBytesWithin(long limitBytes, long heapBytes) {
      return (long) ((limitBytes - fixedBytes - share * heapBytes) / connectionShare);
    }
  }

  private ConnectionMemory() {}

  /** The heap from which each port calculates its limit of connections. It is at most the real one. */
  public static long countedHeapBytes(Config root, ProcessLimits limits) {
    List<Part> parts = partsOf(root);
    Use heap = parts.stream().map(Part::heap).reduce(Use::plus).orElseThrow();
    Use direct = parts.stream().map(Part::direct).reduce(Use::plus).orElseThrow();
    long fittingBytes = Math.min(heap.countedBytesWithin(limits.heapBytes(), limits.heapBytes()),
        direct.countedBytesWithin(limits.directBytes(), limits.heapBytes()));
    return Math.min(limits.heapBytes(), Math.max(MIN_COUNTED_BYTES, fittingBytes));
  }

  /** A key is missing if the program does not have its module. */
  private static List<Part> partsOf(Config root) {
    SettingsReader reader = SettingsReader.of(root);
    List<Part> parts = new ArrayList<>(List.of(CORE, HTTP));
    if (Stream.of("certificate", "key-store").anyMatch(key -> !reader.anyText("flotilla.remoting.tls." + key).isEmpty())) {
      parts.add(REMOTING_TLS);
    }
    if (root.hasPath("flotilla.files.enabled") && reader.isOn("flotilla.files.enabled")) {
      parts.add(FILES);
    }
    if (hasPort(root, "flotilla.zookeeper.port")) {
      parts.add(ZOOKEEPER);
    }
    if (hasPort(root, "flotilla.etcd.port")) {
      parts.add(ETCD);
    }
    return parts;
  }

  private static boolean hasPort(Config root, String key) {
    return root.hasPath(key) && SettingsReader.of(root).integer(key, 0, SettingsReader.MAX_PORT) != 0;
  }
}
