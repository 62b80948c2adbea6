package io.flotilla.scenarios.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.scenarios.cluster.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.QuotaExceededException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.cli.SetQuotaCommand;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.server.auth.DigestLoginModule;

/**
 * Writes the znodes of a {@link GoldenFolder}. Close it after the node is killed, so that the sessions stay in the
 * folder. Until then it replaces the JVM's logins, so only the {@link Recorder} may use it.
 */
final class GoldenTree implements AutoCloseable {
  /** The group's time stands still while the folder is closed, so nothing expires in a test. */
  private static final int DAY_MILLIS = 86_400_000;
  private static final int PIPELINED_WRITES = 20;

  private final Configuration formerLogins = Configuration.getConfiguration();
  private final List<ZooKeeper> clients = new ArrayList<>();

  GoldenTree() {
    var login = new AppConfigurationEntry(DigestLoginModule.class.getName(),
        AppConfigurationEntry.LoginModuleControlFlag.REQUIRED,
        Map.of("username", SingleNode.SASL_USER, "password", SingleNode.SASL_USER));
    Configuration.setConfiguration(new Configuration() {
      @Override
      public AppConfigurationEntry[] getAppConfigurationEntry(String section) {
        return new AppConfigurationEntry[] {login};
      }
    });
  }

  /** Creates each kind of znode below {@code root}, and returns the client whose session stays open. */
  ZooKeeper write(SingleNode node, String root) throws Exception {
    byte[] data = root.getBytes(UTF_8);
    ZooKeeper client = connect(node);
    client.addAuthInfo("digest", "reader:secret".getBytes(UTF_8));
    client.create(root, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    client.create(root + "/null", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    client.create(root + "/ephemeral-", data, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
    client.create(root + "/container", data, Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
    client.create(root + "/ttl", data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, null, DAY_MILLIS);
    client.setACL(root + "/ttl", Ids.CREATOR_ALL_ACL, 0);
    client.multi(List.of(Op.check(root, 0), Op.setData(root, data, 0),
        Op.create("/imported/item-", data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL)));
    writeAndReadInOneCommand(client, root);
    exceedQuota(client, root + "-limited");

    ZooKeeper leaving = connect(node);
    leaving.create(root + "/container/gone", data, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
    leaving.close();
    return client;
  }

  /** The requests that queue up behind the first write share a command. */
  private static void writeAndReadInOneCommand(ZooKeeper client, String root) throws Exception {
    for (int i = 0; i < PIPELINED_WRITES; i++) {
      client.setData(root, root.getBytes(UTF_8), -1, (_, _, _, _) -> {}, null);
      client.exists(root, false, (_, _, _, _) -> {}, null);
    }
    client.exists(root, false);
  }

  /** The refused write is in the log too, so each replay must refuse it again. */
  private static void exceedQuota(ZooKeeper client, String path) throws Exception {
    create(client, path, "");
    create(client, path + "/first", "before the quota");
    StatsTrack limits = new StatsTrack();
    limits.setCountHardLimit(3);
    SetQuotaCommand.createQuota(client, path, limits);
    create(client, path + "/second", "fits");
    assertThatThrownBy(() -> create(client, path + "/refused", "")).isInstanceOf(QuotaExceededException.class);
  }

  private static void create(ZooKeeper client, String path, String data) throws Exception {
    client.create(path, data.getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }

  private ZooKeeper connect(SingleNode node) throws IOException {
    ZKClientConfig config = new ZKClientConfig();
    config.setProperty("zookeeper.fips-mode", "false");
    ZooKeeper client = new ZooKeeper(node.zooKeeperAddress(), DAY_MILLIS, _ -> {}, config);
    clients.add(client);
    Await.until("a session at " + node.zooKeeperAddress(), () -> client.getState().isConnected());
    return client;
  }

  @Override
  public void close() {
    Configuration.setConfiguration(formerLogins);
    try {
      for (ZooKeeper client : clients) {
        client.close();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
