package io.flotilla.kv.client;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.codec.MalformedException;
import io.flotilla.kv.DividedBatch;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvReply.Reason;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.MoveQuery;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.WriteCommand;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encodes requests, sends them to their groups and decodes the replies. Writes of callers without their own session get a number in this
 * client's session. Limits the number and total size of the requests in progress. Thread-safe.
 */
final class RoutedClient implements KvClient {
  private static final Logger LOG = LoggerFactory.getLogger(RoutedClient.class);
  private static final int MAX_REDIRECTS = 20;
  private static final Duration OWNER_LIMIT = Duration.ofSeconds(1);
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final GroupClient groups;
  private final KvSettings settings;
  private final boolean waitsForRoom;
  private final ClusterDirectory directory;
  private final Supplier<UUID> sessionIds;

  /** One session for each group. Otherwise a group without a leader would soon stop the writes to all others, see {@link ClientSession}. */
  private final Map<String, ClientSession> sessions = new HashMap<>();
  private volatile WriteCommand.Bounds bounds;
  private int pendingRequests;
  private long pendingBytes;

  /** A request in progress, until {@link #settle}. */
  private record Taken(byte[] payload, Optional<SessionStamp> stamp, ClientSession session) {}

  RoutedClient(GroupClient groups, ClusterDirectory directory, KvSettings settings, boolean waitsForRoom, Supplier<UUID> sessionIds) {
    this.groups = groups;
    this.settings = settings;
    this.waitsForRoom = waitsForRoom;
    this.directory = directory;
    this.sessionIds = sessionIds;
    directory.follow(view -> bounds = boundsIn(view));
  }

  /** The histories of a node's groups share twice the configured size. Otherwise many groups would fill the node's memory with them. */
  private WriteCommand.Bounds boundsIn(ClusterView view) {
    long groupsOfNode = view.members().entrySet().stream().filter(group -> !group.getKey().equals(Registry.META))
        .flatMap(group -> group.getValue().stream()).collect(Collectors.groupingBy(node -> node, Collectors.counting()))
        .values().stream().reduce(2L, Math::max);
    return settings.bounds().withHistory(2 * settings.bounds().maxHistoryBytes() / groupsOfNode);
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest request) {
    return execute(request, Optional.empty());
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest.Write write, SessionStamp stamp) {
    return execute(write, Optional.of(stamp));
  }

  private CompletionStage<KvReply> execute(KvRequest request, Optional<SessionStamp> callersStamp) {
    Optional<KvReply> refusal = refusalOf(request);
    if (refusal.isPresent()) {
      return CompletableFuture.completedFuture(refusal.get());
    }
    ShardMap map = directory.latest().shards();
    Shard shard = map.shardOf(request.firstKey());
    Optional<KvReply.Invalid> divided = request instanceof KvRequest.Batch batch ? refusalIfDivided(batch, shard, map) : Optional.empty();
    if (request instanceof KvRequest.Batch batch && batch.onlyReads()) {
      return divided.isPresent() ? CompletableFuture.completedFuture(divided.get()) : execute(new KvRequest.ReadingBatch(batch, bounds.maxValueBytes()));
    }
    Optional<Taken> taken = take(request, callersStamp, shard.group(), divided);
    if (taken.isEmpty()) {
      return CompletableFuture.completedFuture(unavailable(Reason.OVERLOADED));
    }
    return send(taken.get(), request, shard.group(), 0).thenCompose(reply -> {
      settle(taken.get());
      return skipEmptyPage(request, reply);
    });
  }

