package io.flotilla.zookeeper.socket;

import io.flotilla.zookeeper.tree.TreeReply;
import java.util.Optional;

/**
 * What the four-letter words show of the tree and the gateway.
 *
 * @param followers only on the node that leads the tree's group
 */
public record ServerState(TreeReply.Summary tree, Optional<Followers> followers, int watches, Latency latency) {
  /** The other replicas that answer, and those of them that have caught up. */
  public record Followers(int answering, int synced) {}

  /** Of all answers since the node's start. */
  public record Latency(long minMillis, double averageMillis, long maxMillis) {}

  String mode() {
    return followers.isPresent() ? "leader" : "follower";
  }
}
