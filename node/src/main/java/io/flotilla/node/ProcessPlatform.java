package io.flotilla.node;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.Reachability;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.host.HostCommand;
import io.flotilla.cluster.host.NodeGate;
import io.flotilla.cluster.membership.ClusterMembers;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Platform;
import io.flotilla.cluster.node.ReplicaParts;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.files.node.NamespaceClient;
import io.flotilla.net.LinkWatch;
import io.flotilla.node.link.LinkedActors;
import io.flotilla.node.link.LinkedNetwork;
import io.flotilla.node.link.NodeLinks;
import io.flotilla.os.SyncProbe;
import io.flotilla.persistence.DiskSpace;
import io.flotilla.persistence.DurableRecord;
import io.flotilla.persistence.FolderLevel;
import io.flotilla.persistence.kryo.KryoSerializer;
import io.flotilla.persistence.rocksdb.RecordSpace;
import io.flotilla.persistence.rocksdb.RocksPersistence;
import io.flotilla.raft.RaftAlgorithm;
import io.flotilla.raft.actor.ArteryNetwork;
import io.flotilla.raft.actor.FileSnapshotSpool;
import io.flotilla.raft.actor.Network;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.raft.actor.ReplicaSpec;
import io.flotilla.zookeeper.gateway.TreeClient;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The platform of a real node: RocksDB, links, Pekko's remoting and failure detector, and the system's clock. */
final class ProcessPlatform implements Platform {
  /** The kinds of groups whose state machines are known never to block an event loop. */
  private static final Set<String> OWN_KINDS = Set.of(Registry.META, GroupKinds.KV, NamespaceClient.KIND,
      GroupKinds.of(TreeClient.GROUP), GroupKinds.of(EtcdGroup.ID));

  private final ActorContext<?> guardian;
  private final ActorSystem<?> system;
  private final Path dataFolder;
  private final FolderLevel level;
  private final ActorRef<HostCommand> host;
  private final RocksPersistence persistence;
  private final RecordSpace records;
  private final ClientTime time;
  private final List<SyncProbe> probes;
  private final Optional<NodeLinks> links;

  /** Throws if the database cannot be opened. */
  ProcessPlatform(ActorContext<?> guardian, Path dataFolder, FolderLevel level, ActorRef<HostCommand> host, RaftGroupSettings raft,
      Optional<NodeLinks> links) {
    this.links = links;
    this.guardian = guardian;
    this.system = guardian.getSystem();
    this.dataFolder = dataFolder;
    this.level = level;
    this.host = host;
    this.persistence = RocksPersistence.get(system);
    persistence.follow(level::level);
    this.records = RecordSpace.of(persistence, raft.maxTreeBytes());
    this.time = new ClientTime(system, RaftClock.system());
    this.probes = RecordSpace.disks(persistence).stream().map(SyncProbe::new).toList();
    var _ = system.getWhenTerminated().thenRun(() -> probes.forEach(SyncProbe::close));
  }

  @Override
  public ClientTime time() {
    return time;
  }

  @Override
  public RandomGenerator newRandom() {
    return new SecureRandom();
  }

  @Override
  public <T> ActorRef<T> spawn(Behavior<T> behavior, String name, Props props) {
    return guardian.spawn(behavior, name, props);
  }

  @Override
  public NodeActors actors() {
    NodeActors remoting = NodeActors.remote(system, NodeSettings.SYSTEM);
    return links.isPresent() ? new LinkedActors(links.get(), remoting) : remoting;
  }

  @Override
  public ActorRef<HostCommand> host() {
    return host;
  }

  @Override
  public NodeGate installGate(ClusterDirectory directory) {
    NodeGate gate = new NodeGate(directory, level);
    KryoSerializer.install(system, gate);
    return gate;
  }

  @Override
  public Reachability watchNodes(NodeContext node, NodeGate gate) {
    AtomicReference<Set<String>> reachable = new AtomicReference<>(Set.of());
    node.spawn(ClusterMembers.create(new ClusterMembers.Setup(() -> gate.identity().peers(), node.directory(),
        node.groups(), reachable::set)), "cluster-members");
    Predicate<String> isReachable = address -> reachable.get().contains(address);
    node.spawn(LinkWatch.create(() -> node.directory().latest().addresses().values(), isReachable), LinkWatch.NAME);
    return isReachable::test;
  }

  @Override
  public DurableRecord nodeRecord() {
    return persistence.nodeRecord();
  }

  @Override
  public DurableRecord quarantineRecord() {
    return persistence.quarantine().marks();
  }

  @Override
  public String copyReplicas() {
    return persistence.quarantine().copy(Instant.now()).toString();
  }

  @Override
  public boolean hasRoom() {
    return persistence.hasRoom();
  }

  @Override
  public CompletionStage<?> probeDisk() {
    return CompletableFuture.allOf(probes.stream().map(probe -> probe.start().toCompletableFuture()).toArray(CompletableFuture<?>[]::new));
  }

  @Override
  public OptionalLong recordRoomBytes() {
    return OptionalLong.of(records.roomBytes());
  }

  @Override
  public Optional<DiskSpace> diskSpace() {
    return Optional.of(records.disk());
  }

  @Override
  public ReplicaSpec specify(ReplicaParts replica) {
    boolean machineMayBlock = !OWN_KINDS.contains(GroupKinds.of(replica.groupId()));
    return new ReplicaSpec(replica.groupId(), replica.self(), replica.bootstrap(), replica.settings(), replica.machines(),
        machineMayBlock, networkOf(replica), persistence.journalArchive(), persistence.snapshotArchive(),
        new FileSnapshotSpool(dataFolder.resolve("spool").resolve(replica.groupId())), Optional.of(records.databases()),
        persistence::hasRoom, replica.budget(), Optional.of(replica.pulses()), replica.watchdog(), replica.checks(),
        replica.quarantine(), replica.onRoleChange(), time.clock(), new SplittableRandom(), RaftAlgorithm.CORE);
  }

  private Network networkOf(ReplicaParts replica) {
    ArteryNetwork remoting = new ArteryNetwork(system, replica.groupId(),
        peer -> replica.addresses().apply(peer.node()).map(address -> "pekko://%s@%s".formatted(NodeSettings.SYSTEM, address)));
    return links.isPresent() ? new LinkedNetwork(links.get(), remoting, replica.groupId(), replica.addresses()) : remoting;
  }
}
