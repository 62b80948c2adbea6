package io.flotilla.scenarios.zookeeper.comparison;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.ContainerManager;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.auth.DigestLoginModule;
import org.apache.zookeeper.server.auth.ProviderRegistry;
import org.apache.zookeeper.server.auth.SASLAuthenticationProvider;
import org.apache.zookeeper.server.auth.X509AuthenticationProvider;

/** ZooKeeper's own server in this JVM, on loopback. Scripts look at its tree to choose paths and versions that exist. */
final class RealZooKeeper implements AutoCloseable {
  /** With this tick, session timeouts are clamped to 4 to 40 s. */
  private static final int TICK_MILLIS = 2_000;

  private final Standalone server;
  private final NIOServerCnxnFactory port = new NIOServerCnxnFactory();
  private final ContainerManager containers;

  private static final class Standalone extends ZooKeeperServer {
    Standalone(Path folder) throws IOException {
      super(folder.toFile(), folder.toFile(), TICK_MILLIS);
    }

    /** It is never started. So a znode ends only while a script waits for that. */
    ContainerManager newContainerManager() {
      return new ContainerManager(getZKDatabase(), firstProcessor, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }
  }

  RealZooKeeper(Path folder) throws IOException, InterruptedException {
    System.setProperty("zookeeper.extendedTypesEnabled", "true");
    System.setProperty("zookeeper.forceSync", "no");
    addScheme("sasl", SASLAuthenticationProvider.class);
    addScheme("x509", X509AuthenticationProvider.class);
    server = new Standalone(Files.createDirectories(folder));
    bindWithSaslUser();
    port.startup(server);
    containers = server.newContainerManager();
  }

  private static void addScheme(String scheme, Class<?> provider) {
    String key = ProviderRegistry.AUTHPROVIDER_PROPERTY_PREFIX + scheme;
    System.setProperty(key, provider.getName());
    ProviderRegistry.addOrUpdateProvider(key);
  }

  /** ZooKeeper reads its users from the JVM's configuration of JAAS, once. Other tests keep their sections meanwhile. */
  private void bindWithSaslUser() throws IOException {
    Configuration others = Configuration.getConfiguration();
    var users = new AppConfigurationEntry(DigestLoginModule.class.getName(),
        AppConfigurationEntry.LoginModuleControlFlag.REQUIRED,
        Map.of("user_" + Server.SASL_USER, Server.SASL_PASSWORD));
    Configuration.setConfiguration(new Configuration() {
      @Override
      public AppConfigurationEntry[] getAppConfigurationEntry(String section) {
        return section.equals("Server") ? new AppConfigurationEntry[] {users} : others.getAppConfigurationEntry(section);
      }
    });
    try {
      port.configure(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    } finally {
      Configuration.setConfiguration(others);
    }
  }

  InetSocketAddress address() {
    return port.getLocalAddress();
  }

  /** Deletes the containers and TTL znodes that are due. */
  void sweep() throws InterruptedException {
    containers.checkContainers();
  }

  /** All znodes below this one, in a fixed order. */
  List<String> descendants(String path) {
    List<String> paths = new ArrayList<>();
    for (String name : new TreeSet<>(tree().getNode(path).getChildren())) {
      paths.add(path + "/" + name);
      paths.addAll(descendants(path + "/" + name));
    }
    return paths;
  }

  Optional<Stat> stat(String path) {
    return Optional.ofNullable(tree().getNode(path)).map(node -> {
      Stat stat = new Stat();
      node.copyStat(stat);
      return stat;
    });
  }

  boolean isMissingOrPublic(String path) {
    DataNode node = tree().getNode(path);
    return node == null || tree().getACL(node).stream()
        .anyMatch(entry -> entry.getId().equals(ZooDefs.Ids.ANYONE_ID_UNSAFE)
            && (entry.getPerms() & ZooDefs.Perms.READ) != 0);
  }

  private DataTree tree() {
    return server.getZKDatabase().getDataTree();
  }

  @Override
  public void close() throws IOException {
    containers.stop();
    port.shutdown();
    server.getTxnLogFactory().close();
  }
}
