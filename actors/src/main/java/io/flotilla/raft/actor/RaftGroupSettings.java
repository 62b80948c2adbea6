package io.flotilla.raft.actor;

import com.typesafe.config.Config;
import io.flotilla.raft.RaftSettings;
import io.flotilla.settings.SettingsReader;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * The block {@code flotilla.raft}, read once and checked. Sizes are in bytes.
 *
 * @param raft the settings of the algorithm itself
 * @param snapshotAfterEntries number of applied entries between snapshots; 0: never take one
 * @param snapshotAfterBytes take a snapshot after this much log, even if there are fewer entries; 0: only the number of entries counts
 * @param catchUpMessageBytes size of one message with a part of a snapshot or with old entries
 * @param retainLogBytes size of the entries that stay in the journal although a snapshot covers them
 * @param logCacheBytes size of the applied entries to keep in memory. This limit and the next two hold for all replicas of the node together
 * @param maxInFlightBytes size of the commands that are accepted but not yet applied
 * @param maxStateBytes size of the state machines in memory
 * @param recordsInMemoryBytes size of the records in memory above which replicas spill them to disk. Empty: they never begin to
 * @param maxCommandBytes size of one command
 * @param maxParkedQueries number of queries that wait for a change of the state
 * @param maxRestarts number of successive restarts after failures; after the next failure the replica stays stopped
 * @param restartBackoffMin pause before the first restart; doubles with each restart
 * @param restartBackoffMax longest pause. Once a replica has run ten times as long, its restarts are counted from 0 again
 * @param stallTimeout a disk or a state machine is stalled while one of its operations is older than this
 * @param checkTimeShare the share of the time in which the thread of a consistency check works
 */
