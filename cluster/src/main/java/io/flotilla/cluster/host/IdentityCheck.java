package io.flotilla.cluster.host;

import io.flotilla.cluster.ClusterId;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.host.GroupManager.Origin;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which nodes and which registry belong to this node's cluster, and whether this node belongs there itself. Not
 * thread-safe.
 *
 * <p>If two nodes both know their founders, they compare them. But a node that joined under level 1 has not stored the
 * founders, and a new node does not know them yet. Then the ids of data folders serve as the proof, because they are random.
 */
final class IdentityCheck {
  /** A node that joins waits this many rounds for a silent contact. */
  private static final int CONTACT_ROUNDS = 1;
  /** A node takes over an id only after its registered address has been silent for this many rounds. */
  private static final int TAKEOVER_ROUNDS = 5;
  /** After a longer silence, another process may have the address. */
  private static final int RECENT_ROUNDS = 2;
  private static final String REMEDY = "Check its data folder, and flotilla.cluster.initial-nodes and contacts";

  private final Contact self;
  private final Set<String> configured;
  private final Set<String> remembered;
  private final Neighbours neighbours;
  private NodeRecord record;
  private Registry registry = Registry.EMPTY;
  private Set<String> registeredFolders = Set.of();
  private boolean hasReadForeignRegistry;
  /** Why this process has no place in the cluster. It stays so. Otherwise it would take the id as soon as its owner restarts. */
  private Optional<String> exclusion = Optional.empty();
  private boolean wasRemoved;

  /**
   * Creates the check of a node that has just started.
   *
   * @param configured the addresses in the node's configuration
   */
  IdentityCheck(Contact self, Collection<String> configured, NodeRecord record, Neighbours neighbours) {
    this.self = self;
    this.configured = new TreeSet<>(configured);
    this.configured.remove(self.address());
    this.remembered = Set.copyOf(record.addresses().values());
    this.record = record;
    this.neighbours = neighbours;
  }

  void onRecord(NodeRecord latest) {
    record = latest;
  }

  /** The addresses to ask: the configured ones, those of the view, and the one that the registry has for this node's id. */
  Set<String> addressesToAsk(ClusterView view) {
    Set<String> addresses = new TreeSet<>(configured);
    addresses.addAll(view.addresses().values());
    rival().ifPresent(entry -> addresses.add(entry.address()));
    addresses.remove(self.address());
    addresses.removeIf(Contact::isUnknown);
    return addresses;
  }

  // The registry

  /** Whether a node without a cluster may read a registry. With contacts in two clusters, it could join either. */
  boolean hasChosenCluster() {
    return !isBlank() || (haveContactsHadTheirTime() && contactsById().size() <= 1);
  }

  private boolean haveContactsHadTheirTime() {
    return configured.stream().allMatch(address -> neighbours.hadItsTime(address, CONTACT_ROUNDS));
  }

  /** Accepts the registry if it is that of this node's cluster. The node must not act on any other. */
  boolean accept(Registry news) {
    Set<String> folders = foldersOf(news);
    hasReadForeignRegistry = !isBlank() && !news.groups().isEmpty() && Collections.disjoint(folders, ownFolders());
    if (!hasReadForeignRegistry) {
      registry = news;
      registeredFolders = folders;
    }
    return !hasReadForeignRegistry;
  }

  private static Set<String> foldersOf(Registry registry) {
    Set<String> folders = new HashSet<>();
    registry.nodes().values().forEach(node -> folders.add(node.folderId()));
    registry.groups().values().forEach(group -> group.replicas().values().forEach(replica -> folders.add(replica.homeFolderId())));
    folders.remove("");
    return folders;
  }

  /** The data folders that are known to belong to this node's cluster. */
  private Set<String> ownFolders() {
    Set<String> folders = new HashSet<>(registeredFolders);
    folders.add(record.folderId());
    folders.addAll(record.founders().values());
    neighbours.origins().values().stream().filter(origin -> canCompare(origin) && !isForeign(origin))
        .forEach(origin -> folders.add(origin.folderId()));
    return folders;
  }

  /** Whether the node has nothing that ties it to a cluster. */
  private boolean isBlank() {
    return record.founders().isEmpty() && record.replicas().isEmpty() && registry.groups().isEmpty();
  }

