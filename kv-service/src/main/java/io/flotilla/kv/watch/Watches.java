package io.flotilla.kv.watch;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.Topic;
import io.flotilla.kv.WatchId;
import io.flotilla.kv.call.OpenCalls;
import io.flotilla.raft.actor.RaftClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/** The two requests of a watcher: where to start, and the next events. Thread-safe. */
public final class Watches {
  /** Starts the hub's actor. */
  public interface Spawner {
    ActorRef<WatchHub.Command> spawn(Behavior<WatchHub.Command> hub, String name);
  }

  private final KvClient store;
  private final ClusterDirectory directory;
  private final OpenCalls calls;
  private final AtomicInteger parkedQueries = new AtomicInteger();
  private final ActorRef<WatchHub.Command> hub;

  public Watches(KvClient store, GroupClient groups, ClusterDirectory directory, RaftClock clock, Spawner spawner, OpenCalls calls) {
    this.calls = calls;
    this.store = store;
    this.directory = directory;
    this.hub = spawner.spawn(WatchHub.create(groups, directory, clock, parkedQueries), "watch-hub");
  }

  /** Returns an empty page with the current id of the topic. Refuses if a watch cannot continue from {@code after}. Linearizable. */
  public CompletionStage<WatchReply> current(Topic topic, Optional<WatchId> after) {
    ShardMap shards = directory.latest().shards();
    int count = shards.shardsOf(topic.range()).size();
    if (count > KvLimits.MAX_WATCH_SHARDS) {
      return CompletableFuture.completedFuture(new WatchReply.Refused(new KvReply.Invalid(
          "prefix: its keys are in %d shards, but a watch can have at most %d; watch longer prefixes".formatted(count, KvLimits.MAX_WATCH_SHARDS))));
    }
    return Asks.gather(shards.byGroup(topic.range()).values().stream().flatMap(List::stream).map(range -> revisions(range, after, new ArrayList<>())))
        .thenApply(replies -> idOf(topic, replies.stream().flatMap(List::stream).toList()));
  }

  /** Needs several requests if a part of the range has just moved. */
  private CompletionStage<List<KvReply>> revisions(KeyRange range, Optional<WatchId> after, List<KvReply> replies) {
    return store.execute(new KvRequest.GetRevision(range, after.map(id -> id.within(List.of(range))))).thenCompose(reply -> {
      replies.add(reply);
      return reply instanceof KvReply.AtRevision(var first, _) && !first.equals(range)
          ? revisions(new KeyRange(first.end(), range.end()), after, replies) : CompletableFuture.completedFuture(replies);
    });
  }

  private static WatchReply idOf(Topic topic, List<KvReply> replies) {
    WatchId id = WatchId.of(topic, 0);
    for (KvReply reply : replies) {
      if (!(reply instanceof KvReply.AtRevision(var range, var revision))) {
        return new WatchReply.Refused(reply);
      }
      id = id.advance(List.of(range), revision);
    }
    return WatchReply.Page.empty(id);
  }

  /**
   * Returns the next events after the id as soon as there are any, or an empty page after the wait. A group without a leader only delays events.
   * For a node's own client, the result completes on the hub's thread, so callbacks must not block.
   */
  public CompletionStage<WatchReply> next(Topic topic, WatchId after, Duration wait) {
    return next(topic, after, wait, () -> true);
  }

  /** The same, but the wait also ends soon after {@code isWanted} has become false. The hub's thread calls it, so it must not block. */
  public CompletionStage<WatchReply> next(Topic topic, WatchId after, Duration wait, BooleanSupplier isWanted) {
    return calls.make(() -> poll(topic, after, wait, isWanted), OpenCalls::refusal, WatchReply.Page.empty(after));
  }

  private CompletionStage<WatchReply> poll(Topic topic, WatchId after, Duration wait, BooleanSupplier isWanted) {
    CompletableFuture<WatchReply> promise = new CompletableFuture<>();
    hub.tell(new WatchHub.Poll(topic, after, wait, isWanted, promise));
    return promise;
  }

  /** The number of queries that the hub has in progress at leaders. */
  public int parkedQueries() {
    return parkedQueries.get();
  }
}
