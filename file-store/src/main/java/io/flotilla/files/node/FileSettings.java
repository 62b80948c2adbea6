package io.flotilla.files.node;

import com.typesafe.config.Config;
import io.flotilla.cluster.placement.PlacementSettings;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.settings.SettingsReader;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The block {@code flotilla.files}, without its ports. {@code application.conf} explains each key.
 *
 * @param balance applies until an operator turns the balancing on or off
 * @param maySpill whether replicas may keep their records on disk
 */
public record FileSettings(int replicationFactor, int chunkBytes, Duration holdTime, Duration memberTimeout, Duration requestTimeout,
    long reserveBytes, long repairBytesPerSecond, Duration scrubInterval, Duration uploadLifetime, long bufferBytes, boolean balance,
    NamespaceCommand.SnapshotLimits snapshotLimits, boolean maySpill, Duration lifecycleDay, int lifecycleStep,
    Duration complianceLimit, long maxUnsyncedBytes) {

  public static final String BLOCK = "flotilla.files";

  private static final int MAX_REPLICATION_FACTOR = 7;
  private static final int HEAP_SHARE = 8;
  private static final Duration LONGEST_ROUND_PAUSE = Duration.ofSeconds(2);
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration YEAR = Duration.ofDays(365);

  public static boolean isOn(Config root) {
    return SettingsReader.ofBlock(root, BLOCK).isOn("enabled");
  }

  /** Throws an {@link IllegalArgumentException} with the key, its value and the rule. */
  public static FileSettings from(Config root) {
    SettingsReader block = SettingsReader.ofBlock(root, BLOCK);
    return new FileSettings(
        block.integer("replication-factor", 1, MAX_REPLICATION_FACTOR),
        (int) block.size("chunk-size", 1024, 256 << 20),
        block.duration("hold-time", SECOND, Duration.ofDays(1)),
        block.duration("member-timeout", Duration.ofMillis(100), Duration.ofMinutes(5)),
        block.duration("request-timeout", SECOND, Duration.ofMinutes(10)),
        block.size("reserve", 0, Long.MAX_VALUE),
        block.size("repair-rate", 1024, Long.MAX_VALUE),
        block.duration("scrub-interval", SECOND, YEAR),
        block.duration("upload-lifetime", SECOND, YEAR),
        block.isAuto("buffer-size") ? Runtime.getRuntime().maxMemory() / HEAP_SHARE : block.size("buffer-size", 1 << 20, 1L << 40),
        PlacementSettings.from(root).balance(),
        new NamespaceCommand.SnapshotLimits(block.integer("snapshot-step", 1, 100_000), RaftGroupSettings.from(root).maxStateBytes(),
            Duration.ofHours(1)),
        RaftGroupSettings.from(root).recordsInMemoryBytes().isPresent(),
        block.duration("lifecycle-day", Duration.ofMillis(100), Duration.ofDays(1)),
        block.integer("lifecycle-step", 1, 100_000),
        block.duration("compliance-limit", Duration.ZERO, Duration.ofDays(40_000)),
        block.size("max-unsynced-size", 0, 1L << 40));
  }

  /** How often a node renews its pins. One renewal may fail without harm. */
  public Duration pinInterval() {
    return holdTime.dividedBy(3);
  }

  /** The pause between two rounds, and between two looks at the nodes and at the pins. */
  public Duration roundPause() {
    return Collections.min(List.of(LONGEST_ROUND_PAUSE, pinInterval().dividedBy(2)));
  }
}