  /** Whether the node may register. Otherwise a second process with its id would cut the running one off. */
  boolean mayRegister() {
    return exclusion().isEmpty() && rival().map(entry -> neighbours.hadItsTime(entry.address(), TAKEOVER_ROUNDS)).orElse(true);
  }

  /** The registry's entry for this node's id, if it has another address and folder, and this folder has no better claim. */
  private Optional<NodeEntry> rival() {
    return Optional.ofNullable(registry.nodes().get(self.id()))
        .filter(entry -> entry.state() != NodeState.REMOVED && !entry.address().equals(self.address()))
        .filter(entry -> !entry.folderId().equals(record.folderId()) && !hasRegisteredReplicas());
  }

  private boolean hasRegisteredReplicas() {
    return registry.groups().values().stream().map(group -> group.replicas().get(self.id()))
        .anyMatch(replica -> replica != null && replica.homeFolderId().equals(record.folderId()));
  }

  private boolean runsAtItsAddress(NodeEntry entry) {
    return neighbours.heardWithin(entry.address(), TAKEOVER_ROUNDS)
        .filter(origin -> origin.folderId().equals(entry.folderId())).isPresent();
  }

  // The founders

  /** The founders that this node must store, if it has none and can now know them. */
  Optional<SortedMap<String, String>> foundersToAdopt() {
    if (!record.founders().isEmpty()) {
      return Optional.empty();
    }
    Set<String> currentFolders = registry.currentNodes().stream().map(NodeEntry::folderId).collect(Collectors.toSet());
    return neighbours.origins().values().stream()
        .filter(origin -> !origin.founders().isEmpty() && currentFolders.contains(origin.folderId()))
        .map(Origin::founders).findFirst()
        .or(() -> mustNameCluster() ? Optional.of(new TreeMap<>(Map.of(self.id(), record.folderId()))) : Optional.empty());
  }

  /** If all founders were replaced under level 1, no node knows them. Then the first voter of meta takes their place. */
  private boolean mustNameCluster() {
    GroupEntry meta = registry.groups().get(Registry.META);
    if (meta == null || !meta.settled() || !meta.inForce().voters().getFirst().equals(self.id())) {
      return false;
    }
    boolean hasFounder = meta.replicas().values().stream().anyMatch(replica -> replica.number() == 0);
    return !hasFounder && registry.currentNodes().stream()
        .allMatch(node -> node.id().equals(self.id()) ? node.folderId().equals(record.folderId()) : runsAtItsAddress(node));
  }

  // The other nodes

  private boolean canCompare(Origin origin) {
    return !record.founders().isEmpty() && !origin.founders().isEmpty();
  }

  private boolean isForeign(Origin origin) {
    return canCompare(origin) && !origin.founders().equals(record.founders());
  }

  /** Without a registry, a former address must do as a proof. Otherwise meta might never get the majority to offer one. */
  private boolean isTrusted(String address, Origin origin, Set<String> ownFolders) {
    if (canCompare(origin)) {
      return !isForeign(origin);
    }
    boolean lacksRegistry = registry.groups().isEmpty() && !hasReadForeignRegistry;
    return ownFolders.contains(origin.folderId())
        || (isBlank() ? hasChosenCluster() : lacksRegistry && remembered.contains(address));
  }

  /** By the id of their cluster, the first configured address that has named it. */
  private SortedMap<String, String> contactsById() {
    SortedMap<String, String> addresses = new TreeMap<>();
    neighbours.origins().forEach((address, origin) -> ClusterId.of(origin.founders())
        .filter(_ -> configured.contains(address)).ifPresent(id -> addresses.putIfAbsent(id.toString(), address)));
    return addresses;
  }