  /** Another group may serve the rest of a scan's range. A page without items would be useless to the caller. */
  private CompletionStage<KvReply> skipEmptyPage(KvRequest request, KvReply reply) {
    if (request instanceof KvRequest.Scan scan && reply instanceof KvReply.Scanned empty && empty.items().isEmpty() && empty.cursor().isPresent()) {
      // The page stands for the keys of both groups, so only the lower revision is true for all of them.
      return execute(scan.from(empty.cursor().get())).thenApply(next -> next instanceof KvReply.Scanned(var items, var cursor, var revision)
          ? new KvReply.Scanned(items, cursor, Math.min(revision, empty.revision())) : next);
    }
    return request instanceof KvRequest.ScanLocks(var scan) && reply instanceof KvReply.LocksScanned(var items, var cursor) && items.isEmpty()
        && cursor.isPresent() ? execute(new KvRequest.ScanLocks(scan.from(cursor.get()))) : CompletableFuture.completedFuture(reply);
  }

  private static Optional<KvReply.Invalid> refusalIfDivided(KvRequest.Batch batch, Shard first, ShardMap map) {
    return batch.keys().stream().filter(key -> !map.shardOf(key.utf8()).equals(first)).findFirst()
        .map(key -> new KvReply.Invalid("all keys of a batch must be in one shard, but '%s' is in %s and '%s' in %s; give them the same {tag}"
            .formatted(batch.keys().getFirst(), first.id(), key, map.shardOf(key.utf8()).id())))
        .or(() -> batch.checkedRanges().stream().filter(range -> map.shardsOf(range).size() > 1).findFirst().map(DividedBatch::refusalOf));
  }

  /** Sends the request to a group. If another group serves the key, waits until that group is ready, and sends the same bytes there. */
  private CompletionStage<KvReply> send(Taken taken, KvRequest request, String group, int redirects) {
    // After a redirect, a replica with an outdated state must not answer.
    Kind kind = redirects > 0 && request instanceof KvRequest.Read ? Kind.QUERY : kindOf(request);
    return groups.send(new GroupRequest(group, kind, taken.payload(), settings.requestTimeout(), waitsForRoom)).thenCompose(answer -> {
      return switch (resultOf(taken, answer)) {
        case KvReply.Unavailable _, KvReply.OutcomeUnknown _ when redirects < MAX_REDIRECTS && !groupOf(request).equals(group) ->
            send(taken, request, groupOf(request), redirects + 1); // The key has moved meanwhile, and its former group may no longer exist.
        case KvReply reply -> CompletableFuture.completedFuture(redirects > 0 ? afterRedirect(taken, reply) : reply);
        case KvResult.Elsewhere _ when redirects == MAX_REDIRECTS ->
            CompletableFuture.completedFuture(afterRedirect(taken, unavailable(Reason.TIMED_OUT)));
        case KvResult.Elsewhere(var other) -> {
          byte[] wait = KvQuery.CODEC.encode(new MoveQuery.AwaitOwner(request.firstKey()));
          // If the other group does not reply, the move may have been cancelled.
          yield groups.send(new GroupRequest(other, Kind.LONG_QUERY, wait, OWNER_LIMIT, true)).thenCompose(ready -> send(taken, request,
              ready instanceof GroupReply.Answered ? other : groupOf(request), redirects + 1));
        }
      };
    });
  }

  private String groupOf(KvRequest request) {
    return directory.latest().shards().shardOf(request.firstKey()).group();
  }

