package io.flotilla.cli.local;

import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.cli.common.LocalNode;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Starts the nodes of a plan that are not running, and waits until the cluster is ready. Nodes that the cluster has removed stay out. */
final class ClusterStart {
  private final LocalCluster cluster;
  private final ClusterPlan plan;
  private final SortedSet<String> removed;
  private final Consumer<LocalNode> onStarted;
  private final PrintWriter err;
  private final List<LocalNode> all = new ArrayList<>();

  /** {@code removed} has the ids that are already known to be removed. */
  ClusterStart(LocalCluster cluster, ClusterPlan plan, SortedSet<String> removed, Consumer<LocalNode> onStarted, PrintWriter err) {
    this.cluster = cluster;
    this.plan = plan;
    this.removed = new TreeSet<>(removed);
    this.onStarted = onStarted;
    this.err = err;
  }

  /**
   * Returns the nodes that run at the end.
   *
   * @param inDoubt these nodes start only if the cluster still has them
   */
  List<LocalNode> run(List<LocalNode> running, List<String> inDoubt) throws IOException, InterruptedException {
    all.addAll(running);
    startAllBut(inDoubt);
    leaveOut(RemovedNodes.among(inDoubt, all, cluster.folder()));
    startAllBut(List.of());
    List<LocalNode> refused = awaitReady(running);
    leaveOut(refused.stream().map(LocalNode::id).toList());
    cluster.stop(refused, err::println);
    all.removeAll(refused);
    return all;
  }

  /**
   * Returns the nodes that the cluster has removed. A node that was found running may have been about to end, for example after
   * {@code kill}. Such a node is started again, but only once.
   */
  private List<LocalNode> awaitReady(List<LocalNode> foundRunning) throws IOException, InterruptedException {
    try {
      return new Readiness(cluster, err).await(all);
    } catch (CommandFailedException failure) {
      List<LocalNode> ended = all.stream().filter(node -> foundRunning.contains(node) && !node.isAlive()).toList();
      if (ended.isEmpty()) {
        cleanUp();
        throw failure;
      }
      ended.forEach(node -> err.println("%s has ended, so 'up' starts it again.".formatted(node.id())));
      err.flush();
      all.removeAll(ended);
      startAllBut(List.of());
      return awaitReady(foundRunning);
    }
  }

  private void startAllBut(List<String> later) throws IOException {
    for (ClusterPlan.Node node : plan.nodesWithout(removed)) {
      if (!later.contains(node.id()) && all.stream().noneMatch(started -> started.id().equals(node.id()))) {
        LocalNode started = NodeProcess.start(cluster.folder(), plan, node);
        onStarted.accept(started);
        all.add(started);
        cluster.write(all);
      }
    }
  }

  private void leaveOut(List<String> ids) throws IOException {
    ids.forEach(id -> err.println("%s was removed from the cluster, so 'up' no longer starts it.".formatted(id)));
    removed.addAll(ids);
    RemovedNodes.write(cluster.folder(), removed);
  }

  /** If a node of a new cluster ended, stops the others. In a cluster that was ready before, the healthy nodes keep running. */
  private void cleanUp() throws IOException, InterruptedException {
    List<LocalNode> alive = all.stream().filter(LocalNode::isAlive).toList();
    boolean someEnded = alive.size() < all.size();
    if (someEnded && !plan.formed()) {
      cluster.stop(alive, err::println);
    } else {
      cluster.write(alive);
      alive.forEach(node -> err.println("%s is still running (pid %d); 'down' stops it".formatted(node.id(), node.entry().pid())));
    }
  }
}
