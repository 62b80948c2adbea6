package io.flotilla.cli.common;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import io.flotilla.node.NodeMain;
import io.flotilla.node.NodeSettings;
import io.flotilla.node.OpenPortsException;
import io.flotilla.os.DurableFiles;
import io.flotilla.s3.S3Settings;
import io.flotilla.text.RawText;
import io.flotilla.tls.LocalCertificate;
import io.flotilla.tls.LocalClusterSettings;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The configuration file that {@code up} writes for each node. {@code flotilla node --config} accepts it too. */
public final class NodeConfig {
  /** Where nodes started by {@code up} listen. */
  public static final String HOST = "127.0.0.1";
  public static final String S3_PORT = S3Settings.BLOCK + ".port";

  private static final String HEADER = "# Written by 'flotilla up'";
  private static final String HEADER_WITH_SETTINGS = HEADER + " at each start, with all settings of the node.\n";
  private static final String REMOTING_TLS = "flotilla.remoting.tls";
  private static final String ID = "flotilla.node.id";
  private static final String ZONE = "flotilla.node.zone";
  private static final String DIRECTORY = "flotilla.persistence.directory";
  private static final String HTTP_PORT = "flotilla.http.port";
  private static final String HTTPS = "flotilla.http.tls";
  private static final String REMOTING_PORT = "flotilla.remoting.port";
  private static final String GROUPS = "flotilla.cluster.groups";
  private static final String BOOTSTRAP = "flotilla.cluster.bootstrap";
  private static final String INITIAL_NODES = "flotilla.cluster.initial-nodes";
  private static final String CONTACTS = "flotilla.cluster.contacts";
  private static final Set<String> PLANNED =
      Set.of(ID, ZONE, DIRECTORY, HTTP_PORT, REMOTING_PORT, GROUPS, BOOTSTRAP, INITIAL_NODES, CONTACTS);
  /** By default these limits follow from the heap. That of this process would cause a warning that is wrong for the nodes. */
  private static final Config FEW_CONNECTIONS = ConfigFactory.parseString(
      "flotilla { http { max-connections = 1, max-watchers = 1 }, "
          + "zookeeper.max-connections = 1, etcd.max-connections = 1, files.s3.max-connections = 1 }");

  private NodeConfig() {}

  /** Whether {@code up} chooses the value of this key. Such a value differs between nodes or follows from the plan, so -D cannot set it. */
  public static boolean isPlanned(String key) {
    return PLANNED.contains(key);
  }

  /** Whether this key would turn on HTTPS. {@code up} and the readers of {@code nodes.json} connect by plain HTTP. */
  public static boolean isHttps(String key) {
    return key.startsWith(HTTPS);
  }

  /** Whether the operator has given the nodes a certificate for each other. Otherwise they use that of {@code up}. */
  public static boolean hasTls(ClusterPlan plan) {
    return plan.settings().entrySet().stream().anyMatch(setting -> setting.getKey().startsWith(REMOTING_TLS) && !setting.getValue().isEmpty());
  }

  /** Without settings, reading the defaults would only delay the start. */
  public static boolean controlsAccess(Path folder, ClusterPlan plan) {
    return !plan.settings().isEmpty() && checked(folder, plan, plan.nodes().getFirst()).http().controlsAccess();
  }

  /** Whether {@code up} has written this file. */
  public static boolean isOurs(Path file) throws IOException {
    return beginsWith(file, HEADER);
  }

  private static boolean beginsWith(Path file, String header) throws IOException {
    return Files.isRegularFile(file) && RawText.of(Files.readAllBytes(file)).startsWith(header);
  }

  public static Path fileOf(Path folder, String id) {
    return folder.resolve("conf").resolve(id + ".conf");
  }

