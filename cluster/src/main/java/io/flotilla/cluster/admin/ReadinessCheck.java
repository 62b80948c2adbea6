package io.flotilla.cluster.admin;

import static io.flotilla.cluster.admin.ClusterViews.STATUS_LIMIT;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.NodeQuestions;
import io.flotilla.cluster.admin.ClusterAdmin.Readiness;
import io.flotilla.cluster.health.ClusterHealth;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.raft.actor.ReplicaStatus;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Judges whether this node's replicas work. Thread-safe.
 *
 * @param lastFailures by group, the last failure of its state machine on this node
 */
record ReadinessCheck(NodeQuestions questions, ActorRef<GroupManager.Command> manager, Function<String, Optional<String>> lastFailures,
    ClusterHealth health) {
  CompletionStage<Readiness> readiness() {
    return Asks.<GroupManager.Command, GroupManager.Hosted>maybeAsk(questions.system(), manager, GroupManager.GetHosted::new, STATUS_LIMIT)
        .thenCompose(hosted -> hosted.map(this::readiness)
            .orElseGet(() -> completedFuture(new Readiness(List.of("this node is too busy to report on its replicas")))))
        .thenApply(replicas -> replicas.withConditions(health.conditions()));
  }

  private CompletionStage<Readiness> readiness(GroupManager.Hosted hosted) {
    if (!hosted.refusals().isEmpty()) {
      return completedFuture(new Readiness(hosted.refusals(), List.of(), false, List.of(), hosted.isRemoved()));
    }
    SortedSet<String> expected = new TreeSet<>(hosted.groups());
    expected.addAll(hosted.failures().keySet());
    return Asks.gather(expected.stream().map(groupId -> questions.statusOf(questions.self().id(), groupId, STATUS_LIMIT))).thenApply(statuses -> {
      SortedMap<String, String> reasons = new TreeMap<>();
      String noLeader = "its replica on this node knows no leader" + hintAtUnknownAddresses();
      expected.forEach(groupId -> reasons.put(groupId, noLeader));
      SortedSet<String> withoutLeader = new TreeSet<>(expected);
      statuses.stream().flatMap(Optional::stream).filter(status -> status.leaderId().isPresent()).forEach(status -> {
        withoutLeader.remove(status.groupId());
        if (status.hasCaughtUp()) {
          reasons.remove(status.groupId());
        } else {
          reasons.put(status.groupId(), "its replica on this node is catching up, and has applied %d entries".formatted(status.lastApplied()));
        }
      });
      hosted.failures().forEach((groupId, failure) -> reasons.put(groupId, failure.reason()));
      reasons.replaceAll((groupId, reason) -> lastFailures.apply(groupId).map(last -> reason + "; " + last).orElse(reason));
      if (reasons.isEmpty() && expected.contains(Registry.META) && questions.directory().latest().version() <= 0) {
        return new Readiness(List.of("this node has not received the list of groups yet"));
      }
      // A replica that still recovers knows no leader either, but its group lacks its vote.
      boolean allRun = statuses.stream().allMatch(status -> status.filter(ReplicaStatus::isRunning).isPresent());
      boolean hasLaggingVoter = statuses.stream().flatMap(Optional::stream).anyMatch(ReadinessCheck::isLaggingVoter);
      boolean hasOwnFault = !allRun || !hosted.failures().isEmpty() || hasLaggingVoter;
      boolean knowsSomeLeaders = withoutLeader.size() < expected.size();
      return new Readiness(expected.isEmpty() && !hosted.registered()
          ? List.of("this node is not registered yet, because that needs a leader of the group meta" + hintAtUnknownAddresses())
          : reasons.entrySet().stream().map(reason -> reason.getKey() + ": " + reason.getValue()).toList(),
          List.copyOf(withoutLeader), !reasons.isEmpty() && knowsSomeLeaders && !hasOwnFault, hosted.groupsToRepair(), false);
    });
  }

  /** A learner does not count. Otherwise a drain or a repair, which gives many nodes a new replica, would take them all out of service. */
  private static boolean isLaggingVoter(ReplicaStatus status) {
    return status.leaderId().isPresent() && !status.hasCaughtUp() && status.membership().isVoter(status.self());
  }

  private String hintAtUnknownAddresses() {
    SortedMap<String, String> unknown = new TreeMap<>(questions.directory().latest().addresses());
    unknown.values().removeIf(address -> !Contact.isUnknown(address));
    return unknown.isEmpty() ? "" : (". The cluster has moved or was copied, and this node has no address of %s. Start these nodes, "
        + "or add them to flotilla.cluster.contacts").formatted(String.join(", ", unknown.keySet()));
  }
}
