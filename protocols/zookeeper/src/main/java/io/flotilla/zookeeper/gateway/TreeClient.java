package io.flotilla.zookeeper.gateway;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupReply.Reason;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeQuery;
import io.flotilla.zookeeper.tree.TreeReply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Sends commands and queries to the tree's group. Thread-safe. */
public record TreeClient(GroupClient groups, ClientTime time) {
  public static final String GROUP = "zk_1";

  /**
   * Sends a command, which may arrive more than once.
   *
   * @param reclaims whether a full group must accept it, because it frees space or lets a client connect to do so
   */
  public CompletionStage<TreeOutcome> send(TreeCommand command, boolean reclaims, Duration limit) {
    return call(reclaims ? Kind.RECLAIMING_COMMAND : Kind.COMMAND, TreeCommand.CODEC.encode(command), limit);
  }

  /** Linearizable. */
  public CompletionStage<TreeOutcome> ask(TreeQuery query, Duration limit) {
    return ask(query, Kind.QUERY, limit);
  }

  public CompletionStage<TreeOutcome> ask(TreeQuery query, Kind kind, Duration limit) {
    return call(kind, TreeQuery.CODEC.encode(query), limit);
  }

  /** The router must not wait for room. Otherwise a full group would look like one that does not answer. */
  private CompletionStage<TreeOutcome> call(Kind kind, byte[] payload, Duration limit) {
    long deadlineNanos = time.nanos() + limit.toNanos();
    return groups.send(new GroupRequest(GROUP, kind, payload, limit, false)).thenCompose(reply -> {
      if (reply.equals(new GroupReply.NotApplied(Reason.OVERLOADED)) && time.until(deadlineNanos).compareTo(ClientTime.RETRY_PAUSE) > 0) {
        return time.after(ClientTime.RETRY_PAUSE).thenCompose(_ -> call(kind, payload, time.until(deadlineNanos)));
      }
      return CompletableFuture.completedFuture(outcomeOf(reply));
    });
  }

  private static TreeOutcome outcomeOf(GroupReply reply) {
    return switch (reply) {
      case GroupReply.Answered(var result) -> new TreeOutcome.Replied(TreeReply.CODEC.decodeTrusted(result));
      case GroupReply.NotApplied(var reason) ->
          reason == Reason.STATE_FULL || reason == Reason.DISKS_FULL ? new TreeOutcome.Full() : new TreeOutcome.Unknown();
      case GroupReply.TooLarge _, GroupReply.Failed _, GroupReply.OutcomeUnknown _ -> new TreeOutcome.Unknown();
    };
  }
}
