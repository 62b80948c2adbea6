package io.flotilla.kv.client;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.DelayingClient;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.kv.Claim;
import io.flotilla.kv.Contender;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvReply.Reason;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.WriteCommand;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Encodes requests, and starts a {@link RoutedCall} for each of them. Writes of callers without their own session get a number in this
 * client's session for the key's group. Limits the number and total size of the requests in progress. Thread-safe.
 */
final class RoutedClient implements KvClient {
  private static final KvReply USE_ASK =
      new KvReply.Invalid("this request has a reply of its own; send it with ask instead of execute");

  private final CallContext context;
  private final KvSettings settings;
  private final ClusterDirectory directory;
  private final Supplier<UUID> sessionIds;
  private final Forwarder forwarder;

  /** One session for each group. Otherwise a group without a leader would soon stop the writes to all others, see {@link ClientSession}. */
  private final Map<String, ClientSession> sessions = new HashMap<>();
  private volatile WriteCommand.Bounds bounds;
  private int pendingRequests;
  private long pendingBytes;

  /** A request in progress, until {@link #settle}. */
  private record Taken(byte[] payload, Optional<WriteCommand> command, ClientSession session) {}

  RoutedClient(GroupClient groups, ClusterDirectory directory, KvSettings settings, boolean waitsForRoom, ClientTime time, Supplier<UUID> sessionIds,
      Forwarder forwarder) {
    this.forwarder = forwarder;
    this.context = new CallContext(new DelayingClient(groups, time), directory, settings.requestTimeout(), waitsForRoom, time, sessionIds);
    this.settings = settings;
    this.directory = directory;
    this.sessionIds = sessionIds;
    directory.follow(view -> bounds = boundsIn(view));
  }

  /** The histories of a node's groups share twice the configured size. Otherwise many groups would fill the node's memory with them. */
  private WriteCommand.Bounds boundsIn(ClusterView view) {
    long groupsOfNode = view.members().entrySet().stream().filter(group -> GroupKinds.isKv(group.getKey()))
        .flatMap(group -> group.getValue().stream()).collect(Collectors.groupingBy(node -> node, Collectors.counting()))
        .values().stream().reduce(2L, Math::max);
    return settings.bounds().withHistory(2 * settings.bounds().maxHistoryBytes() / groupsOfNode);
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest request) {
    return request instanceof KvRequest.WithOwnReply ? CompletableFuture.completedFuture(USE_ASK)
        : ask(request).thenApply(KvAnswer::toReply);
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest.Write write, SessionStamp stamp) {
    return write instanceof KvRequest.WithOwnReply ? CompletableFuture.completedFuture(USE_ASK)
        : ask(write, stamp).thenApply(KvAnswer::toReply);
  }

  @Override
  public CompletionStage<KvAnswer> ask(KvRequest request) {
    return executeAlone(request, Optional.empty(), new KeyWait(context));
  }

  @Override
  public CompletionStage<KvAnswer> ask(KvRequest.Write write, SessionStamp stamp) {
    boolean onlyReads = write instanceof KvRequest.Batch batch && batch.onlyReads();
    return executeAlone(write, onlyReads ? Optional.empty() : Optional.of(stamp), new KeyWait(context));
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest.Batch batch, Claim claim) {
    return executeAlone(batch, Optional.empty(), new KeyWait(context).with(claim)).thenApply(KvAnswer::toReply);
  }

  @Override
  public CompletionStage<KvAnswer> refuse(Key firstKey, SessionStamp stamp, KvReply refusal) {
    // The deletion only routes the refusal, also to a full group. No key has its revision.
    WriteCommand command = new WriteCommand(stamp, stamp.sequence(), bounds, new KvRequest.Delete(firstKey, new KvRequest.Condition.RevisionIs(0)));
    byte[] payload = KvCommand.CODEC.encode(new KvCommand.Refuse(command, refusal));
    return new RoutedCall(context, new Attempts.Encoded(command.write(), Optional.of(command), payload, true), new KeyWait(context), false,
        Forwarder.NONE).start();
  }

  @Override
  public Contender newContender() {
    return new RoutedContender(this, context);
  }

  /** Executes a request of a transaction, whose turn may last longer. */
  CompletionStage<KvReply> execute(KvRequest request, KeyWait keyWait, boolean yields) {
    return execute(request, Optional.empty(), keyWait, yields, Forwarder.NONE).thenApply(KvAnswer::toReply);
  }

  /** Executes another node's command unchanged. Only that node knows which replies of its session have arrived. */
  CompletionStage<KvAnswer> coordinate(WriteCommand command) {
    KeyWait keyWait = new KeyWait(context);
    Attempts.Encoded encoded = new Attempts.Encoded(command.write(), Optional.of(command), KvCommand.CODEC.encode(command), true);
    return new RoutedCall(context, encoded, keyWait, false, Forwarder.NONE).start().whenComplete((_, _) -> keyWait.end());
  }

  private CompletionStage<KvAnswer> executeAlone(KvRequest request, Optional<SessionStamp> callersStamp, KeyWait keyWait) {
    Forwarder allowed = keyWait.hasClaim() ? Forwarder.NONE : forwarder; // Another node would not use the claim.
    return execute(request, callersStamp, keyWait, false, allowed).whenComplete((_, _) -> keyWait.end());
  }

