package io.flotilla.scenarios;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.Installation;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.etcd.EtcdPrograms;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The commands of the README's tour, with free ports and the real clients of the three protocols. */
final class ReadmeTour {
  /** The options of {@code up}, and the default port of the first node. */
  private static final Map<String, Integer> DEFAULT_PORTS =
      Map.of("--http-port", 8080, "--etcd-port", 2379, "--zookeeper-port", 2181, "--s3-port", 9000);
  private static final int NODES = 3;
  /** ZooKeeper's script only starts this class. */
  private static final String CLIENTS = """
      export AWS_EC2_METADATA_DISABLED=true HOME=$PWD PATH=$PWD/clients:$PATH
      zkCli.sh() { "$JAVA_HOME/bin/java" -cp 'clients/*' org.apache.zookeeper.ZooKeeperMain -timeout 40000 "$@"; }
      """;
  private static final String JARS_OF_ZKCLI = "(zookeeper|commons-cli|commons-io|slf4j-api|netty)-.*\\.jar";

  private final String readme;
  private final Map<String, Integer> ports = new TreeMap<>();

  private ReadmeTour(String readme) throws IOException {
    this.readme = readme;
    int first = LocalCluster.freePorts(NODES * DEFAULT_PORTS.size());
    DEFAULT_PORTS.keySet().forEach(option -> ports.put(option, first + NODES * ports.size()));
  }

  /** The user gets copies of the clients, because it may not read the build's folders. Skips the calling test if a client is missing. */
  static ReadmeTour prepare(Installation installation, Path work) throws IOException, InterruptedException {
    EtcdPrograms.assumeEtcd();
    assumeTrue(System.getenv().containsKey("FLOTILLA_REQUIRE_S3_CLIENTS") || installation.run(work, "command -v aws").status() == 0,
        "needs aws");
    List<String> copy = new ArrayList<>(List.of("sh", "-ec", "install -d clients; install -t clients \"$(command -v etcdctl)\" \"$@\"", "sh"));
    Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(jar -> Path.of(jar).getFileName().toString().matches(JARS_OF_ZKCLI)).forEach(copy::add);
    Cli.Result copied = Cli.run(new ProcessBuilder(copy).directory(work.toFile()));
    assertThat(copied.status()).as(copied.err()).isZero();
    return new ReadmeTour(Files.readString(installation.home().resolve("README.md")));
  }

  /** The README's first command. */
  String start() {
    String up = Pattern.compile("(?m)^\\./flotilla up[^#\n]*").matcher(readme).results().findFirst().orElseThrow().group();
    return up + ports.entrySet().stream().map(port -> port.getKey() + "=" + port.getValue()).collect(joining(" ", " --detach ", ""));
  }

  String commands() {
    String section = readme.replaceFirst("(?s).*\n## A tour\n(.*?)\n## .*", "$1");
    String blocks = Pattern.compile("(?s)```\n(.*?)```").matcher(section).results().map(block -> block.group(1)).collect(joining());
    return CLIENTS + Pattern.compile("(?<=127\\.0\\.0\\.1:)\\d+").matcher(blocks).replaceAll(port -> freePortFor(Integer.parseInt(port.group())));
  }

  private String freePortFor(int port) {
    for (Map.Entry<String, Integer> first : DEFAULT_PORTS.entrySet()) {
      int node = port - first.getValue();
      if (0 <= node && node < NODES) {
        return Integer.toString(ports.get(first.getKey()) + node);
      }
    }
    throw new AssertionError("No node has the port " + port);
  }
}
