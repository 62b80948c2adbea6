package io.flotilla.files.node;

import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.files.chunk.Chains;
import io.flotilla.files.namespace.Announcement;
import io.flotilla.files.namespace.ChunkPort;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.platform.ChunkDisk;
import io.flotilla.files.platform.FilePlatform;
import io.flotilla.text.Printable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces this node, and keeps its {@link Roster}. The node has a roster only once its files are known to belong to the namespace.
 * Otherwise an empty new namespace would make its rounds delete all data. Thread-safe.
 */
public final class Presence {
  private static final String TABLE_ID = "table-id";
  /** The roster keeps its former registry after this time, because files must work while {@code meta} has no leader. */
  private static final Duration REGISTRY_LIMIT = Duration.ofSeconds(2);
  private static final Logger LOG = LoggerFactory.getLogger(Presence.class);

  private final Chains chains;
  private final ChunkDisk disk;
  private final NamespaceClient namespace;
  private final RegistryClient registries;
  private final FileSettings settings;
  private final UUID tableIdIfFirst;
  private final ChunkPort port;
  /** Completes with the first roster, or when the folder turns out to belong to another namespace. */
  private final CompletableFuture<Void> started = new CompletableFuture<>();

  /** Read only once, because the size of some file systems varies with their use, and each change would move chunks. */
  private long capacityBytes;
  private boolean ownsFolder;
  private volatile Registry registry = Registry.EMPTY;
  private volatile Optional<Roster> roster = Optional.empty();
  private volatile String obstacle = "the node has not announced its chunk port to %s yet".formatted(NamespaceClient.GROUP);

  Presence(Chains chains, NamespaceClient namespace, RegistryClient registries, FileSettings settings, UUID tableIdIfFirst) {
    FilePlatform platform = chains.platform();
    this.chains = chains;
    this.disk = platform.disk();
    this.namespace = namespace;
    this.registries = registries;
    this.settings = settings;
    this.tableIdIfFirst = tableIdIfFirst;
    this.port = new ChunkPort(chains.self(), platform.network().host(), platform.network().port(), platform.secret());
  }

  public Roster roster() {
    return roster.orElseThrow(() -> new StoreException(Refusal.UNAVAILABLE, obstacle));
  }

  /** Waits while the node starts, but at most for the request timeout. */
  public void awaitStart() {
    if (!started.isDone()) {
      var _ = chains.platform().threads().await(started, settings.requestTimeout());
    }
  }

  public Optional<String> whyNotReady() {
    return roster.isPresent() ? Optional.empty() : Optional.of(obstacle);
  }

  /** Brings the namespace's entry of this node and the roster up to date. Only one thread may call this. */
  public void refresh() throws IOException {
    readRegistry();
    NamespaceReply.Nodes nodes = readNodes();
    if (!ownsFolder && !mayOwnFolder(nodes.tableId())) {
      return;
    }
    capacityBytes = capacityBytes == 0 ? disk.capacityBytes() : capacityBytes;
    Announcement own = new Announcement(port, capacityBytes, chains.local().isFull());
    if (!own.equals(nodes.nodes().get(port.node()))) {
      nodes = namespace.execute(new NamespaceCommand.Announce(own, tableIdIfFirst), NamespaceReply.Nodes.class);
    }
    if (disk.readNote(TABLE_ID).isEmpty()) {
      disk.writeNote(TABLE_ID, nodes.tableId().orElseThrow().toString());
    }
    ownsFolder = true;
    if (registry.nodes().containsKey(port.node())) {
      use(nodes);
    }
  }

  /** Keeps the roster up to date while {@link #refresh} may be waiting for the disk. */
  public void refreshIfStalled() {
    if (chains.local().isStalled()) {
      readRegistry();
      var _ = withLatestPorts();
    }
  }

  private void readRegistry() {
    CompletableFuture<Optional<Registry>> newer = registries.read(REGISTRY_LIMIT).toCompletableFuture();
    if (chains.platform().threads().await(newer, REGISTRY_LIMIT)) {
      newer.join().ifPresent(read -> registry = read);
    }
  }

  /** The roster with the latest announcements. A node that has just restarted has a new port. */
  public Roster withLatestPorts() {
    var _ = roster();
    return use(readNodes());
  }

  /** A node that has only just joined is in no roster either, but is not removed. */
  boolean isRemoved(String node) {
    NodeEntry entry = registry.nodes().get(node);
    return entry != null && entry.state() == NodeState.REMOVED;
  }

  private NamespaceReply.Nodes readNodes() {
    return namespace.ask(new NamespaceQuery.GetNodes(), NamespaceReply.Nodes.class);
  }

  private Roster use(NamespaceReply.Nodes nodes) {
    Roster latest = Roster.of(nodes.nodes().values(), registry, settings);
    roster = Optional.of(latest);
    started.complete(null);
    return latest;
  }

  private boolean mayOwnFolder(Optional<UUID> tableId) throws IOException {
    Optional<String> stored = disk.readNote(TABLE_ID);
    if (stored.isEmpty() ? disk.list().isEmpty() : stored.equals(tableId.map(UUID::toString))) {
      return true;
    }
    String owner = stored.map(id -> "the namespace %s (says its file %s)".formatted(Printable.line(id), TABLE_ID))
        .orElse("an unknown namespace (no file %s)".formatted(TABLE_ID));
    String reason = ("the chunks in the folder files belong to %s, but %s has %s. The node serves and deletes no files until "
        + "the folder is moved away").formatted(owner,
        NamespaceClient.GROUP, tableId.map(id -> "the namespace " + id).orElse("a new namespace"));
    if (!reason.equals(obstacle)) {
      LOG.error("The file store cannot start: {}", reason);
    }
    obstacle = reason;
    started.complete(null);
    return false;
  }
}
