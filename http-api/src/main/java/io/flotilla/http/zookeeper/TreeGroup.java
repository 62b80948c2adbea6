package io.flotilla.http.zookeeper;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.http.Problem;
import io.flotilla.zookeeper.gateway.TreeClient;

/** Refuses requests for the tree in a cluster that has none. */
final class TreeGroup {
  private TreeGroup() {}

  static void require(ClusterDirectory directory) {
    if (!requireView(directory).members().containsKey(TreeClient.GROUP)) {
      throw Problem.of(Problem.Kind.NOT_FOUND,
          "the cluster has no ZooKeeper tree; a node creates it if flotilla.zookeeper.port is set").refused();
    }
  }

  /** Otherwise a node that has just started would report that there is no tree. */
  static ClusterView requireView(ClusterDirectory directory) {
    ClusterView view = directory.latest();
    if (view.members().isEmpty()) {
      throw Problem.unavailable("this node has not received the list of groups yet", 1).refused();
    }
    return view;
  }
}
