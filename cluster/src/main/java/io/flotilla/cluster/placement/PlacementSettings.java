package io.flotilla.cluster.placement;

import com.typesafe.config.Config;
import io.flotilla.settings.SettingsReader;
import java.time.Duration;

/**
 * What operators want. The comments in {@code application.conf} explain each key.
 *
 * @param repairAfter zero: never
 * @param balance applies until an operator turns the balancing on or off
 * @param minShards 0: depends on the number of groups
 */
public record PlacementSettings(int replicationFactor, Duration repairAfter, boolean balance, int minShards, long maxShardBytes,
    long moveBytesPerSecond) {
  /** Reads the settings. Throws an {@link IllegalArgumentException} if a value is out of range. */
  public static PlacementSettings from(Config config) {
    SettingsReader reader = SettingsReader.ofBlock(config, "flotilla");
    return new PlacementSettings(reader.integer("cluster.replication-factor", 1, 9),
        reader.duration("cluster.repair-after", Duration.ZERO, Duration.ofDays(365)), reader.isOn("cluster.balance"),
        reader.integer("kv.shards", 0, 10_000), reader.size("kv.max-shard-size", 1024, Long.MAX_VALUE),
        reader.size("kv.move-rate", 1 << 20, Long.MAX_VALUE));
  }
}
