package io.flotilla.node;

import static io.flotilla.cluster.client.RoutingSettings.AROUND_MESSAGE_BYTES;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.flotilla.etcd.EtcdSettings;
import io.flotilla.etcd.store.Bounds;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.client.KvSettings;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.settings.SettingsReader;
import io.flotilla.zookeeper.ZooKeeperSettings;
import io.flotilla.zookeeper.gateway.GatewaySettings;

/**
 * Checks at start that the largest values and commands fit into the messages that carry them. Otherwise remoting would drop such a message,
 * and its sender would wait until a timeout.
 */
final class MessageSizes {
  private static final String VALUE = "flotilla.kv.max-value-size";
  private static final String COMMAND = "flotilla.raft.max-command-size";
  private static final String CATCH_UP = "flotilla.raft.catch-up-message-size";
  private static final String FRAME = "pekko.remote.artery.advanced.maximum-frame-size";
  private static final String LARGE_FRAME = "pekko.remote.artery.advanced.maximum-large-frame-size";
  private static final String POOL = "pekko.remote.artery.advanced.buffer-pool-size";
  private static final String LARGE_POOL = "pekko.remote.artery.advanced.large-buffer-pool-size";
  private static final String ZOOKEEPER_FRAME = "flotilla.zookeeper.max-frame-size";

  /** However small requests are, the answers to a run of reads and a page of changes may be this large. */
  private static final long ZOOKEEPER_PAGE_BYTES = 1 << 20;
  /** The caller's identities and session, or the {@code Stat} in an answer. */
  private static final long AROUND_RUN_BYTES = 16 * 1024;

  /** The key, the type of the operation and its session. */
  private static final long AROUND_VALUE_BYTES = KvLimits.MAX_KEY_BYTES + 1024;


  /** The reply to a transaction: what it has read, and the numbers of each operation. */
  private static final long REPLY_BYTES = KvLimits.MAX_PAGE_BYTES + 128 * KvLimits.MAX_BATCH_STEPS;

  private MessageSizes() {}

  /** Raises the sizes that must hold ZooKeeper's largest request, unless the operator has given them another value than the default. */
  static Config followingZooKeeper(Config config, Config defaults) {
    long requestBytes = ZooKeeperSettings.maxFrameBytes(config) + AROUND_RUN_BYTES;
    Config raised = atLeast(config, defaults, COMMAND, requestBytes);
    raised = withFrames(raised, defaults, FRAME, POOL, requestBytes + AROUND_MESSAGE_BYTES);
    return withFrames(raised, defaults, LARGE_FRAME, LARGE_POOL, requestBytes + AROUND_MESSAGE_BYTES);
  }

  /** A pool of larger frames keeps fewer, so that it takes no more memory. */
  private static Config withFrames(Config config, Config defaults, String frame, String pool, long bytes) {
    Config raised = atLeast(config, defaults, frame, bytes);
    boolean isPoolDefault = config.getValue(pool).equals(defaults.getValue(pool));
    return raised.getBytes(frame).equals(config.getBytes(frame)) || !isPoolDefault ? raised
        : raised.withValue(pool, ConfigValueFactory.fromAnyRef(Math.max(2, defaults.getInt(pool) * defaults.getBytes(frame) / bytes)));
  }

  private static Config atLeast(Config config, Config defaults, String key, long bytes) {
    long present = SettingsReader.of(config).size(key, 0, Long.MAX_VALUE);
    return present < bytes && present == defaults.getBytes(key) ? config.withValue(key, ConfigValueFactory.fromAnyRef(bytes)) : config;
  }

  /** Throws an {@link IllegalArgumentException} if one size does not fit into another. The message names both keys. */
  static void check(SettingsReader reader, KvSettings kv, RaftGroupSettings raft) {
    long frame = reader.size(FRAME, REPLY_BYTES, Integer.MAX_VALUE);
    reader.size(COMMAND, REPLY_BYTES, Integer.MAX_VALUE);
    long largeFrame = reader.size(LARGE_FRAME, 1, Integer.MAX_VALUE);
    long value = kv.bounds().maxValueBytes();
    require(VALUE, value, AROUND_VALUE_BYTES, COMMAND, raft.maxCommandBytes());
    require(COMMAND, raft.maxCommandBytes(), AROUND_MESSAGE_BYTES, LARGE_FRAME, largeFrame);
    require(CATCH_UP, raft.catchUpMessageBytes(), AROUND_MESSAGE_BYTES, LARGE_FRAME, largeFrame);
    require(VALUE, value, AROUND_VALUE_BYTES + AROUND_MESSAGE_BYTES, FRAME, frame); // the reply to a read
  }

  /** The same for ZooKeeper's largest request and its answer. */
  static void check(SettingsReader reader, GatewaySettings gateway, RaftGroupSettings raft) {
    long frame = reader.size(FRAME, ZOOKEEPER_PAGE_BYTES + AROUND_RUN_BYTES + AROUND_MESSAGE_BYTES, Integer.MAX_VALUE);
    require(ZOOKEEPER_FRAME, gateway.maxFrameBytes(), AROUND_RUN_BYTES, COMMAND, raft.maxCommandBytes());
    require(ZOOKEEPER_FRAME, gateway.maxFrameBytes(), AROUND_RUN_BYTES + AROUND_MESSAGE_BYTES, FRAME, frame);
  }

  /** The same for etcd's largest request. A page has its value, and the key at which the next page begins. */
  static void checkEtcd(SettingsReader reader, int maxRequestBytes, RaftGroupSettings raft) {
    long aroundBytes = Bounds.MAX_KEY_BYTES + AROUND_RUN_BYTES;
    require(EtcdSettings.MAX_REQUEST_SIZE, maxRequestBytes, AROUND_RUN_BYTES, COMMAND, raft.maxCommandBytes());
    require(EtcdSettings.MAX_REQUEST_SIZE, maxRequestBytes, aroundBytes + AROUND_MESSAGE_BYTES, FRAME,
        reader.size(FRAME, 1, Integer.MAX_VALUE));
  }

  private static void require(String key, long bytes, long aroundBytes, String holderKey, long holderBytes) {
    if (bytes + aroundBytes > holderBytes) {
      throw new IllegalArgumentException("%s = %d bytes: must be at most %d bytes, because it must fit into %s = %d bytes with %d bytes of headers"
          .formatted(key, bytes, Math.max(0, holderBytes - aroundBytes), holderKey, holderBytes, aroundBytes));
    }
  }
}
