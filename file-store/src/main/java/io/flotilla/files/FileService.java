package io.flotilla.files;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.machines.SessionMachine;
import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.planner.ChunkMeter;
import io.flotilla.cluster.quota.MeteredStore;
import io.flotilla.files.chunk.ChunkServer;
import io.flotilla.files.chunk.NodeStatus;
import io.flotilla.files.namespace.NamespaceMachine;
import io.flotilla.files.node.ClockReports;
import io.flotilla.files.node.FileNode;
import io.flotilla.files.node.FileSettings;
import io.flotilla.files.node.NamespaceClient;
import io.flotilla.files.platform.FilePlatform;
import io.flotilla.files.round.ChunkReconciler;
import io.flotilla.files.round.Scrubber;
import io.flotilla.files.stream.Streams;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** The file store on a node. It uses only its {@link NodeContext} and its {@link FilePlatform}, so it also runs in the simulation. */
public final class FileService implements Service {
  private static final Duration START_PAUSE = Duration.ofMillis(200);

  private final NodeContext context;
  private final FileNode node;
  private final Streams streams;
  private final ChunkReconciler reconciler;
  private final Scrubber scrubber;
  private final ObjectStore objects;
  private final FileAdmin admin;
  private final FileBackups backups;

  private FileService(NodeContext context, FileNode node) {
    this.context = context;
    this.node = node;
    streams = new Streams(node, context.newRandom());
    reconciler = new ChunkReconciler(node);
    scrubber = new Scrubber(node);
    objects = new ObjectStore(node, streams);
    admin = new FileAdmin(node, streams, reconciler, scrubber);
    backups = new FileBackups(node, streams);
  }

  /** {@code groups} is the node's own client, unless a simulation wants to delay commands. The service closes the platform. */
  public static FileService start(NodeContext context, GroupClient groups, FilePlatform platform, FileSettings settings) {
    FileService service = new FileService(context, FileNode.of(context, groups, platform, settings));
    platform.threads().start("start", service::becomeReady);
    return service;
  }

  /** A node without the file store must have these too, because it may get a replica of the namespace. */
  static Map<String, MachineFactory> kindsOn(NodeContext context) {
    return Map.of(NamespaceClient.KIND, (groupId, _) ->
        new SessionMachine(NamespaceClient.KIND, new NamespaceMachine(), () -> context.checks().suspect(groupId)));
  }

  /** Nothing reads, writes or deletes a chunk until the node knows that its folder belongs to the namespace. */
  private void becomeReady() {
    while (node.presence().whyNotReady().isPresent()) {
      node.threads().sleep(START_PAUSE);
      if (context.directory().latest().members().containsKey(NamespaceClient.GROUP)) {
        node.attempt("announcement", node.presence()::refresh);
      }
    }
    node.platform().network().serve(new ChunkServer(node.chains(), admin::onProbe)::serve);
    node.repeat("announcement", node.presence()::refresh);
    node.repeat("renewal of pins", streams::renewPins);
    node.repeat("report of the clock", new ClockReports(node)::maybeReport);
    node.repeat("round", reconciler::runOne);
    node.repeat("scrubbing", scrubber::maybeScrub);
    node.repeat("probing", () -> {
      node.client().closeOld();
      node.avoided().probe(node.presence().roster(), node.client());
      node.presence().refreshIfStalled();
    });
  }

  public ObjectStore objects() {
    return objects;
  }

  public FileAdmin admin() {
    return admin;
  }

  public FileBackups backups() {
    return backups;
  }

  @Override
  public List<BackupPart> parts() {
    return List.of(new FilePart(backups, node.threads()));
  }

  @Override
  public Map<String, MachineFactory> kinds() {
    return kindsOn(context);
  }

  @Override
  public SortedSet<String> wantedGroups() {
    return new TreeSet<>(Set.of(NamespaceClient.GROUP));
  }

  @Override
  public Optional<MeteredStore> meteredStore() {
    return Optional.of(MeteredBuckets.of(context));
  }

  @Override
  public Optional<ChunkMeter> chunkMeter() {
    return Optional.of(new NamespaceMeter(context, node.settings(), this::askNodes));
  }

  /** Empty while this node cannot ask. */
  private CompletionStage<Map<String, NodeStatus>> askNodes() {
    Executor thread = question -> node.threads().start("survey", question);
    return CompletableFuture.<Map<String, NodeStatus>>supplyAsync(() -> admin.status().nodes(), thread).exceptionally(_ -> Map.of());
  }

  @Override
  public List<String> whyNotReady() {
    return node.presence().whyNotReady().stream().toList();
  }

  @Override
  public CompletionStage<?> stop() {
    CompletionStage<?> stopped = node.threads().stop();
    node.platform().network().close();
    node.disk().close();
    return stopped;
  }
}