  private CompletionStage<KvAnswer> execute(KvRequest request, Optional<SessionStamp> callersStamp, KeyWait keyWait, boolean yields,
      Forwarder allowed) {
    Optional<KvReply> refusal = refusalOf(request);
    if (refusal.isPresent()) {
      return CompletableFuture.completedFuture(refusal.get());
    }
    Optional<Taken> taken = take(request, callersStamp, directory.latest().shards().shardOf(request.firstKey()).group());
    if (taken.isEmpty()) {
      return CompletableFuture.completedFuture(new KvReply.Unavailable(Reason.OVERLOADED));
    }
    Attempts.Encoded encoded = new Attempts.Encoded(request, taken.get().command(), taken.get().payload(), callersStamp.isPresent());
    return new RoutedCall(context, encoded, keyWait, yields, allowed).start()
        .whenComplete((_, _) -> settle(taken.get())).thenCompose(reply -> skipEmptyPage(request, reply));
  }

  /** Another group may serve the rest of a scan's range. A page without items would be useless to the caller. */
  private CompletionStage<KvAnswer> skipEmptyPage(KvRequest request, KvAnswer reply) {
    return switch (reply) {
      // The page stands for the keys of both groups, so only the lower revision is true for all of them.
      case KvReply.Scanned empty when empty.items().isEmpty() && empty.cursor().isPresent() ->
          askNextPage(request, empty.cursor().get()).thenApply(next -> next instanceof KvReply.Scanned(var items, var cursor, var revision)
              ? new KvReply.Scanned(items, cursor, Math.min(revision, empty.revision())) : next);
      case KvReply.Listed(var items, var cursor) when items.isEmpty() && cursor.isPresent() -> askNextPage(request, cursor.get());
      case KvReply.LocksScanned(var items, var cursor) when items.isEmpty() && cursor.isPresent() -> askNextPage(request, cursor.get());
      default -> CompletableFuture.completedFuture(reply);
    };
  }

  private CompletionStage<KvAnswer> askNextPage(KvRequest request, String cursor) {
    return ask(switch (request) {
      case KvRequest.Scan scan -> scan.from(cursor);
      case KvRequest.ReverseScan reverse -> reverse.from(cursor);
      case KvRequest.ListKeys(var scan, var delimiter, var withValues) -> new KvRequest.ListKeys(scan.from(cursor), delimiter, withValues);
      case KvRequest.ScanLocks(var scan) -> new KvRequest.ScanLocks(scan.from(cursor));
      default -> throw new IllegalStateException("a page as the reply to " + request);
    });
  }

  /** Refuses a request that every group would refuse, so that it costs the groups nothing. */
  private Optional<KvReply> refusalOf(KvRequest request) {
    int steps = request instanceof KvRequest.Write write ? write.keys().size() : 1;
    if (steps == 0 || steps > KvLimits.MAX_BATCH_STEPS) {
      return Optional.of(new KvReply.Invalid("a batch must have 1 to %d checks and operations, not %d".formatted(KvLimits.MAX_BATCH_STEPS, steps)));
    }
    long maxBytes = settings.bounds().maxValueBytes();
    return request instanceof KvRequest.Write write && write.valueBytes() > maxBytes
        ? Optional.of(new KvReply.TooLarge(write.valueBytes(), maxBytes)) : Optional.empty();
  }

  /**
   * Encodes the request, with a number if it is a write that has none, and counts it as in progress. Empty if there would be too many requests in
   * progress, or their total size would be too large.
   */
  private synchronized Optional<Taken> take(KvRequest request, Optional<SessionStamp> callersStamp, String group) {
    ClientSession session = sessions.computeIfAbsent(group, _ -> new ClientSession(sessionIds.get()));
    boolean usesClientSession = request instanceof KvRequest.Write && callersStamp.isEmpty();
    if (pendingRequests >= settings.maxPendingOperations() || (usesClientSession && session.isFull())) {
      return Optional.empty();
    }
    Optional<SessionStamp> stamp = usesClientSession ? Optional.of(session.next()) : callersStamp;
    // A caller with its own session has one write in progress at a time. So its new number means that all earlier answers have arrived.
    Optional<WriteCommand> command =
        stamp.map(own -> new WriteCommand(own, usesClientSession ? session.firstOutstanding() : own.sequence(), bounds, (KvRequest.Write) request));
    byte[] payload = request instanceof KvRequest.Read read ? KvQuery.CODEC.encode(read) : KvCommand.CODEC.encode(command.orElseThrow());
    if (pendingBytes + payload.length > settings.maxPendingBytes()) {
      stamp.ifPresent(session::onAnswered);
      return Optional.empty();
    }
    pendingRequests++;
    pendingBytes += payload.length;
    return Optional.of(new Taken(payload, command, session));
  }

  private synchronized void settle(Taken taken) {
    pendingRequests--;
    pendingBytes -= taken.payload().length;
    taken.command().map(WriteCommand::stamp).ifPresent(taken.session()::onAnswered);
  }

  @Override
  public void close() {
    context.close();
  }
}
