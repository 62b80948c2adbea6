package io.flotilla.files;

import io.flotilla.cluster.machines.MachineClient;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.placement.ChunkSurvey;
import io.flotilla.cluster.planner.ChunkMeter;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.files.chunk.NodeStatus;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.node.FileSettings;
import io.flotilla.files.node.NamespaceClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Tells a drain which nodes have chunks. It needs only the namespace, so it also works on a node whose files are off. Thread-safe. */
final class NamespaceMeter implements ChunkMeter {
  /** The list of nodes waits this long for a namespace without a leader. */
  private static final Duration LIMIT = Duration.ofSeconds(2);
  /** Queries need no session. */
  private static final UUID NO_SESSION = new UUID(0, 0);

  private final MachineClient namespace;
  private final FileSettings settings;
  private final Supplier<CompletionStage<Map<String, NodeStatus>>> statuses;

  /** {@code statuses} asks the nodes. The disk of a node that it leaves out is assumed to contain only chunks. */
  NamespaceMeter(NodeContext node, FileSettings settings, Supplier<CompletionStage<Map<String, NodeStatus>>> statuses) {
    this.namespace = new MachineClient(NamespaceClient.KIND, node.groups(), node.directory(), NO_SESSION);
    this.settings = settings;
    this.statuses = statuses;
  }

  @Override
  public CompletionStage<ChunkSurvey> measure(Registry registry) {
    return survey(registry, Map.of());
  }

  @Override
  public CompletionStage<ChunkSurvey> measureRoom(Registry registry) {
    return statuses.get().thenCompose(answered -> survey(registry, answered));
  }

  private CompletionStage<ChunkSurvey> survey(Registry registry, Map<String, NodeStatus> answered) {
    if (!registry.groups().containsKey(NamespaceClient.GROUP)) {
      return CompletableFuture.completedFuture(ChunkSurvey.NONE);
    }
    return ask(new NamespaceQuery.Summarize(), NamespaceReply.Summary.class)
        .thenCombine(ask(new NamespaceQuery.GetNodes(), NamespaceReply.Nodes.class), (summary, nodes) ->
            summary.isEmpty() || nodes.isEmpty() ? ChunkSurvey.UNKNOWN : surveyOf(summary.get(), nodes.get(), answered));
  }

  private ChunkSurvey surveyOf(NamespaceReply.Summary summary, NamespaceReply.Nodes announced, Map<String, NodeStatus> answered) {
    Map<String, ChunkSurvey.Share> shares = new HashMap<>();
    announced.nodes().forEach((id, node) -> {
      NamespaceReply.Share own = summary.byNode().getOrDefault(id, NamespaceReply.Share.NONE);
      long freeBytes = answered.containsKey(id) ? answered.get(id).freeBytes() : node.capacityBytes() - own.liveBytes();
      long roomBytes = node.isFull() ? 0 : Math.max(0, freeBytes - settings.reserveBytes());
      shares.put(id, new ChunkSurvey.Share(own.chunks(), own.liveBytes(), roomBytes));
    });
    return new ChunkSurvey(true, settings.replicationFactor(), shares);
  }

  private <R extends NamespaceReply> CompletionStage<Optional<R>> ask(NamespaceQuery query, Class<R> replyType) {
    return namespace.queryNow(NamespaceQuery.CODEC.encode(query), LIMIT).thenApply(result -> result instanceof MachineClient.Result.Replied(var bytes)
        ? Optional.of(replyType.cast(NamespaceReply.CODEC.decodeTrusted(bytes))) : Optional.empty());
  }
}
