package io.flotilla.scenarios.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A cluster of one node with four groups, access control, and the services of its level. It has new ports at each start. */
final class SingleNode implements AutoCloseable {
  /** The name and the password of the only user of ZooKeeper's port. */
  static final String SASL_USER = "shop";

  private final Path folder;
  private final int httpPort = LocalCluster.freePorts(5);
  private final int s3Port = httpPort + 2;
  private final int zooKeeperPort = httpPort + 3;
  private final int etcdPort = httpPort + 4;
  private final Process process;

  /**
   * Starts the node, and waits until it is ready.
   *
   * @param folder has the node's data in {@link #dataIn}, and gets its output
   * @param level the node runs the services that the release of this level had
   * @param settings more configuration
   */
  SingleNode(Path folder, int level, String settings, List<String> jvmOptions) throws IOException {
    this.folder = folder;
    Path config = Files.writeString(folder.resolve("node.conf"), """
        flotilla {
          access = on
          insecure = on # The cluster clients of the releases connect without a certificate.
          http.port = %d
          remoting.port = %2$d
          cluster { initial-nodes = [{ id = n1, host = 127.0.0.1, port = %2$d }], groups = 4, balance = off }
          kv { shards = 1, request-timeout = 50 s }
          %3$s
        }
        """.formatted(httpPort, httpPort + 1, services(level) + settings));
    Path output = folder.resolve("node.out");
    process = Cli.startNode(folder, output, jvmOptions,
        List.of("--id", "n1", "--data", dataIn(folder).toString(), "--config", config.toString()));
    try {
      Await.until("the node is ready; its output is in " + output, () -> !process.isAlive() || isReady());
      assertThat(process.isAlive()).as("The node runs. Its output:%n%s", Files.readString(output)).isTrue();
    } catch (AssertionError e) {
      process.destroyForcibly();
      throw e;
    }
  }

  SingleNode(Path folder, int level) throws IOException {
    this(folder, level, "", List.of());
  }

  static Path dataIn(Path folder) {
    return folder.resolve("data");
  }

  private String services(int level) throws IOException {
    if (level == 1) {
      return "";
    }
    Path users = Files.writeString(folder.resolve("users.txt"), SASL_USER + ":" + SASL_USER);
    return """
        files { enabled = on, s3.port = %d, reserve = 0, request-timeout = 50 s }
        zookeeper { port = %d, sasl-users = "%s", max-session-timeout = 1 d, container-delay = 1 d }
        http.cached-prefixes = ["config/"]
        %s
        """.formatted(s3Port, zooKeeperPort, users,
        level == 2 ? "" : "etcd { port = %d, request-timeout = 50 s }".formatted(etcdPort));
  }

  private boolean isReady() throws IOException {
    HttpURLConnection connection = (HttpURLConnection) url().resolve("/readyz").toURL().openConnection();
    connection.setReadTimeout((int) Await.LIMIT.toMillis());
    return connection.getResponseCode() == 200;
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + httpPort);
  }

  /** The address for Java clients. */
  String contact() {
    return "127.0.0.1:" + (httpPort + 1);
  }

  String zooKeeperAddress() {
    return "127.0.0.1:" + zooKeeperPort;
  }

  Player player() {
    return new Player(url(), URI.create("http://127.0.0.1:" + s3Port), URI.create("http://127.0.0.1:" + etcdPort),
        dataIn(folder), folder);
  }

  /** Kills the node with {@code kill -9}. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
