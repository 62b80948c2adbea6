package io.flotilla.cluster.client;

import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.ViewChange;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The latest views of a node, from which it tells others only what has changed. Thread-safe. */
final class RecentViews {
  /** Enough for the changes between two questions of a follower, even during a repair. */
  private static final int KEPT = 16;

  private final Deque<ClusterView> views = new ArrayDeque<>();

  synchronized void add(ClusterView view) {
    views.addFirst(view);
    if (views.size() > KEPT) {
      views.removeLast();
    }
  }

  /** If this node has not had that view lately, the change has the whole of the latest one. */
  ViewChange after(ViewChange.ViewMark mark) {
    List<ClusterView> recent = copy();
    if (mark.version() >= recent.getFirst().version()) {
      return ViewChange.none(mark);
    }
    ClusterView base = recent.stream()
        .filter(view -> view.version() == mark.version() && ViewChange.ViewMark.of(view).equals(mark))
        .findFirst().orElse(ClusterView.EMPTY);
    return ViewChange.between(base, recent.getFirst());
  }

  private synchronized List<ClusterView> copy() {
    return List.copyOf(views);
  }
}
