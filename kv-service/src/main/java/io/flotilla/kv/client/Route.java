package io.flotilla.kv.client;

import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.MoveQuery;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletionStage;

/** Finds the group that serves the first key of a request, and follows that key when it moves. */
final class Route {
  private static final int MAX_REDIRECTS = 20;
  private static final Duration OWNER_LIMIT = Duration.ofSeconds(1);

  private final CallContext context;
  private final KvRequest request;
  private int redirects;

  Route(CallContext context, KvRequest request) {
    this.context = context;
    this.request = request;
  }

  /** The group that the client's shard map names. */
  String owner() {
    return context.directory().latest().shards().shardOf(request.firstKey()).group();
  }

  boolean isRedirected() {
    return redirects > 0;
  }

  boolean isTooLong() {
    return redirects >= MAX_REDIRECTS;
  }

  /** Whether the key has moved since an attempt went to these groups. Its former group may no longer exist. */
  boolean hasLeft(Collection<String> groups) {
    return !isTooLong() && !groups.contains(owner());
  }

  void onRedirected() {
    redirects++;
  }

  /** Waits until the other group is ready. False if it does not reply, because the move may have been cancelled. */
  CompletionStage<Boolean> follow(String other) {
    onRedirected();
    byte[] wait = KvQuery.CODEC.encode(new MoveQuery.AwaitOwner(request.firstKey()));
    return context.groups().send(new GroupRequest(other, GroupRequest.Kind.LONG_QUERY, wait, OWNER_LIMIT, true))
        .thenApply(GroupReply.Answered.class::isInstance);
  }
}