  /**
   * The file has all settings of the node. As arguments, their passwords would show in {@code ps}.
   *
   * @param ports of this node's services, by their keys
   */
  public static Path write(Path folder, ClusterPlan plan, ClusterPlan.Node node, Map<String, Integer> ports) throws IOException {
    Path file = fileOf(folder, node.id());
    DurableFiles.createFolders(file.getParent());
    // A node that joins takes this key from the file, and lacks the other settings that may have turned it on.
    Map<String, String> access = controlsAccess(folder, plan) ? Map.of("flotilla.access", "on") : Map.of();
    Config config = ConfigFactory.parseMap(ports).withFallback(ConfigFactory.parseMap(access))
        .withFallback(withSettings(folder, plan, node)).withoutPath(ID);
    String text = HEADER_WITH_SETTINGS + config.root().render(ConfigRenderOptions.concise().setFormatted(true).setJson(false));
    DurableFiles.writeSecret(file, text.getBytes(StandardCharsets.UTF_8));
    return file;
  }

  /** The operator's settings in a node's file. Empty if the file is missing or damaged, or an older release has written it without them. */
  public static Optional<Map<String, String>> settingsIn(Path file) throws IOException {
    if (!beginsWith(file, HEADER_WITH_SETTINGS)) {
      return Optional.empty();
    }
    try {
      Config config = ConfigFactory.parseFile(file.toFile());
      Config given = LocalClusterSettings.usesCertificate(config) ? config.withoutPath(REMOTING_TLS) : config;
      return Optional.of(given.entrySet().stream().map(Map.Entry::getKey).filter(key -> !isPlanned(key))
          .collect(Collectors.toMap(key -> String.join(".", ConfigUtil.splitPath(key)), given::getString)));
    } catch (ConfigException _) {
      return Optional.empty();
    }
  }

  /** The remoting port of the node's latest start. Empty if its file is missing or damaged. */
  public static Optional<Integer> remotingPortOf(Path folder, String id) {
    try {
      return Optional.of(ConfigFactory.parseFile(fileOf(folder, id).toFile()).getInt(REMOTING_PORT));
    } catch (ConfigException _) {
      return Optional.empty();
    }
  }

  /** Names every node that was ever started here, so that this node finds the others, whichever of them are running. */
  public static Config of(Path folder, ClusterPlan plan, ClusterPlan.Node node) {
    return ConfigFactory.parseMap(new TreeMap<>(Map.of(
        ZONE, plan.zoneOf(node),
        DIRECTORY, folder.resolve(node.id()).toString(),
        HTTP_PORT, node.httpPort(),
        REMOTING_PORT, node.remotingPort(),
        GROUPS, plan.groups(),
        BOOTSTRAP, !plan.formed(),
        INITIAL_NODES, contacts(plan, true),
        CONTACTS, contacts(plan, false))));
  }

  /** The same with the operator's settings, which take precedence. This is the whole configuration that the node will read. */
  static Config withSettings(Path folder, ClusterPlan plan, ClusterPlan.Node node) {
    Config config = ConfigFactory.parseMap(Map.of(ID, node.id()));
    Path certificate = folder.resolve(LocalCertificate.FILE);
    if (!hasTls(plan) && Files.exists(certificate)) {
      config = config.withFallback(LocalCertificate.settingsFor(certificate));
    }
    for (Map.Entry<String, String> setting : plan.settings().entrySet()) {
      config = config.withFallback(NodeMain.setting(setting.getKey(), setting.getValue()));
    }
    return config.withFallback(of(folder, plan, node));
  }

  /** The settings that the node will have. Fails if the node would refuse them. */
  public static NodeSettings checked(Path folder, ClusterPlan plan, ClusterPlan.Node node) {
    try {
      return NodeSettings.from(withSettings(folder, plan, node).withFallback(FEW_CONNECTIONS));
    } catch (OpenPortsException open) {
      throw new CommandFailedException("Access control needs a certificate between the nodes, which they can get only together. "
          + "Run 'down' and then 'up'.", open);
    } catch (ConfigException | IllegalArgumentException refused) {
      throw new CommandFailedException(refused.getMessage());
    }
  }

  private static List<Map<String, Object>> contacts(ClusterPlan plan, boolean founders) {
    return plan.nodes().stream().filter(node -> plan.founders().contains(node.id()) == founders).map(NodeConfig::contact).toList();
  }

  private static Map<String, Object> contact(ClusterPlan.Node node) {
    return new TreeMap<>(Map.of("id", node.id(), "host", HOST, "port", node.remotingPort()));
  }
}
