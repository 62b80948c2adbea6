package io.flotilla.cli.common;

import static io.flotilla.cli.common.Json.JSON;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.flotilla.etcd.EtcdSettings;
import io.flotilla.node.NodeIds;
import io.flotilla.os.DurableFiles;
import io.flotilla.work.CommandFailedException;
import io.flotilla.zookeeper.ZooKeeperSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.core.type.TypeReference;

/**
 * {@code nodes.json}: lists the running nodes of a data folder, for scripts and for other commands. It exists only while nodes are
 * running. It is replaced atomically, so a reader never sees a partial file.
 */
public final class NodesFile {
  public static final String NAME = "nodes.json";

  /**
   * One running node.
   *
   * @param http base URL of its REST interface
   * @param remoting host and port of its actor system
   * @param startedMillis start time of its process, to distinguish it from a later process with the same pid
   * @param ports the fixed ports of its services, by their configuration keys
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Entry(String id, long pid, String http, String remoting, long startedMillis,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Integer> ports) {
    /** A file has no {@code ports} if there are none. */
    public Entry {
      ports = ports == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(ports));
    }

    /** Host and port for ZooKeeper's clients. Empty if the node does not serve them. */
    @JsonProperty
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public String zookeeper() {
      return ports.containsKey(ZooKeeperSettings.PORT) ? NodeConfig.HOST + ":" + ports.get(ZooKeeperSettings.PORT) : "";
    }

    /** Host and port for etcd's clients. Empty if the node does not serve them. */
    @JsonProperty
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public String etcd() {
      return ports.containsKey(EtcdSettings.PORT) ? NodeConfig.HOST + ":" + ports.get(EtcdSettings.PORT) : "";
    }

    /** The URL for S3 clients. Empty if the node does not serve them. */
    @JsonProperty
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public String s3() {
      return ports.containsKey(NodeConfig.S3_PORT) ? "http://" + NodeConfig.HOST + ":" + ports.get(NodeConfig.S3_PORT) : "";
    }
  }

  private NodesFile() {}

  /** Reads the folder's file. Empty if there is none. */
  public static List<Entry> read(Path folder) throws IOException {
    Path file = folder.resolve(NAME);
    if (!Files.exists(file)) {
      return List.of();
    }
    // No node outlives the power cut that has emptied the file.
    return List.copyOf(JsonFile.read(file, new TypeReference<List<Entry>>() {},
        "It only lists the running nodes. End their processes, delete the file, and run 'up'.").orElse(List.of()));
  }

  /** Replaces the file, or deletes it if no node is running. */
  public static void write(Path folder, List<Entry> nodes) throws IOException {
    Path file = folder.resolve(NAME);
    if (nodes.isEmpty()) {
      Files.deleteIfExists(file);
    } else {
      DurableFiles.write(file, JSON.writeValueAsBytes(nodes));
    }
  }

  /** The URLs of the running nodes. A witness is left out if there are others, so that no value passes through it. */
  public static List<URI> endpoints(Path folder) throws IOException {
    List<Entry> nodes = read(folder);
    if (nodes.isEmpty()) {
      throw new CommandFailedException("no cluster is running in %s (there is no %s): start one with 'up', or use --endpoint"
          .formatted(folder, folder.resolve(NAME)));
    }
    List<Entry> withData = nodes.stream().filter(node -> !NodeIds.isWitness(node.id())).toList();
    return (withData.isEmpty() ? nodes : withData).stream().map(node -> URI.create(node.http())).toList();
  }
}
