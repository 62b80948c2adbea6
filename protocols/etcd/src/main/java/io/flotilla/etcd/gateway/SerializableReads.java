package io.flotilla.etcd.gateway;

import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.etcd.store.EtcdQuery;
import io.flotilla.etcd.store.EtcdReply;
import io.flotilla.etcd.wire.EtcdError;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Reads that need no majority. While the node knows a leader, they see the node's own writes, as in etcd. The local replica
 * alone would not do, because the leader may answer a write before that replica has applied it.
 */
record SerializableReads(EtcdGroup group, Leadership leadership, Self self) {
  /** After this time, a read checks whether it waits for a leader that is gone. Each further attempt gets twice the time. */
  private static final Duration FIRST_LIMIT = Duration.ofMillis(400);

  CompletionStage<EtcdReply> ask(EtcdQuery query) {
    return askWithin(FIRST_LIMIT, query, self.nanos() + group.limit().toNanos());
  }

  private CompletionStage<EtcdReply> askWithin(Duration limit, EtcdQuery query, long untilNanos) {
    if (!leadership.knowsLeader()) {
      return self.adopt(group.ask(query, Kind.STALE_QUERY));
    }
    return self.adopt(new EtcdGroup(group.groups(), limit).ask(query, Kind.UNCONFIRMED_QUERY)).exceptionallyCompose(failure -> {
      Duration left = Duration.ofNanos(untilNanos - self.nanos());
      if (!isWithoutAnswer(failure) || !left.isPositive()) {
        return CompletableFuture.failedFuture(failure);
      }
      Duration doubled = limit.multipliedBy(2);
      return leadership.refresh(self).thenCompose(_ -> askWithin(doubled.compareTo(left) < 0 ? doubled : left, query, untilNanos));
    });
  }

  private static boolean isWithoutAnswer(Throwable failure) {
    return EtcdError.in(failure).filter(error -> error.equals(EtcdError.NO_LEADER) || error.equals(EtcdError.TIMED_OUT)).isPresent();
  }
}
