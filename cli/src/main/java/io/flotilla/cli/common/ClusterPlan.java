package io.flotilla.cli.common;

import static io.flotilla.cli.common.Json.JSON;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.flotilla.node.NodeIds;
import io.flotilla.node.NodeSettings;
import io.flotilla.os.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.SerializationFeature;

/**
 * {@code cluster.json}: the cluster that {@code up} created in a data folder. Later starts use the same ports and settings. The groups
 * begin with the founders as members. Nodes that are added later join a group by a membership change.
 *
 * @param founders ids of the first nodes
 * @param groups number of groups for keys when the cluster was created
 * @param formed whether the cluster was ever ready. After that, a founder with an empty data folder has lost its data
 * @param heap heap size of each node's JVM, such as {@code 512m}
 * @param zones the nodes get these zones in turn. With a witness, the last one is only for the witness
 * @param settings configuration keys, each with the value that was given last
 * @param nodes all nodes ever started here
 */
public record ClusterPlan(List<String> founders, int groups, boolean formed, String heap, List<String> zones, Map<String, String> settings, List<Node> nodes) {
  public static final String NAME = "cluster.json";
  public static final String DEFAULT_HEAP = "512m";

  /** n10 comes after n9. */
  public static final Comparator<String> BY_NUMBER = Comparator
      .<String>comparingInt(id -> id.replace(NodeIds.WITNESS_SUFFIX, "").length()).thenComparing(Comparator.naturalOrder());

  private static final String REMEDY = "It has the options of 'up', and none of the nodes' data. Run 'up --rebuild' with "
      + "the --http-port, --zones and --heap that the cluster had.";

  /** One node's ports on this machine. */
  public record Node(String id, int httpPort, int remotingPort) {
    @JsonIgnore
    public boolean isWitness() {
      return NodeIds.isWitness(id);
    }

    public String url() {
      return "http://%s:%d".formatted(NodeConfig.HOST, httpPort);
    }
  }

  /** The file of an earlier version may have no heap, zones or settings. */
  public ClusterPlan {
    founders = List.copyOf(founders);
    heap = heap == null ? DEFAULT_HEAP : heap;
    zones = zones == null ? List.of() : List.copyOf(zones);
    settings = settings == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(settings));
    nodes = List.copyOf(nodes);
  }

  /** Reads the folder's plan. Empty if the folder has none yet. */
  public static Optional<ClusterPlan> read(Path folder) throws IOException {
    Path file = folder.resolve(NAME);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    return Optional.of(JsonFile.read(file, new TypeReference<ClusterPlan>() {}, REMEDY)
        .orElseThrow(() -> new JsonFile.DamagedException(file, "is empty, probably after a power cut", REMEDY)));
  }

  public void write(Path folder) throws IOException {
    DurableFiles.writeSecret(folder.resolve(NAME), JSON.writer(SerializationFeature.INDENT_OUTPUT).writeValueAsBytes(this));
  }

  /** The plan of a new cluster. Its nodes have no ports yet. */
  public static ClusterPlan founding(int nodes, int groups) {
    List<String> founders = new ArrayList<>();
    for (int number = 1; number <= nodes; number++) {
      founders.add("n" + number);
    }
    return new ClusterPlan(founders, groups, false, DEFAULT_HEAP, List.of(), Map.of(), List.of());
  }

  public List<Node> nodesWithout(Set<String> ids) {
    return nodes.stream().filter(node -> !ids.contains(node.id())).toList();
  }

  public List<Node> dataNodesWithout(Set<String> ids) {
    return nodesWithout(ids).stream().filter(node -> !node.isWitness()).toList();
  }

  public Optional<Node> witnessWithout(Set<String> ids) {
    return nodesWithout(ids).stream().filter(Node::isWitness).findFirst();
  }

  public Optional<Node> find(String id) {
    return nodes.stream().filter(node -> node.id().equals(id)).findFirst();
  }

  public String zoneOf(Node node) {
    if (zones.isEmpty()) {
      return "";
    }
    int forData = zones.size() > 2 && nodes.stream().anyMatch(Node::isWitness) ? zones.size() - 1 : zones.size();
    return node.isWitness() ? zones.getLast() : zones.get(dataNodesWithout(Set.of()).indexOf(node) % forData);
  }

  public ClusterPlan withFounders(List<String> ids) {
    return new ClusterPlan(ids, groups, formed, heap, zones, settings, nodes);
  }

  public ClusterPlan with(Node node) {
    List<Node> more = new ArrayList<>(nodes.stream().filter(other -> !other.id().equals(node.id())).toList());
    more.add(node);
    more.sort(Comparator.comparing(Node::id, BY_NUMBER));
    return new ClusterPlan(founders, groups, formed, heap, zones, settings, more);
  }

  /** An earlier release may have saved settings that this one lacks. No node would start with them, and no option removes them. */
  public ClusterPlan withoutUnknownSettings(Consumer<String> warn) {
    Map<String, String> known = new TreeMap<>(settings);
    for (String key : settings.keySet().stream().filter(NodeSettings::isUnknown).toList()) {
      warn.accept("This version has no setting %s, so the cluster runs without it. See CHANGELOG.md.".formatted(key));
      known.remove(key);
    }
    return new ClusterPlan(founders, groups, formed, heap, zones, known, nodes);
  }

  public ClusterPlan whenFormed() {
    return new ClusterPlan(founders, groups, true, heap, zones, settings, nodes);
  }

  /** Returns this plan with the new heap, zones and settings. Settings that are not given again keep their values. */
  public ClusterPlan with(Optional<String> newHeap, List<String> newZones, Map<String, String> newSettings) {
    Map<String, String> merged = new TreeMap<>(settings);
    merged.putAll(newSettings);
    return new ClusterPlan(founders, groups, formed, newHeap.orElse(heap), newZones.isEmpty() ? zones : newZones, merged, nodes);
  }
}
