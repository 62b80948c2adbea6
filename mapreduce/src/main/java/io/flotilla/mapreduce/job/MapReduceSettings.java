package io.flotilla.mapreduce.job;

import com.typesafe.config.Config;
import io.flotilla.settings.SettingsReader;
import io.flotilla.tls.TlsSettings;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings in the block {@code flotilla.mapreduce}. {@code application.conf} explains each key.
 *
 * @param defaultReducers 0: one for each slot
 * @param taskTimeout how long an attempt may make no progress
 * @param directory empty: in the node's data folder
 * @param fixedSlots how many attempts this node runs at once; empty: see {@link #capacity}
 * @param shuffleHost address at which other nodes fetch this node's map output
 * @param shuffleBindHost address on which this node listens for them
 * @param shufflePort 0: any free port
 * @param childHeapBytes maximum heap of each JVM that runs tasks
 * @param fixedTaskMemoryBytes for such a JVM and its processes together; empty: see {@link #capacity}
 */
public record MapReduceSettings(long minSplitBytes, long maxSplitBytes, int defaultReducers, int maxRecordBytes,
    OversizedRecords oversizedRecords, int sortBufferBytes, int mergeFactor, Duration taskTimeout, String directory,
    Optional<Integer> fixedSlots, Duration heartbeatInterval, Scheduling scheduling, String shuffleHost, String shuffleBindHost,
    int shufflePort, Optional<TlsSettings> tls, long childHeapBytes, Optional<Long> fixedTaskMemoryBytes) {
  private static final String BLOCK = "flotilla.mapreduce";
  /** Number of missed heartbeats after which a worker or a coordinator is suspected to be dead. */
  private static final int SUSPECT_HEARTBEATS = 3;
  private static final int CHUNK_BYTES = 128 * 1024;
  private static final int ENVELOPE_BYTES = 2048;
  private static final long KIB = 1024;
  private static final long MIB = 1024 * KIB;
  /** What a child needs besides its heap. */
  private static final long JVM_BYTES = 128 * MIB;
  /** What a task may use by default besides its JVM. */
  private static final long SCRIPT_BYTES = 512 * MIB;
  /** What a node needs besides its heap and its socket buffers. */
  private static final long NODE_BYTES = 512 * MIB;

  /** What to do with a record over the size limit. */
  public enum OversizedRecords {
    FAIL, SKIP
  }

  /**
   * Limits and timeouts of the scheduler.
   *
   * @param suspectMillis silence after which a worker gets no new tasks, and a coordinator is considered gone
   * @param workerTimeoutMillis silence after which a worker is considered dead
   * @param adoptionMillis how long a new coordinator waits for workers to report their attempts in progress
   * @param maxLosses how often reduce tasks fail to fetch the output of one map task before the job fails
   * @param chunkBytes approximate size of the part of a plan in one change
   * @param backupAfterMillis how long a task has run at least when it gets a backup attempt
   * @param maxMessageBytes what fits into one command of the log, and into one message between nodes
   * @param heapBytes of this node, and at least 512 MiB. The limits of the queue and of all plans are parts of it
   */
  public record Scheduling(long suspectMillis, long workerTimeoutMillis, long adoptionMillis, int maxAttempts,
      int maxLosses, int chunkBytes, long backupAfterMillis, int maxMessageBytes, long planningTimeoutMillis, long heapBytes) {}

  /** How many tasks a node runs at once, and how much memory each of them may use. */
  public record Capacity(int slots, long taskMemoryBytes) {}

  public MapReduceSettings {
    long childBytes = builtInHeapBytes(childHeapBytes, sortBufferBytes) + JVM_BYTES;
    if (fixedTaskMemoryBytes.isPresent() && fixedTaskMemoryBytes.get() < childBytes) {
      throw new IllegalArgumentException("%s.task-memory (%d bytes) must be at least %d bytes, which a JVM needs with this child.heap and sort-buffer"
          .formatted(BLOCK, fixedTaskMemoryBytes.get(), childBytes));
    }
    if (minSplitBytes > maxSplitBytes) {
      throw tooLarge("split-size.min", minSplitBytes + " bytes", "split-size.max", maxSplitBytes + " bytes");
    }
    if (2L * maxRecordBytes > sortBufferBytes) {
      throw tooLarge("max-record-size", maxRecordBytes + " bytes", "sort-buffer", "half of " + sortBufferBytes + " bytes");
    }
    if (scheduling.workerTimeoutMillis < scheduling.suspectMillis) {
      throw new IllegalArgumentException("%s.worker-timeout (%d ms) must be at least %d times %s.heartbeat-interval (%d ms)"
          .formatted(BLOCK, scheduling.workerTimeoutMillis, SUSPECT_HEARTBEATS, BLOCK, heartbeatInterval.toMillis()));
    }
  }

  /**
   * Reads the block.
   *
   * @throws IllegalArgumentException if a value is missing, malformed or out of range. The message gives the key, the value and the range
   */
  public static MapReduceSettings from(Config config) {
    SettingsReader reader = SettingsReader.ofBlock(config, BLOCK);
    Duration heartbeatInterval = reader.duration("heartbeat-interval", Duration.ofMillis(10), Duration.ofMinutes(1));
    return new MapReduceSettings(
        reader.size("split-size.min", 1, 1024 * MIB),
        reader.size("split-size.max", 1, 16 * 1024 * MIB),
        reader.integer("default-reducers", 0, JobSpec.MAX_REDUCERS),
        (int) reader.size("max-record-size", 1, 512 * MIB),
        reader.choice("oversized-records", OversizedRecords.class),
        (int) reader.size("sort-buffer", 2, 1024 * MIB),
        reader.integer("merge-factor", 2, 1000),
        reader.duration("task-timeout", Duration.ofMillis(100), Duration.ofDays(1)),
        reader.anyText("directory").isEmpty() ? "" : reader.path("directory").toAbsolutePath().toString(),
        reader.isAuto("slots") ? Optional.empty() : Optional.of(reader.integer("slots", 1, 1000)),
        heartbeatInterval,
        scheduling(reader, heartbeatInterval, maxMessageBytes(SettingsReader.of(config))),
        reader.anyText("shuffle.host"),
        reader.anyText(reader.anyText("shuffle.bind-host").isEmpty() ? "shuffle.host" : "shuffle.bind-host"),
        reader.integer("shuffle.port", 0, SettingsReader.MAX_PORT),
        TlsSettings.ofRemoting(config),
        reader.size("child.heap", 8 * MIB, Long.MAX_VALUE),
        reader.isAuto("task-memory") ? Optional.empty() : Optional.of(reader.size("task-memory", 1, Long.MAX_VALUE)));
  }

  private static int maxMessageBytes(SettingsReader reader) {
    long commandBytes = reader.size("flotilla.raft.max-command-size", 1, 64 * MIB);
    long frameBytes = reader.size("pekko.remote.artery.advanced.maximum-frame-size", 1, Integer.MAX_VALUE);
    return (int) Math.min(commandBytes, frameBytes) - ENVELOPE_BYTES;
  }

  private static Scheduling scheduling(SettingsReader reader, Duration heartbeatInterval, int maxMessageBytes) {
    return new Scheduling(
        heartbeatInterval.toMillis() * SUSPECT_HEARTBEATS,
        reader.duration("worker-timeout", Duration.ofMillis(100), Duration.ofHours(1)).toMillis(),
        reader.duration("adoption-time", Duration.ZERO, Duration.ofMinutes(10)).toMillis(),
        reader.integer("max-attempts", 1, 1000),
        reader.integer("max-lost-outputs", 1, 1000),
        Math.min(CHUNK_BYTES, maxMessageBytes),
        reader.duration("backup.after", Duration.ZERO, Duration.ofDays(1)).toMillis(),
        maxMessageBytes,
        reader.duration("planning-timeout", Duration.ofSeconds(1), Duration.ofDays(1)).toMillis(),
        Math.max(512 * MIB, Runtime.getRuntime().maxMemory()));
  }

  /** The settings for a JVM that runs users' code. It must not get the password of the node's key store. */
  public MapReduceSettings withoutTlsKey() {
    return with(tls.map(TlsSettings::withoutKey), fixedTaskMemoryBytes);
  }

  public MapReduceSettings withTaskMemory(long bytes) {
    return with(tls, Optional.of(bytes));
  }

  private MapReduceSettings with(Optional<TlsSettings> nextTls, Optional<Long> nextTaskMemoryBytes) {
    return new MapReduceSettings(minSplitBytes, maxSplitBytes, defaultReducers, maxRecordBytes, oversizedRecords,
        sortBufferBytes, mergeFactor, taskTimeout, directory, fixedSlots, heartbeatInterval, scheduling, shuffleHost, shuffleBindHost,
        shufflePort, nextTls, childHeapBytes, nextTaskMemoryBytes);
  }

  /**
   * Divides the memory that the node does not need among its tasks. There is always one slot, with room for a JVM.
   *
   * @param processors of the machine. All nodes on the machine share them
   * @param memoryBytes of the machine or the container
   * @param heapBytes of this node. Half as much again is set aside for its socket buffers
   */
  public Capacity capacity(int processors, long memoryBytes, int nodesOnMachine, long heapBytes) {
    long roomBytes = memoryBytes / nodesOnMachine - heapBytes / 2 * 3 - NODE_BYTES;
    long childBytes = builtInHeapBytes() + JVM_BYTES;
    long wantedBytes = fixedTaskMemoryBytes.orElse(childBytes + SCRIPT_BYTES);
    int slots = fixedSlots.orElse(Math.clamp(roomBytes / wantedBytes, 1, Math.ceilDiv(processors, nodesOnMachine)));
    return new Capacity(slots, fixedTaskMemoryBytes.orElse(Math.max(childBytes, Math.min(roomBytes / slots, wantedBytes))));
  }

  /** The heap for jobs without a jar. It always holds a growing sort buffer, and the dictionary of an xz file. */
  public long builtInHeapBytes() {
    return builtInHeapBytes(childHeapBytes, sortBufferBytes);
  }

  private static long builtInHeapBytes(long childHeapBytes, int sortBufferBytes) {
    return Math.max(childHeapBytes, 4L * sortBufferBytes + 96 * MIB);
  }

  private static IllegalArgumentException tooLarge(String key, String value, String limitKey, String limit) {
    return new IllegalArgumentException("%s.%s (%s) must not be more than %s.%s (%s)".formatted(BLOCK, key, value, BLOCK, limitKey, limit));
  }
}
