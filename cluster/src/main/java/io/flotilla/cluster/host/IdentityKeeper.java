package io.flotilla.cluster.host;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.host.GroupManager.Command;
import io.flotilla.cluster.host.GroupManager.GetOrigin;
import io.flotilla.cluster.host.GroupManager.NeighbourAnswered;
import io.flotilla.cluster.host.GroupManager.Origin;
import io.flotilla.cluster.host.GroupManager.Settings;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.persistence.DurableRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Keeps the node's record, which says which cluster its data belongs to. It asks other nodes for their origins once a second.
 * From the answers, {@link IdentityCheck} decides whom the node may trust, and this class publishes that in the {@link NodeGate}.
 */
final class IdentityKeeper {
  static final Duration NEIGHBOUR_ROUND = Duration.ofSeconds(1);
  /** Otherwise the traffic of a cluster at rest would grow with the square of its nodes. */
  private static final int NEIGHBOURS_PER_ROUND = 8;

  private static final Duration NEIGHBOUR_LIMIT = Duration.ofSeconds(3);

  private final ActorContext<Command> context;
  private final Contact self;
  private final ClusterDirectory directory;
  private final NodeActors actors;
  private final DurableRecord disk;
  private final NodeGate gate;
  private final Neighbours neighbours = new Neighbours();
  private final IdentityCheck check;
  private NodeRecord record;

  IdentityKeeper(ActorContext<Command> context, Settings settings, ClusterDirectory directory, NodeActors actors, DurableRecord disk,
      NodeGate gate) {
    this.context = context;
    this.self = settings.self();
    this.directory = directory;
    this.actors = actors;
    this.disk = disk;
    this.gate = gate;
    this.record = disk.read().map(IdentityKeeper::decode).orElseGet(() -> NodeRecord.blank(settings.newFolderId()));
    this.check = new IdentityCheck(self, directory.latest().addresses().values(), record, neighbours);
  }

  NodeRecord record() {
    return record;
  }

  /** Writes the record. A replica may run only if the record on the disk contains it. Otherwise a restarted node could forget the replica's votes. */
  void remember(NodeRecord next) {
    disk.write(NodeRecord.CODEC.encode(next));
    record = next;
    check.onRecord(next);
    publish();
  }

  boolean hasChosenCluster() {
    return check.hasChosenCluster();
  }

  boolean mayRegister() {
    return check.mayRegister();
  }

  boolean wasRemoved() {
    return check.wasRemoved();
  }

  List<String> refusals() {
    return gate.identity().refusals();
  }

  void askNeighbours() {
    neighbours.nextRound();
    neighbours.watch(check.addressesToAsk(directory.latest()));
    neighbours.due(record.founders().isEmpty() ? Integer.MAX_VALUE : NEIGHBOURS_PER_ROUND).forEach(this::askNeighbour);
    publish();
  }

  private void askNeighbour(String address) {
    ActorRef<Command> manager = actors.service(address, GroupManager.NAME);
    context.pipeToSelf(Asks.<Command, Origin>maybeAsk(context.getSystem(), manager, GetOrigin::new, NEIGHBOUR_LIMIT),
        (origin, _) -> new NeighbourAnswered(address, origin));
  }

  void onNeighbourAnswered(String address, Origin origin) {
    neighbours.onOrigin(address, origin, gate.cameWithStamp(origin));
    maybeAdoptFounders();
    publish();
  }

  /** Whether this is the registry of the node's cluster. The node must not act on any other. */
  boolean accept(Registry news) {
    boolean isOwn = check.accept(news);
    if (!isOwn) {
      publish();
    }
    return isOwn;
  }

  void onRegistry(Registry registry) {
    rememberAddresses(registry);
    neighbours.watch(check.addressesToAsk(directory.latest())).forEach(this::askNeighbour);
    maybeAdoptFounders();
    publish();
  }

  /** Stores only registered addresses. Otherwise a wrong contact would stay after the configuration is corrected. */
  private void rememberAddresses(Registry registry) {
    SortedMap<String, String> addresses = new TreeMap<>();
    registry.currentNodes().forEach(node -> addresses.put(node.id(), node.address()));
    if (!record.addresses().equals(addresses)) {
      remember(record.withAddresses(addresses));
    }
  }

  private void maybeAdoptFounders() {
    check.foundersToAdopt().ifPresent(founders -> remember(record.foundedBy(founders, Set.of())));
  }

  private void publish() {
    ClusterIdentity before = gate.identity();
    ClusterIdentity now = check.identity();
    gate.publish(now);
    if (!now.clusterId().equals(before.clusterId())) {
      context.getLog().info("{} belongs to cluster {}", self.id(), now.clusterId().orElseThrow());
    }
    now.foreign().stream().filter(address -> !before.foreign().contains(address)).sorted()
        .forEach(address -> context.getLog().warn("{} ignores a foreign node: {}", self.id(), check.describeForeign(address)));
    now.refusals().stream().filter(refusal -> !before.refusals().contains(refusal))
        .forEach(refusal -> context.getLog().error("{} is refused: {}", self.id(), refusal));
  }

  private static NodeRecord decode(byte[] bytes) {
    try {
      return NodeRecord.CODEC.decode(bytes);
    } catch (IOException damaged) {
      throw new UncheckedIOException("Cannot read the node's own record: " + damaged.getMessage(), damaged);
    }
  }
}