public record RaftGroupSettings(RaftSettings raft, long snapshotAfterEntries, long snapshotAfterBytes, int catchUpMessageBytes, long retainLogBytes,
    long logCacheBytes, long maxInFlightBytes, long maxStateBytes, OptionalLong recordsInMemoryBytes, long maxCommandBytes,
    int maxParkedQueries, int maxRestarts, Duration restartBackoffMin, Duration restartBackoffMax, Duration stallTimeout,
    double checkTimeShare) {
  /** The dispatcher of the actors of all groups, and of the other actors on a request's path. */
  public static final String DISPATCHER = "flotilla.raft.dispatcher";
  /** The threads of state machines that may block: those with records on disk, and those of users. */
  static final String DISK_DISPATCHER = "flotilla.raft.disk-dispatcher";

  /** The threads of consistency checks. They mostly pause, so they must not be those of other work. */
  static final String CHECK_DISPATCHER = "flotilla.raft.check-dispatcher";

  /** The key-value store has the default of this key. Without the store, no state machine can spill. */
  private static final String RECORDS_IN_MEMORY = "flotilla.kv.records-in-memory";

  /** More appends need more memory. Fewer would slow down a group whose round trips take long. */
  private static final int MAX_IN_FLIGHT_APPENDS = 64;

  private static final int KIB = 1024;
  private static final long MIB = 1024L * KIB;
  private static final long GIB = 1024 * MIB;
  private static final double MAX_LEASE_DRIFT = 0.9;

  /**
   * Reads the block.
   *
   * @param config the whole configuration, which contains {@code flotilla.raft}
   * @throws IllegalArgumentException a value is missing, malformed or out of range. The message gives the key, the value and the range
   */
  public static RaftGroupSettings from(Config config) {
    SettingsReader reader = SettingsReader.ofBlock(config, "flotilla.raft");
    return new RaftGroupSettings(raft(reader),
        reader.number("snapshot-after-entries", 0, Long.MAX_VALUE),
        reader.size("snapshot-after-size", 0, GIB),
        (int) reader.size("catch-up-message-size", KIB, GIB),
        reader.size("retain-log-size", 0, Long.MAX_VALUE),
        reader.size("log-cache-size", 0, GIB),
        reader.size("max-in-flight-size", MIB, Runtime.getRuntime().maxMemory()),
        maxStateBytes(reader),
        config.hasPath(RECORDS_IN_MEMORY) ? recordsInMemory(SettingsReader.of(config), maxStateBytes(reader)) : OptionalLong.empty(),
        reader.size("max-command-size", 1, 64 * MIB),
        reader.integer("max-parked-queries", 1, Integer.MAX_VALUE),
        reader.integer("max-restarts", 0, 1000),
        reader.duration("restart-backoff-min"),
        reader.duration("restart-backoff-max"),
        stallTimeout(reader),
        reader.decimal("check-time-share", 0.01, 1));
  }

  private static Duration stallTimeout(SettingsReader reader) {
    Duration timeout = reader.duration("stall-timeout");
    if (timeout.toSeconds() < 1 || timeout.compareTo(Duration.ofDays(1)) > 0) {
      throw new IllegalArgumentException("flotilla.raft.stall-timeout = %d ms: must be from 1 s to 1 d".formatted(timeout.toMillis()));
    }
    return timeout;
  }

  private static OptionalLong recordsInMemory(SettingsReader reader, long maxStateBytes) {
    try {
      return switch (reader.anyText(RECORDS_IN_MEMORY)) {
        case "all" -> OptionalLong.empty();
        case "auto" -> OptionalLong.of(maxStateBytes / 3);
        default -> OptionalLong.of(reader.size(RECORDS_IN_MEMORY, KIB, Long.MAX_VALUE));
      };
    } catch (IllegalArgumentException refused) {
      throw new IllegalArgumentException(refused.getMessage() + ", or auto, or all", refused);
    }
  }

  public RaftGroupSettings withRecordsInMemoryBytes(OptionalLong bytes) {
    return new RaftGroupSettings(raft, snapshotAfterEntries, snapshotAfterBytes, catchUpMessageBytes, retainLogBytes,
        logCacheBytes, maxInFlightBytes, maxStateBytes, bytes, maxCommandBytes, maxParkedQueries, maxRestarts,
        restartBackoffMin, restartBackoffMax, stallTimeout, checkTimeShare);
  }

  public RaftGroupSettings withoutFollowerCommit() {
    return new RaftGroupSettings(raft.withoutFollowerCommit(), snapshotAfterEntries, snapshotAfterBytes, catchUpMessageBytes,
        retainLogBytes, logCacheBytes, maxInFlightBytes, maxStateBytes, recordsInMemoryBytes, maxCommandBytes, maxParkedQueries,
        maxRestarts, restartBackoffMin, restartBackoffMax, stallTimeout, checkTimeShare);
  }

  /** How much the trees of replicas that spill may take together. As much again must fit while they are written. */
  public long maxTreeBytes() {
    return Math.min(recordsInMemoryBytes.orElse(maxStateBytes / 3), maxStateBytes / 2);
  }

  /** How much log the leaders of a node may keep in memory, beyond the cache, for followers that lack it. */
  public long forFollowersBytes() {
    return Math.min(4 * logCacheBytes, maxStateBytes / 6);
  }

  private static RaftSettings raft(SettingsReader reader) {
    Duration electionTimeoutMin = reader.duration("election-timeout-min");
    double drift = reader.decimal("lease-clock-drift", 0, MAX_LEASE_DRIFT);
    Duration lease = Duration.ofNanos((long) (electionTimeoutMin.toNanos() * (1 - drift)) - 1);
    return new RaftSettings(reader.duration("heartbeat-interval"), electionTimeoutMin, reader.duration("election-timeout-max"),
        reader.size("max-append-size", 1, GIB), reader.integer("max-append-entries", 1, Integer.MAX_VALUE), MAX_IN_FLIGHT_APPENDS,
        lease, reader.isOn("follower-commit"));
  }

  private static long maxStateBytes(SettingsReader reader) {
    long configured = reader.size("max-state-size", 0, Long.MAX_VALUE);
    double share = reader.decimal("max-state-heap-share", 0, 1);
    return configured > 0 ? configured : (long) (Runtime.getRuntime().maxMemory() * share);
  }
}