  ClusterIdentity identity() {
    Set<String> ownFolders = ownFolders();
    Set<String> trusted = new TreeSet<>();
    Set<String> foreign = new TreeSet<>();
    neighbours.origins().forEach((address, origin) -> {
      if (isTrusted(address, origin, ownFolders)) {
        trusted.add(address);
      } else if (isForeign(origin)) {
        foreign.add(address);
      }
    });
    Set<String> recent = trusted.stream().filter(address -> neighbours.heardWithin(address, RECENT_ROUNDS).isPresent())
        .collect(Collectors.toSet());
    Set<String> unstamped = recent.stream().filter(address -> !neighbours.stamps(address)).collect(Collectors.toSet());
    trusted.add(self.address());
    boolean isFounder = record.folderId().equals(record.founders().get(self.id()));
    List<String> refusals = Stream.of(exclusion(), undecidedContacts(), unknownFolder()).flatMap(Optional::stream)
        .collect(Collectors.toCollection(ArrayList::new));
    foreign.stream().filter(this::isOwnMistake).map(this::wrongContact).forEach(refusals::add);
    boolean isConfirmed = !registry.groups().isEmpty() || (refusals.isEmpty() && haveContactsHadTheirTime());
    return new ClusterIdentity(ClusterId.of(record.founders()), isFounder, isConfirmed, trusted, unstamped, foreign,
        isMember() ? recent : Set.of(), refusals);
  }

  private boolean isMember() {
    boolean isListed = ownEntry().filter(entry -> entry.address().equals(self.address())).isPresent();
    return exclusion().isEmpty() && (isListed || !record.replicas().isEmpty());
  }

  // Refusals

  /** A reason that is still true is worded again, because the node may have learned the cluster's id meanwhile. */
  private Optional<String> exclusion() {
    wasRemoved |= isRemoved();
    exclusion = removal().or(this::duplicate).or(() -> exclusion);
    return exclusion;
  }

  /** Like the exclusion, this stays true if another folder takes over the node's id. */
  boolean wasRemoved() {
    return wasRemoved;
  }

  private Optional<NodeEntry> ownEntry() {
    return Optional.ofNullable(registry.nodes().get(self.id())).filter(entry -> entry.folderId().equals(record.folderId()));
  }

  private boolean isRemoved() {
    return ownEntry().filter(entry -> entry.state() == NodeState.REMOVED).isPresent();
  }

  private Optional<String> removal() {
    return !isRemoved() ? Optional.empty() : Optional.of(
        "%s was removed from %s. Stop it; with an empty data folder, it joins as a new node".formatted(self.id(), ownCluster()));
  }

  private Optional<String> duplicate() {
    return rival().filter(this::runsAtItsAddress).map(entry ->
        "%s of %s already runs at %s with the data folder %s, and this process has the data folder %s. Stop this process"
            .formatted(self.id(), ownCluster(), entry.address(), entry.folderId(), record.folderId()));
  }

  private Optional<String> undecidedContacts() {
    return !isBlank() || contactsById().size() <= 1 ? Optional.empty()
        : Optional.of("this node is new, and its contacts belong to different clusters: %s. Correct its configuration"
            .formatted(clustersOfContacts()));
  }

  private Optional<String> unknownFolder() {
    return !hasReadForeignRegistry || !record.founders().isEmpty() ? Optional.empty()
        : Optional.of("this node's data folder %s is unknown to the cluster that it has reached (%s). %s"
            .formatted(record.folderId(), contactsById().isEmpty() ? "which has no id" : clustersOfContacts(), REMEDY));
  }

  /**
   * Whether a foreign node shows that this node has a wrong configuration or a wrong folder. If the registry lists the
   * address, the foreign node is the one in the wrong place, and must not make the whole cluster refuse its clients.
   */
  private boolean isOwnMistake(String foreignAddress) {
    boolean isListed = registry.nodes().values().stream().anyMatch(node -> node.address().equals(foreignAddress));
    return !isListed && (configured.contains(foreignAddress) || registry.groups().isEmpty());
  }

  private String wrongContact(String address) {
    return "%s. %s".formatted(describeForeign(address), REMEDY);
  }

  /** Names both clusters. */
  String describeForeign(String address) {
    return "the node at %s belongs to cluster %s, but this node's data belongs to %s"
        .formatted(address, ClusterId.of(neighbours.origins().get(address).founders()).orElseThrow(), ownCluster());
  }

  private String clustersOfContacts() {
    return contactsById().entrySet().stream().map(contact -> "cluster %s at %s".formatted(contact.getKey(), contact.getValue()))
        .collect(Collectors.joining(", "));
  }

  private String ownCluster() {
    return ClusterId.of(record.founders()).map(id -> "cluster " + id).orElse("its cluster");
  }
}
