package io.flotilla.http;

import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.host.ClusterIdentity;
import io.flotilla.cluster.node.ClientAdmission;
import io.flotilla.cluster.quota.MeteredStore;
import io.flotilla.cluster.quota.QuotaGuard;
import io.flotilla.cluster.quota.QuotaScope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/** A fake cluster with one group. It records the changes and returns the replies that the test sets. */
final class FakeCluster implements ClusterAdmin {
  final ClientAdmission admission = new ClientAdmission();
  final QuotaGuard quotas = new QuotaGuard(System::nanoTime);
  volatile ClusterIdentity identity = ClusterIdentity.UNKNOWN;
  private final List<String> changes = new CopyOnWriteArrayList<>();
  private volatile AdminReply reply = new AdminReply.Done();
  private volatile Readiness readiness = new Readiness(List.of());
  private volatile boolean knowsGroups = true;

  /** The bucket "missing" does not exist, and the store gives no answer about "silent". */
  static CompletionStage<Optional<MeteredStore.Obstacle>> obstacleTo(QuotaScope scope) {
    return done(switch (scope.toString()) {
      case "s3://missing" -> Optional.of(new MeteredStore.Obstacle("the bucket 'missing' does not exist", false));
      case "s3://silent" -> Optional.of(new MeteredStore.Obstacle("the file store does not answer", true));
      default -> Optional.empty();
    });
  }

  void answerWith(AdminReply scripted) {
    reply = scripted;
  }

  void be(Readiness scripted) {
    readiness = scripted;
  }

  /** Behaves like a node that has just started and has not reached any other node. */
  void knowNoGroups() {
    knowsGroups = false;
  }

  void reset() {
    changes.clear();
    knowsGroups = true;
    reply = new AdminReply.Done();
    readiness = new Readiness(List.of());
  }

  List<String> changes() {
    return changes;
  }

  @Override
  public ClusterAdmin asOf(OptionalLong number) {
    number.ifPresent(seen -> changes.add("as of " + seen));
    return this;
  }

  @Override
  public CompletionStage<List<NodeView>> nodes() {
    return done(List.of(
        new NodeView("n1", "127.0.0.1:7001", Optional.of("http://127.0.0.1:8080"), "up", List.of("g1", "meta"), 16, List.of(), "a",
            List.of(new ConditionView("full_disk", "the disk is full", Optional.empty()))),
        new NodeView("n2", "127.0.0.1:7002", Optional.empty(), "unreachable", List.of("g1"), 16, List.of(), "", List.of())));
  }

  @Override
  public CompletionStage<List<GroupView>> groups() {
    return done(!knowsGroups ? List.of() : List.of(
        new GroupView("g1", Optional.of("n2"), 3, List.of("n1", "n2"), List.of("n3"),
            List.of(new ReplicaView("n1", "follower", 3, 10, 9, 11, 5, 700, 9000, Optional.empty())), true),
        new GroupView("meta", Optional.empty(), 1, List.of("n1"), List.of(), List.of(), false)));
  }

  @Override
  public CompletionStage<SortedMap<String, ReplicaView>> localReplicas() {
    return done(new TreeMap<>(Map.of("g1", new ReplicaView("n1", "follower", 3, 10, 9, 11, 5, 700, 9000, Optional.empty()))));
  }

  @Override
  public CompletionStage<AdminReply> addGroup(String groupId, SortedSet<String> replicas) {
    return change("add " + groupId + ' ' + replicas);
  }

  @Override
  public CompletionStage<AdminReply> removeGroup(String groupId) {
    return change("remove " + groupId);
  }

  @Override
  public CompletionStage<AdminReply> deleteGroup(String groupId) {
    return change("delete " + groupId);
  }

  @Override
  public CompletionStage<AdminReply> transferLeadership(String groupId, String node) {
    return change("transfer " + groupId + " to " + node);
  }

  @Override
  public CompletionStage<AdminReply> changeMembers(String groupId, SortedSet<String> voters, SortedSet<String> learners) {
    return change("members " + groupId + ' ' + voters + ' ' + learners);
  }

  @Override
  public CompletionStage<AdminReply> repairNode(String node) {
    return change("repair " + node);
  }

  @Override
  public CompletionStage<Readiness> readiness() {
    return done(readiness);
  }

  private CompletionStage<AdminReply> change(String what) {
    changes.add(what);
    return done(reply);
  }

  private static <T> CompletionStage<T> done(T value) {
    return CompletableFuture.completedFuture(value);
  }
}
