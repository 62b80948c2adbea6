package io.flotilla.node;

import com.typesafe.config.Config;
import io.flotilla.etcd.EtcdSettings;
import io.flotilla.http.ConnectionBudget;
import io.flotilla.http.HttpSettings;
import io.flotilla.net.ConnectionPool;
import io.flotilla.net.Memory;
import io.flotilla.os.ProcessLimits;
import io.flotilla.s3.S3Settings;
import io.flotilla.settings.SettingsReader;
import io.flotilla.tls.TlsSettings;
import io.flotilla.zookeeper.ZooKeeperSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the connections what a node's fixed budgets leave. Each budget counts with its default size, so an explicit one lowers
 * no other limit. {@code BudgetsTest} compares the result with the settings.
 */
final class NodeMemory {
  private static final Logger LOG = LoggerFactory.getLogger(NodeMemory.class);
  private static final long MIB = 1 << 20;
  private static final Memory IDLE_NODE = new Memory(22 * MIB, 0);
  private static final Memory REQUEST_COUNTERS = new Memory(3 * MIB, 0);
  private static final Memory LOG_CACHE_AND_COMMANDS = new Memory(24 * MIB, 0);
  private static final Memory REMOTING_BUFFERS = new Memory(0, 64 * MIB);
  /** Records spill at a third of {@code max-state-heap-share}. */
  private static final double RECORD_SHARE = 0.4 / 3;
  /** Each MiB of heap allows one connection of remoting, and half a connection for map output. */
  private static final Memory PEERS_PER_MIB = Memory.ofKibibytes(36, 0);
  private static final Memory TLS_PEERS_PER_MIB = Memory.ofKibibytes(124, 0);
  /** Even a tiny heap allows some connections. */
  private static final Memory SMALLEST_POOL = new Memory(20 * MIB, 20 * MIB);

  private NodeMemory() {}

  static ConnectionPool newPool(Config config, ProcessLimits limits) {
    Memory left = new Memory(limits.heapBytes(), limits.directBytes()).minus(ofCore(config, limits)).minus(ofPorts(config, limits));
    Memory size = left.atLeast(SMALLEST_POOL);
    if (!size.equals(left) && SettingsReader.of(config).isAuto(ConnectionBudget.MAX_CONNECTIONS)) {
      LOG.warn("The budgets of the enabled ports leave too little memory for connections. Raise {}, or set {}",
          size.heapBytes() > left.heapBytes() ? "-Xmx" : "-XX:MaxDirectMemorySize", ConnectionBudget.MAX_CONNECTIONS);
    }
    return new ConnectionPool(size);
  }

  private static Memory ofCore(Config config, ProcessLimits limits) {
    Memory peers = TlsSettings.ofRemoting(config).isPresent() ? TLS_PEERS_PER_MIB : PEERS_PER_MIB;
    return IDLE_NODE.plus(REQUEST_COUNTERS).plus(LOG_CACHE_AND_COMMANDS).plus(REMOTING_BUFFERS)
        .plus(new Memory((long) (limits.heapBytes() * RECORD_SHARE), 0))
        .plus(peers.times(limits.heapBytes() / MIB));
  }

  private static Memory ofPorts(Config config, ProcessLimits limits) {
    return HttpSettings.fixedMemory(limits)
        .plus(S3Settings.isOn(config) ? S3Settings.fixedMemory(limits) : Memory.NONE)
        .plus(ZooKeeperSettings.isOn(config) ? ZooKeeperSettings.fixedMemory(config, limits) : Memory.NONE)
        .plus(EtcdSettings.isOn(config) ? EtcdSettings.fixedMemory(config, limits) : Memory.NONE);
  }
}
