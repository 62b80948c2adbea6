package io.flotilla.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** This node's latest view of the cluster. Thread-safe. */
public final class ClusterDirectory {
  private final List<Consumer<ClusterView>> followers = new ArrayList<>();
  private volatile ClusterView latest;
  private volatile Runnable refresher = () -> { };

  public ClusterDirectory(ClusterView first) {
    latest = first;
  }

  public ClusterView latest() {
    return latest;
  }

  /** Passes the latest view to the follower at once, and then each new one. */
  public synchronized void follow(Consumer<ClusterView> follower) {
    followers.add(follower);
    follower.accept(latest);
  }

  /** Asks for a newer view soon, because a group has contradicted this one. */
  public void refresh() {
    refresher.run();
  }

  public void refreshWith(Runnable askForView) {
    refresher = askForView;
  }

  /** Replaces the latest view, unless that one is newer. */
  public synchronized void publish(ClusterView view) {
    if (view.version() >= latest.version()) {
      latest = view;
      followers.forEach(follower -> follower.accept(view));
    }
  }
}
