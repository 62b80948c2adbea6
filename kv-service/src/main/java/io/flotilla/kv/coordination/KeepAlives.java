package io.flotilla.kv.coordination;

import io.flotilla.cluster.Background;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.LeaseId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Collects keep-alives and sends one command for each shard. Otherwise 10,000 leases of 10 s would need 3,000 commands a second. Thread-safe. */
final class KeepAlives {
  private static final Duration WINDOW = Duration.ofMillis(100);
  /** This many fit into a command even if their units are as long as a key can be. */
  private static final int MAX_BUNDLE = 250;

  private record Waiting(LeaseId lease, CompletableFuture<KvReply> promise) {}

  private final KvClient store;
  private final ClusterDirectory directory;
  private final ClientTime time;
  private List<Waiting> collected = new ArrayList<>();

  KeepAlives(KvClient store, ClusterDirectory directory, ClientTime time) {
    this.store = store;
    this.directory = directory;
    this.time = time;
  }

  synchronized CompletionStage<KvReply> renew(LeaseId lease) {
    Waiting waiting = new Waiting(lease, new CompletableFuture<>());
    collected.add(waiting);
    if (collected.size() == 1) {
      Background.watch("The renewal of leases", time.after(WINDOW).thenRun(this::flush));
    }
    return waiting.promise;
  }

  private synchronized List<Waiting> takeAll() {
    List<Waiting> all = collected;
    collected = new ArrayList<>();
    return all;
  }

  /** Shards of the same group do not share a command. Otherwise one that is frozen in a move would let the leases of the others expire. */
  private void flush() {
    ShardMap shards = directory.latest().shards();
    takeAll().stream().collect(Collectors.groupingBy(waiting -> shards.shardOf(waiting.lease.unit().utf8()).id())).values()
        .forEach(ofShard -> ofShard.stream().gather(Gatherers.windowFixed(MAX_BUNDLE)).forEach(this::send));
  }

  private void send(List<Waiting> bundle) {
    store.execute(new KvRequest.KeepAlive(bundle.stream().map(Waiting::lease).toList())).whenComplete((reply, failure) -> {
      for (int i = 0; i < bundle.size(); i++) {
        Waiting waiting = bundle.get(i);
        switch (reply) {
          case null -> waiting.promise.completeExceptionally(failure);
          case KvReply.Renewed(var ttls) ->
              waiting.promise.complete(ttls.get(i).<KvReply>map(ttl -> new KvReply.Granted(waiting.lease, ttl)).orElseGet(KvReply.NoLease::new));
          case KvReply.Invalid _ when bundle.size() > 1 -> send(List.of(waiting)); // The shard has been split, and one half moves.
          case KvReply other -> waiting.promise.complete(other);
        }
      }
    });
  }
}