  /** An earlier copy of the write may have been applied before the move. If the new group does not reply, the outcome is unknown. */
  private static KvReply afterRedirect(Taken taken, KvReply reply) {
    return taken.stamp().isPresent() && reply instanceof KvReply.Unavailable ? new KvReply.OutcomeUnknown() : reply;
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
  private synchronized Optional<Taken> take(KvRequest request, Optional<SessionStamp> callersStamp, String group, Optional<KvReply.Invalid> divided) {
    ClientSession session = sessions.computeIfAbsent(group, _ -> new ClientSession(sessionIds.get()));
    boolean usesClientSession = request instanceof KvRequest.Write && callersStamp.isEmpty();
    if (pendingRequests >= settings.maxPendingOperations() || (usesClientSession && session.isFull())) {
      return Optional.empty();
    }
    Optional<SessionStamp> stamp = usesClientSession ? Optional.of(session.next()) : callersStamp;
    byte[] payload = switch (request) {
      case KvRequest.Write write ->
          encode(write, stamp.orElseThrow(), usesClientSession ? session.firstOutstanding() : stamp.orElseThrow().sequence(), divided);
      case KvRequest.Read read -> KvQuery.CODEC.encode(read);
    };
    if (pendingBytes + payload.length > settings.maxPendingBytes()) {
      stamp.ifPresent(session::onAnswered);
      return Optional.empty();
    }
    pendingRequests++;
    pendingBytes += payload.length;
    return Optional.of(new Taken(payload, stamp, session));
  }

  /** A caller with its own session has one write in progress at a time. So its new number means that the answers to all earlier ones have arrived. */
  private byte[] encode(KvRequest.Write write, SessionStamp stamp, long firstOutstanding, Optional<KvReply.Invalid> divided) {
    WriteCommand command = new WriteCommand(stamp, firstOutstanding, bounds, write);
    return KvCommand.CODEC.encode(divided.isPresent() ? new DividedBatch(command, divided.get()) : command);
  }

  private synchronized void settle(Taken taken) {
    pendingRequests--;
    pendingBytes -= taken.payload().length;
    taken.stamp().ifPresent(taken.session()::onAnswered);
  }

  private static Kind kindOf(KvRequest request) {
    return switch (request) {
      // A full store must still renew and end leases. Otherwise live ones would expire, and locks could not be released.
      case KvRequest.Delete _, KvRequest.KeepAlive _, KvRequest.LeaseWrite _ -> Kind.RECLAIMING_COMMAND;
      case KvRequest.Write _ -> Kind.COMMAND;
      case KvRequest.Read read -> switch (read.consistency()) {
        case LINEARIZABLE -> Kind.QUERY;
        case LEASE -> Kind.LEASE_QUERY;
        case STALE -> Kind.STALE_QUERY;
      };
    };
  }

  private KvResult resultOf(Taken taken, GroupReply reply) {
    return switch (reply) {
      case GroupReply.Answered(var result) -> decode(taken, result);
      case GroupReply.NotApplied(var reason) -> unavailable(reasonOf(reason));
      case GroupReply.TooLarge(var maxBytes) -> new KvReply.TooLarge(taken.payload().length, maxBytes);
      case GroupReply.Failed _ -> new KvReply.Failed();
      case GroupReply.OutcomeUnknown _ -> new KvReply.OutcomeUnknown();
    };
  }

  private KvResult decode(Taken taken, byte[] result) {
    try {
      KvResult reply = KvResult.CODEC.decode(result);
      // The state machine drops a reply only after the client has confirmed it. If it was dropped anyway, the outcome of the write is unknown.
      boolean isForgotten = reply instanceof KvReply.SequenceSuperseded && taken.stamp().filter(taken.session()::isOwn).isPresent();
      return isForgotten ? new KvReply.OutcomeUnknown() : reply;
    } catch (MalformedException e) {
      LOG.error("Cannot read a replica's reply. The replica may run another version: {}", e.getMessage());
      return taken.stamp().isPresent() ? new KvReply.OutcomeUnknown() : unavailable(Reason.TIMED_OUT);
    }
  }

  private static Reason reasonOf(GroupReply.Reason reason) {
    return switch (reason) {
      case NO_LEADER -> Reason.NO_LEADER;
      case OVERLOADED -> Reason.OVERLOADED;
      case STATE_FULL -> Reason.STORE_FULL;
      case DISKS_FULL -> Reason.DISKS_FULL;
      case TIMED_OUT -> Reason.TIMED_OUT;
    };
  }

  private static KvReply unavailable(Reason reason) {
    return new KvReply.Unavailable(reason, RETRY_AFTER);
  }

  /** Does nothing, because the node's other clients use the same router. */
  @Override
  public void close() {}
}
