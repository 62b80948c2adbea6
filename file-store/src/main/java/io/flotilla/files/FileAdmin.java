package io.flotilla.files;

import io.flotilla.cluster.registry.NodeState;
import io.flotilla.files.chunk.Frame;
import io.flotilla.files.chunk.NodeStatus;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.node.FileNode;
import io.flotilla.files.node.Roster;
import io.flotilla.files.round.ChunkReconciler;
import io.flotilla.files.round.Scrubber;
import io.flotilla.files.stream.Streams;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;

/** The file store for operators. Calls block and throw as those of the {@link ObjectStore} do. Thread-safe. */
public final class FileAdmin {

  /** {@code nodes} lacks those that have not answered. */
  public record Status(NamespaceReply.Summary summary, Roster roster, SortedMap<String, NodeStatus> nodes) {

    public long shortChains() {
      return summary.shortChains(roster.fullChainSize());
    }
  }

  private final FileNode node;
  private final Streams streams;
  private final ChunkReconciler reconciler;
  private final Scrubber scrubber;

  FileAdmin(FileNode node, Streams streams, ChunkReconciler reconciler, Scrubber scrubber) {
    this.node = node;
    this.streams = streams;
    this.reconciler = reconciler;
    this.scrubber = scrubber;
  }

  public Status status() {
    return askAll(new Frame.Probe(false));
  }

  /** Lets each node that answers read all its blocks now. The check has ended when no node's status says that it is checking. */
  public Status beginCheck() {
    return askAll(new Frame.Probe(true));
  }

  public NamespaceReply.Summary summary() {
    List<String> lost = node.presence().roster().sites().values().stream()
        .filter(site -> site.state() == NodeState.LOST).map(Roster.Site::node).toList();
    return node.namespace().ask(new NamespaceQuery.Summarize(lost), NamespaceReply.Summary.class);
  }

  private Status askAll(Frame.Probe probe) {
    Roster roster = node.presence().withLatestPorts();
    SortedMap<String, NodeStatus> answers = new ConcurrentSkipListMap<>();
    List<CompletableFuture<Void>> questions = new ArrayList<>();
    for (Roster.Site site : roster.sites().values()) {
      questions.add(CompletableFuture.runAsync(
          () -> node.client().probe(site.port(), probe).ifPresent(status -> answers.put(site.node(), status)),
          question -> node.threads().start("probe", question)));
    }
    var _ = node.threads().await(CompletableFuture.allOf(questions.toArray(CompletableFuture<?>[]::new)), node.settings().requestTimeout());
    return new Status(summary(), roster, new TreeMap<>(answers));
  }

  /** The first objects that have a piece without a good copy. Unless there is no such piece, this reads all names. */
  public List<ObjectName> damagedObjects(Status status, int maxObjects) {
    List<Piece> pieces = status.nodes.values().stream().flatMap(other -> other.repairs().firstUnreadable().stream()).distinct()
        .limit(NodeStatus.MAX_LISTED_PIECES).toList();
    return pieces.isEmpty() ? List.of() : node.namespace().ask(new NamespaceQuery.ListBuckets(), NamespaceReply.BucketList.class).buckets().stream()
        .flatMap(bucket -> owners(bucket.name(), pieces, maxObjects).stream()).limit(maxObjects).toList();
  }

  private List<ObjectName> owners(String bucket, List<Piece> pieces, int maxObjects) {
    List<ObjectName> owners = new ArrayList<>();
    for (Optional<String> after = Optional.of(""); after.isPresent() && owners.size() < maxObjects; ) {
      NamespaceReply.ObjectPage page = node.namespace().ask(new NamespaceQuery.ListOwners(bucket, after.get(), pieces), NamespaceReply.ObjectPage.class);
      page.objects().forEach(object -> owners.add(new ObjectName(bucket, object.key())));
      after = page.next();
    }
    return owners;
  }

  /** This node's part. It asks no other node, and works before the node is ready. */
  public NodeStatus ownStatus() {
    SortedSet<String> knownPorts = new TreeSet<>(roster().map(known -> known.sites().keySet()).orElse(Set.of()));
    return new NodeStatus(knownPorts, freeBytes(), reconciler.status(), scrubber.status(reconciler));
  }

  /** Empty until the node is ready. */
  public Optional<Roster> roster() {
    return node.presence().whyNotReady().isPresent() ? Optional.empty() : Optional.of(node.presence().roster());
  }

  private long freeBytes() {
    try {
      return node.disk().freeBytes();
    } catch (IOException _) {
      return 0; // The node's announcement fails for the same reason, and logs it.
    }
  }

  /** The data that this node has written for clients since its start. */
  public long bytesIn() {
    return streams.bytesIn();
  }

  public long bytesOut() {
    return streams.bytesOut();
  }

  NodeStatus onProbe(Frame.Probe probe) {
    if (probe.scrubsNow()) {
      scrubber.requestCheck();
    }
    return ownStatus();
  }
}
