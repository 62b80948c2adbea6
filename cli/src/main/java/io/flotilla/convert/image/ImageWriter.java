package io.flotilla.convert.image;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.flotilla.cluster.host.InitialRecord;
import io.flotilla.cluster.registry.Members;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryStateMachine;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.store.InitialState;
import io.flotilla.persistence.DataDirectory;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.persistence.rocksdb.RocksPersistence;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.ReplicaSpec;
import io.flotilla.raft.machine.SectionedStateMachine;
import io.flotilla.raft.machine.StateMachine;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;

/**
 * Writes an image into the data folders of its nodes. It uses the journal and the snapshot store as a node does, so it
 * knows no layout. Each writer founds another cluster, because it draws new folder ids.
 */
public final class ImageWriter {
  /** With up to this many nodes, the planner gives each node a replica of each group. */
  private static final int DEFAULT_REPLICAS = 3;
  /** The version, the revisions and the lengths of a record in a snapshot. Only the progress depends on it. */
  private static final int RECORD_OVERHEAD_BYTES = 33;
  private static final String CONFIG = """
      flotilla.persistence.disk-reserve = 0
      pekko {
        persistence.journal.plugin = "flotilla.persistence.journal"
        persistence.snapshot-store.plugin = "flotilla.persistence.snapshot-store"
        # Failures reach the caller, which also handles Ctrl-C.
        loglevel = OFF
        stdout-loglevel = OFF
        coordinated-shutdown.run-by-jvm-shutdown-hook = off
      }
      """;

  private final ClusterImage image;
  private final Progress progress;
  private final SortedMap<String, String> founders = new TreeMap<>();
  private final SortedMap<String, SortedSet<String>> votersByGroup = new TreeMap<>();
  private final SortedMap<String, String> addresses = new TreeMap<>();
  private final SnapshotContent keys;
  private final long keysBytes;

  /** Prepares the folders of the image's nodes and of {@code moreNodes}, which begin without replicas. */
  public ImageWriter(ClusterImage image, Collection<String> moreNodes, Progress progress) {
    this.image = image;
    this.progress = progress;
    Stream.concat(image.nodes().stream(), moreNodes.stream())
        .forEach(node -> founders.put(node, UUID.randomUUID().toString()));
    image.groups().forEach((group, members) -> votersByGroup.put(group, members.voters()));
    image.addresses().forEach((node, address) -> addresses.put(node, address.host() + ":" + address.port()));
    keys = InitialState.of(image.records(), image.revision());
    keysBytes = image.records().entrySet().stream()
        .mapToLong(record -> RECORD_OVERHEAD_BYTES + record.getKey().length + record.getValue().value().length).sum();
  }

  /** Whether a group begins pinned. Otherwise the planner could change the members that its operator has chosen. */
  public static boolean isPinned(ClusterImage image, Members members) {
    return !members.voters().equals(image.nodes()) || members.voters().size() > DEFAULT_REPLICAS;
  }

  /** Writes a node's data into a folder that has none. The database is durable on return. */
  public void write(Path folder, String node) throws IOException {
    progress.begin("Writing the folder of " + node, keysBytes);
    try (DataDirectory _ = DataDirectory.open(folder, node)) {
      ActorSystem system = ActorSystem.create("image", config(folder));
      try {
        RocksPersistence.get(system).nodeRecord().write(InitialRecord.of(node, founders, votersByGroup, addresses));
        maybeSave(system, node, Registry.META, registry());
        maybeSave(system, node, ShardMap.FIRST_GROUP, out -> keys.writeTo(reporting(out)));
      } finally {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
      }
    } catch (CompletionException | UncheckedIOException e) {
      throw new IOException("%s cannot be written: %s".formatted(folder, e.getCause().getMessage()), e);
    }
  }

  private static Config config(Path folder) {
    return ConfigFactory.parseString(CONFIG)
        .withValue("flotilla.persistence.directory", ConfigValueFactory.fromAnyRef(folder.toString()))
        .withFallback(ConfigFactory.defaultReference());
  }

  /** Only voters get a snapshot. The leader adds the learners, and sends them its own. */
  private void maybeSave(ActorSystem system, String node, String group, SnapshotContent content) {
    SortedSet<String> voters = votersByGroup.get(group);
    if (voters.contains(node)) {
      Membership membership = Membership.ofVoters(voters.stream().map(PeerId::of).toList());
      FirstSnapshot.save(system, ReplicaSpec.persistenceId(group, PeerId.of(node)), membership, content).join();
    }
  }

  private SnapshotContent registry() {
    List<RegistryCommand> commands = new ArrayList<>(List.of(new RegistryCommand.Found(votersByGroup, founders)));
    image.addresses().forEach((node, address) -> commands.add(
        new RegistryCommand.RegisterNode(node, address.host(), address.port(), address.http(), "", founders.get(node))));
    image.groups().forEach((group, members) -> {
      if (isPinned(image, members)) {
        commands.add(new RegistryCommand.SetMembers(group, members));
      }
    });
    StateMachine meta = new SectionedStateMachine(new RegistryStateMachine(), Map.of());
    commands.forEach(command -> meta.apply(1, 0, RegistryCommand.CODEC.encode(command)));
    return meta.snapshot();
  }

  private OutputStream reporting(OutputStream target) {
    return new FilterOutputStream(target) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        progress.advance(length);
        target.write(bytes, offset, length);
      }
    };
  }
}
