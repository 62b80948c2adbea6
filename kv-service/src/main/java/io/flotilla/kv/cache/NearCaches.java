package io.flotilla.kv.cache;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.CacheHold;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Sends the requests of near-caches to the groups of their prefixes. Thread-safe. */
public final class NearCaches {
  /** What a request for a hold has achieved. If the groups differ, the later constant counts. */
  public enum Outcome {
    /** All keys of the prefix are held for {@link CacheHold#TTL} from the start of the request. */
    HELD,
    /** No group serves some of the keys, or this node does not know the group yet. */
    MOVING,
    /** A group does not reply in time. */
    UNAVAILABLE,
    /** A write, a move or a restore waits for keys of the prefix. */
    WANTED,
    TOO_MANY
  }

  /** The reply of a get, and whether a cache may keep it. */
  public record Fill(KvReply reply, boolean isCacheable) {}

  private record Share(Outcome outcome, List<KeyRange> held) {
    static Share none(Outcome outcome) {
      return new Share(outcome, List.of());
    }
  }

  private final KvClient store;
  private final GroupClient groups;
  private final ClusterDirectory directory;

  public NearCaches(KvClient store, GroupClient groups, ClusterDirectory directory) {
    this.store = store;
    this.groups = groups;
    this.directory = directory;
  }

  /**
   * Begins or renews the hold. After any outcome, some groups may have it. Only the cache may release it, because it may
   * still trust an earlier renewal.
   */
  public CompletionStage<Outcome> take(CacheHold hold) {
    return Asks.gather(tell(hold, new CacheHold.Take(hold)).map(reply -> reply.thenApply(NearCaches::shareOf)))
        .thenApply(shares -> outcomeOf(hold, shares));
  }

  private static Share shareOf(GroupReply reply) {
    if (!(reply instanceof GroupReply.Answered(var result))) {
      return Share.none(Outcome.UNAVAILABLE);
    }
    return switch (CacheHold.Reply.CODEC.decodeTrusted(result)) {
      case CacheHold.Taken(var served) -> new Share(Outcome.HELD, served);
      case CacheHold.Wanted _ -> Share.none(Outcome.WANTED);
      case CacheHold.TooMany _ -> Share.none(Outcome.TOO_MANY);
    };
  }

  /** The groups say which keys they hold. The shard map could be outdated, and then a key would have no hold. */
  private Outcome outcomeOf(CacheHold hold, List<Share> shares) {
    List<KeyRange> held = new ArrayList<>();
    shares.forEach(share -> held.addAll(share.held));
    held.sort(Comparator.comparing(KeyRange::start, KeyRange.ORDER));
    if (KeyRange.united(held).equals(List.of(hold.range()))) {
      return Outcome.HELD;
    }
    Outcome worst = shares.stream().map(Share::outcome).max(Comparator.naturalOrder()).orElseThrow();
    if (worst == Outcome.HELD) {
      directory.refresh();
      return Outcome.MOVING;
    }
    return worst;
  }

  /**
   * Returns true as soon as the hold is wanted or missing in a group, or false after {@code limit}. The query is linearizable,
   * because a client behind a load balancer may have taken the hold through another node.
   */
  public CompletionStage<Boolean> awaitWanted(CacheHold hold, Duration limit) {
    byte[] query = KvQuery.CODEC.encode(new CacheHold.AwaitWanted(hold));
    CompletableFuture<Boolean> isWanted = new CompletableFuture<>();
    Asks.gather(groupsOf(hold).stream()
        .map(group -> groups.send(new GroupRequest(group, Kind.LONG_QUERY, query, limit, true))
            .thenApply(reply -> reply instanceof GroupReply.Answered && isWanted.complete(true))))
        .whenComplete((_, _) -> isWanted.complete(false));
    return isWanted;
  }

  /** Returns whether all groups have replied. In the others, the hold expires. */
  public CompletionStage<Boolean> release(CacheHold hold) {
    return Asks.gather(tell(hold, new CacheHold.Release(hold)))
        .thenApply(replies -> replies.stream().allMatch(GroupReply.Answered.class::isInstance));
  }

  /** A full group accepts these commands too. The number of holds is limited, and a delete may wait for a release. */
  private Stream<CompletionStage<GroupReply>> tell(CacheHold hold, KvCommand command) {
    byte[] bytes = KvCommand.CODEC.encode(command);
    return groupsOf(hold).stream()
        .map(group -> groups.send(new GroupRequest(group, Kind.RECLAIMING_COMMAND, bytes, CacheHold.TTL, true)));
  }

  private Set<String> groupsOf(CacheHold hold) {
    return directory.latest().shards().byGroup(hold.range()).keySet();
  }

  /** Reads a key as a get does. A key with a lease must not be cached, because it ends without a write. */
  public CompletionStage<Fill> read(Key key) {
    byte[] next = Arrays.copyOf(key.utf8(), key.utf8().length + 1);
    KvRequest.Scan only = new KvRequest.Scan(key.utf8(), Optional.empty(), Optional.of(next), 1, Optional.empty(),
        KvRequest.Consistency.LINEARIZABLE);
    return store.execute(new KvRequest.ListKeys(only, "", true))
        .thenApply(reply -> reply instanceof KvReply.Listed listed ? fillOf(listed) : new Fill(reply, false));
  }

  private static Fill fillOf(KvReply.Listed listed) {
    if (listed.items().isEmpty()) {
      return new Fill(new KvReply.NotFound(), true);
    }
    KvReply.ListedKey found = (KvReply.ListedKey) listed.items().getFirst();
    KvReply reply = new KvReply.Found(found.value().orElseThrow(), found.version(), found.revision());
    return new Fill(reply, found.lease().isEmpty());
  }
}
