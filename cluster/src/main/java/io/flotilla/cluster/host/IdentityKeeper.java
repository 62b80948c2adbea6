package io.flotilla.cluster.host;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.host.GroupManager.Command;
import io.flotilla.cluster.host.GroupManager.GetOrigin;
import io.flotilla.cluster.host.GroupManager.Introduce;
import io.flotilla.cluster.host.GroupManager.NeighbourAnswered;
import io.flotilla.cluster.host.GroupManager.Origin;
import io.flotilla.cluster.host.GroupManager.Settings;
import io.flotilla.cluster.registry.NodeEntry;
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
  private final SortedMap<String, String> configured;
  private final FormerAddresses former;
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
    this.configured = directory.latest().addresses();
    this.former = new FormerAddresses(self, configured, record.addresses());
    this.check = new IdentityCheck(self, configured.values(), record, neighbours);
  }

  /** Publishes the view that the configuration and the record give. */
  void publishRemembered() {
    directory.publish(Views.introduced(Views.remembered(directory.latest(), record, former), self));
    if (!former.isEmpty()) {
      context.getLog().warn("{} and all its contacts have new addresses, so its data may be a copy. It uses no stored address",
          self.id());
    }
  }

  /** Publishes the view of a newer registry. */
  void publishRegistered(Registry before, Registry now) {
    directory.publish(Views.registered(directory.latest(), configured.keySet(), former, before, now));
  }

  /** Tells the configured nodes where this one is. They may have dropped its address, and need it to elect a leader of meta. */
  void introduce() {
    configured.values().stream().filter(address -> !address.equals(self.address()) && gate.mayAsk(address))
        .forEach(address -> actors.<Command>service(address, GroupManager.NAME).tell(new Introduce(self)));
  }

  void onIntroduced(Contact node) {
    former.onIntroduced(node);
    if (directory.latest().addressOf(node.id()).filter(Contact::isUnknown).isPresent()) {
      directory.publish(Views.introduced(directory.latest(), node));
    }
  }

  /** The registry's entries that may lead to the original of a copy. Nodes that have answered correct their own entries. */
  List<NodeEntry> staleEntries(Registry registry) {
    return former.entriesIn(registry).stream()
        .filter(node -> directory.latest().addressOf(node.id()).filter(gate::isTrusted).isEmpty()).toList();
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
    former.onRegistry(registry);
    if (former.isEmpty()) { // Otherwise a restart would not notice that the record has former addresses.
      rememberAddresses(registry);
    }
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
