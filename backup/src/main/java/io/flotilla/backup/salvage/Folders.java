package io.flotilla.backup.salvage;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.ClusterId;
import io.flotilla.cluster.host.StoredNode;
import io.flotilla.codec.MalformedException;
import io.flotilla.kv.salvage.GroupId;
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

  private final Map<Path, StoppedFolder> locked = new LinkedHashMap<>();
  private final List<StoppedDatabase> databases = new ArrayList<>();
  private final Map<Path, StoredNode> nodes = new LinkedHashMap<>();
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
      ClusterCheck.requireOneId(folders.nodes);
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
    Config config = ConfigFactory.parseString(CONFIG).withFallback(ConfigFactory.defaultReference());
    system = Optional.of(ActorSystem.create("salvage", config));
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
    database.damage()
        .ifPresent(found -> damage.add("%s is damaged, so it does not count for a majority: %s".formatted(path, found)));
    StoredNode node = StoredNode.decode(nodeId,
        database.nodeRecord().orElseThrow(() -> new CorruptedDataException("it has no list of its replicas")));
    nodes.put(path, node);
    for (StoredNode.Replica stored : node.replicas()) {
      replicas.add(new Replica(path.toString(), new GroupId(stored.groupId(), stored.generation()), stored.peer(),
          database.damage().isEmpty(), database.historyOf(ReplicaSpec.persistenceId(stored.groupId(), stored.peer()))));
    }
  }

  Map<Path, StoredNode> nodes() {
    return nodes;
  }

  /** Empty if all nodes have joined under level 1. */
  Optional<String> cluster() {
    return nodes.values().stream().flatMap(node -> node.cluster().stream()).map(ClusterId::toString).findFirst();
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
