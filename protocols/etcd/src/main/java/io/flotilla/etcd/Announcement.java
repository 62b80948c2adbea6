package io.flotilla.etcd;

import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.store.EtcdCommand;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Stores the URL of a node's port in the group, once after each start. So the list of members also has the nodes that
 * are down. A node without the port removes its URL. Thread-safe.
 */
final class Announcement {
  private static final Duration LIMIT = Duration.ofSeconds(5);

  private final NodeContext node;
  private final EtcdCommand command;
  private final AtomicBoolean hasBegun = new AtomicBoolean();
  private volatile boolean isDone;

  private Announcement(NodeContext node, String url) {
    this.node = node;
    command = new EtcdCommand.Announce(node.self().id(), url);
  }

  static Announcement start(NodeContext node, String url) {
    Announcement announcement = new Announcement(node, url);
    if (!node.isWitness()) {
      node.directory().follow(announcement::onView);
    }
    return announcement;
  }

  boolean isDone() {
    return isDone;
  }

  void stop() {
    isDone = true;
  }

  private void onView(ClusterView view) {
    if (view.members().containsKey(EtcdGroup.ID) && hasBegun.compareAndSet(false, true)) {
      sendAfterPause();
    }
  }

  /** The first pause lets the router learn the view. */
  private void sendAfterPause() {
    var _ = node.time().after(ClientTime.RETRY_PAUSE).thenRun(() -> {
      if (!isDone && node.directory().latest().members().containsKey(EtcdGroup.ID)) {
        var _ = new EtcdGroup(node.groups(), LIMIT).send(command, false)
            .whenComplete((_, failure) -> onEnded(failure == null));
      }
    });
  }

  private void onEnded(boolean hasSucceeded) {
    if (hasSucceeded) {
      isDone = true;
    } else {
      sendAfterPause();
    }
  }
}
