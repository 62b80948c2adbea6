package io.flotilla.zookeeper.transfer;

import com.typesafe.config.Config;
import io.flotilla.settings.SettingsReader;
import io.flotilla.zookeeper.ZooKeeperSettings;
import io.flotilla.zookeeper.tree.SavedZnode;
import java.util.Optional;

/**
 * How large a znode in an import or a backup may be.
 *
 * @param maxDataBytes no client could read more
 * @param maxBytes the largest {@link SavedZnode#sizeBytes} that fits into one command, and into one reply
 * @param maxAnswerBytes clients cannot list children whose names take more
 */
public record ZnodeLimits(long maxDataBytes, long maxBytes, long maxAnswerBytes) {
  private static final String CLIENT_FRAME = "flotilla.zookeeper.max-frame-size";
  private static final String COMMAND = "flotilla.raft.max-command-size";
  private static final String NODE_FRAME = "pekko.remote.artery.advanced.maximum-frame-size";
  private static final int HEADER_BYTES = 16 << 10;

  public static ZnodeLimits from(Config root) {
    SettingsReader reader = SettingsReader.of(root);
    long messageBytes = Math.min(reader.size(COMMAND, 1, Long.MAX_VALUE), reader.size(NODE_FRAME, 1, Long.MAX_VALUE));
    return new ZnodeLimits(reader.size(CLIENT_FRAME, 1, Long.MAX_VALUE), messageBytes - HEADER_BYTES,
        ZooKeeperSettings.maxBytesInFlight(root, Runtime.getRuntime().maxMemory()));
  }

  /** Why the znode cannot be loaded, with its path. */
  public Optional<String> problemOf(SavedZnode znode) {
    if (znode.dataBytes() > maxDataBytes) {
      return Optional.of(znode.describe("it has %s bytes of data: must have at most %s; raise %s"
          .formatted(znode.dataBytes(), maxDataBytes, CLIENT_FRAME)));
    }
    return znode.sizeBytes() > maxBytes ? Optional.of(tooLarge(znode.path(), znode.sizeBytes())) : Optional.empty();
  }

  String tooLarge(String path, long sizeBytes) {
    return SavedZnode.describe(path, "its path, data and ACL take %s bytes: must take at most %s; raise %s and %s"
        .formatted(sizeBytes, maxBytes, COMMAND, NODE_FRAME));
  }
}
