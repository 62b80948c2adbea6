package io.flotilla.salvage;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.ClusterId;
import io.flotilla.cluster.host.StoredNode;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.ReplicaEntry;
import io.flotilla.codec.MalformedException;
import io.flotilla.kv.salvage.GroupId;
import io.flotilla.kv.salvage.Meta;
import io.flotilla.kv.salvage.Replica;
import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.DataDirectory;
import io.flotilla.persistence.StoppedFolder;
import io.flotilla.persistence.rocksdb.StoppedDatabase;
import io.flotilla.raft.actor.ReplicaSpec;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.serialization.SerializationExtension;

/** The locked data folders of one cluster's stopped nodes, and the replicas in them. */
public final class Folders implements Closeable {
  /** The actor system only decodes the stored events. */
  private static final String CONFIG = """
      pekko {
        loglevel = OFF
        stdout-loglevel = OFF
        daemonic = on
        coordinated-shutdown.run-by-jvm-shutdown-hook = off
      }
      """;

  private record Folder(Path path, StoredNode node) {}

  private final Map<Path, StoppedFolder> locked = new LinkedHashMap<>();
  private final List<StoppedDatabase> databases = new ArrayList<>();
  private final List<Folder> readable = new ArrayList<>();
  private final List<Replica> replicas = new ArrayList<>();
  private final List<String> damage = new ArrayList<>();
  private Optional<ActorSystem> system = Optional.empty();

  private Folders() {}

  /**
   * Locks and verifies the folders. A damaged one is used as far as it can be read.
   *
   * @param progress receives a line for each folder
   * @throws IOException a path is no data folder, its node is running, or the folders belong to different clusters
   */
  public static Folders open(List<Path> paths, Consumer<String> progress) throws IOException {
    Folders folders = new Folders();
    try {
      folders.lock(paths);
      folders.read(progress);
      folders.requireOneClusterId();
      return folders;
    } catch (IOException | RuntimeException e) {
      folders.close();
      throw e;
    }
  }

  private void lock(List<Path> paths) throws IOException {
    Set<Path> seen = new HashSet<>();
    for (Path path : paths) {
      if (Files.notExists(path)) {
        throw new IOException("The data folder %s does not exist".formatted(path));
      }
      try {
        if (seen.add(path.toRealPath())) {
          locked.put(path, StoppedFolder.open(path));
        }
      } catch (DataDirectory.RefusedException refused) {
        throw new IOException(refused.getMessage(), refused);
      }
    }
  }

  private void read(Consumer<String> progress) throws IOException {
    system = Optional.of(ActorSystem.create("salvage", ConfigFactory.parseString(CONFIG).withFallback(ConfigFactory.defaultReference())));
    for (Map.Entry<Path, StoppedFolder> folder : locked.entrySet()) {
      progress.accept("Verifying %s ...".formatted(folder.getKey()));
      try {
        read(folder.getKey(), folder.getValue().nodeId());
      } catch (CorruptedDataException | UncheckedIOException | MalformedException e) {
        damage.add("%s cannot be read, and is left out: %s".formatted(folder.getKey(), e.getMessage()));
      }
    }
  }

  private void read(Path path, String nodeId) throws MalformedException {
    StoppedDatabase database = StoppedDatabase.open(path, SerializationExtension.get(system.orElseThrow()));
    databases.add(database);
    database.damage().ifPresent(found -> damage.add("%s is damaged, so it does not count for a majority: %s".formatted(path, found)));
    StoredNode node = StoredNode.decode(nodeId,
        database.nodeRecord().orElseThrow(() -> new CorruptedDataException("it has no list of its replicas")));
    readable.add(new Folder(path, node));
    for (StoredNode.Replica stored : node.replicas()) {
      replicas.add(new Replica(path.toString(), new GroupId(stored.groupId(), stored.generation()), stored.peer(),
          database.damage().isEmpty(), database.historyOf(ReplicaSpec.persistenceId(stored.groupId(), stored.peer()))));
    }
  }

  private void requireOneClusterId() throws IOException {
    Map<ClusterId, Path> byCluster = new LinkedHashMap<>();
    readable.forEach(folder -> folder.node.cluster().ifPresent(id -> byCluster.putIfAbsent(id, folder.path)));
    if (byCluster.size() > 1) {
      throw new IOException("The folders must belong to one cluster, but " + byCluster.entrySet().stream()
          .map(entry -> "%s belongs to cluster %s".formatted(entry.getValue(), entry.getKey())).collect(Collectors.joining(", and ")));
    }
  }

  /**
   * Checks the folders against the registry, because a node that has joined under level 1 may not know its cluster's id. A
   * folder is registered before it gets its first replica.
   *
   * @return the folders of which neither proves that they belong to the others
   */
  List<Path> requireOneCluster(Optional<Meta> meta) throws IOException {
    List<Folder> used = readable.stream().filter(folder -> !folder.node.replicas().isEmpty()).toList();
    if (used.size() <= 1 || used.stream().allMatch(folder -> folder.node.cluster().isPresent())) {
      return List.of();
    }
    Registry registry = meta.map(Meta::registry).orElse(Registry.EMPTY);
    boolean hasRegisteredId = used.stream().anyMatch(folder -> folder.node.cluster().isPresent() && lists(registry, folder));
    List<Folder> unproven = used.stream().filter(folder -> !lists(registry, folder))
        .filter(folder -> folder.node.cluster().isEmpty() || !hasRegisteredId).toList();
    for (Folder folder : unproven) {
      if (meta.isPresent() && folder.node.replicas().stream().anyMatch(replica -> replica.peer().number() <= registry.number())) {
        throw new IOException("The folders must belong to one cluster, but the registry in %s does not know %s"
            .formatted(meta.get().election().winner().place(), folder.path));
      }
    }
    return unproven.stream().map(Folder::path).toList();
  }

  private static boolean lists(Registry registry, Folder folder) {
    Stream<String> ofNodes = registry.nodes().values().stream().map(NodeEntry::folderId);
    Stream<String> ofReplicas = registry.groups().values().stream()
        .flatMap(group -> group.replicas().values().stream()).map(ReplicaEntry::folderId);
    return Stream.concat(ofNodes, ofReplicas).anyMatch(folder.node.folderId()::equals);
  }

  List<Replica> replicas() {
    return replicas;
  }

  /** A sentence about each damaged folder. */
  List<String> damage() {
    return damage;
  }

  @Override
  public void close() throws IOException {
    databases.forEach(StoppedDatabase::close);
    system.ifPresent(ActorSystem::terminate);
    for (StoppedFolder folder : locked.values()) {
      folder.close();
    }
  }
}
