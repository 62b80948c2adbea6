package io.flotilla.zookeeper.gateway;

import static io.flotilla.cluster.client.ClientTime.RETRY_PAUSE;

import io.flotilla.codec.Level;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeReply;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;

/**
 * Asks the tree for the session of a connection.
 *
 * @param handler runs once
 */
record HandshakeCall(GatewayContext gateway, Duration limit, Consumer<TreeOutcome> handler) {
  /** The wait for the tree's level takes at most this fraction of the limit. */
  private static final int WAIT_SHARE = 4;

  void attach(TreeCommand.Attach attach) {
    send(attach, handler);
  }

  void open(TreeCommand.Open open) {
    openAtNodesLevel(open, limit.dividedBy(RETRY_PAUSE));
  }

  /** A new node has the first level until its cluster has formed. No tree exists at that level, so the client loses no time. */
  private void openAtNodesLevel(TreeCommand.Open open, long retries) {
    int level = gateway.level.getAsInt();
    if (level >= TreeCommand.OpenAt.LEVEL) {
      long wallMicros = ChronoUnit.MICROS.between(Instant.EPOCH, gateway.wallClock.instant());
      openAt(new TreeCommand.OpenAt(open, wallMicros), limit.dividedBy(WAIT_SHARE).dividedBy(RETRY_PAUSE));
    } else if (level > Level.FIRST) {
      send(open, handler);
    } else if (retries > 0) {
      gateway.tree.after(RETRY_PAUSE, () -> openAtNodesLevel(open, retries - 1));
    } else {
      handler.accept(new TreeOutcome.Unknown());
    }
  }

  /**
   * A new tree reaches the level a moment after its creation, and must not repeat the former tree's ids meanwhile. But an
   * interrupted upgrade can leave a tree behind the nodes for long, and its clients must still get sessions.
   */
  private void openAt(TreeCommand.OpenAt command, long retries) {
    send(command, outcome -> {
      if (!(outcome instanceof TreeOutcome.Replied(TreeReply.Malformed _))) {
        handler.accept(outcome);
      } else if (retries > 0) {
        gateway.tree.after(RETRY_PAUSE, () -> openAt(command, retries - 1));
      } else {
        send(command.open(), handler);
      }
    });
  }

  private void send(TreeCommand command, Consumer<TreeOutcome> next) {
    gateway.tree.send(command, true, limit, next);
  }
}
