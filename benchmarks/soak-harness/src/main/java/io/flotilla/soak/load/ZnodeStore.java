package io.flotilla.soak.load;

import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.soak.host.Certificates;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.ClientCnxnSocketNetty;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.Stat;

/** Znodes, through Curator. A new znode has the version 0, and the checker's version is one higher. */
record ZnodeStore(CuratorFramework client) implements Store {
  private static final int PORT = 2281;
  private static final int SESSION_TIMEOUT_MILLIS = 10_000;

  static ZnodeStore connect(Route route) {
    Certificates certificates = route.credentials().certificates();
    ZKClientConfig settings = new ZKClientConfig();
    settings.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
    settings.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, ClientCnxnSocketNetty.class.getName());
    // Otherwise a call whose reply is lost would wait forever.
    settings.setProperty(ZKClientConfig.ZOOKEEPER_REQUEST_TIMEOUT, Integer.toString(2 * SESSION_TIMEOUT_MILLIS));
    settings.setProperty("zookeeper.ssl.trustStore.location", certificates.authority().toString());
    settings.setProperty("zookeeper.ssl.keyStore.location", certificates.clientWithKey().toString());
    CuratorFramework client = CuratorFrameworkFactory.builder().connectString(String.join(",", route.endpoints("", PORT)))
        .zkClientConfig(settings).ensembleTracker(false)
        .sessionTimeoutMs(SESSION_TIMEOUT_MILLIS).connectionTimeoutMs(Math.toIntExact(Route.TIMEOUT.toMillis()))
        // Otherwise Curator would repeat a write whose outcome is unknown.
        .retryPolicy(new RetryNTimes(0, 0))
        .build();
    client.start();
    return new ZnodeStore(client);
  }

  /** There is no {@code sync} before the read, because Flotilla promises linearizable reads without it. */
  @Override
  public Outcome get(String key) throws Exception {
    try {
      Stat stat = new Stat();
      byte[] data = client.getData().storingStatIn(stat).forPath(pathOf(key));
      return new Outcome.Found(Values.textOf(data), stat.getVersion() + 1L);
    } catch (KeeperException.NoNodeException _) {
      return new Outcome.Absent();
    }
  }

  @Override
  public Outcome put(String key, String value) throws Exception {
    return setData(key, value, -1);
  }

  @Override
  public Outcome putIfVersion(String key, String value, long version) throws Exception {
    if (version > 0) {
      return setData(key, value, Math.toIntExact(version - 1));
    }
    try {
      client.create().forPath(pathOf(key), Values.of(value));
      return new Outcome.Written(1);
    } catch (KeeperException.NodeExistsException _) {
      return new Outcome.NotApplied();
    }
  }

  @Override
  public void close() {
    client.close();
  }

  private Outcome setData(String key, String value, int version) throws Exception {
    try {
      return new Outcome.Written(client.setData().withVersion(version).forPath(pathOf(key), Values.of(value)).getVersion() + 1L);
    } catch (KeeperException.BadVersionException | KeeperException.NoNodeException _) {
      return new Outcome.NotApplied();
    }
  }

  private static String pathOf(String key) {
    return "/" + key.replace('/', '-');
  }
}
