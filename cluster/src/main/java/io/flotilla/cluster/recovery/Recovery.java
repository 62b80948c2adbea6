package io.flotilla.cluster.recovery;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.recovery.Diagnosis.Condition;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.cluster.registry.RegistryCommand;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One request to recover. First it gives {@code meta} a leader. Then it changes the registry, and lets the other groups follow.
 * Each round looks at the cluster again, so it also makes up for lost messages and restarts. Rounds never overlap.
 */
final class Recovery {
  private static final Duration REGISTRY_LIMIT = Duration.ofSeconds(2);
  private static final Duration PAUSE = Duration.ofMillis(250);
  /** Groups count as unrecoverable after this many equal rounds. Otherwise one late status could send an operator to a backup. */
  private static final int ROUNDS_TO_GIVE_UP = 5;

  private record Finding(GroupEntry group, Diagnosis diagnosis) {
    boolean is(Condition condition) {
      return diagnosis.of(group) == condition;
    }

    Set<String> nodes() {
      return group.replicas().keySet();
    }
  }

  private final SortedSet<String> lost;
  private final Survivors survivors;
  private final RegistryClient meta;
  private final Registry stale;
  private final ClientTime time;
  private final long untilNanos;
  private final Set<String> recovering = new TreeSet<>();
  private boolean hasMarkedNodes;
  private List<String> lastUnrecoverable = List.of();
  private int equalRounds;

  /** {@code stale} may be outdated or empty. It only serves to list the groups if {@code meta} is unrecoverable. */
  Recovery(SortedSet<String> lost, Survivors survivors, RegistryClient meta, Registry stale, ClientTime time, long untilNanos) {
    this.lost = lost;
    this.survivors = survivors;
    this.meta = meta;
    this.stale = stale;
    this.time = time;
    this.untilNanos = untilNanos;
  }

  // A leader for meta

  CompletionStage<RecoveryReply> start() {
    return survivors.statuses(Registry.META, survivors.nodes()).thenCompose(statuses -> onMeta(new Diagnosis(lost, statuses)));
  }

  private CompletionStage<RecoveryReply> onMeta(Diagnosis diagnosis) {
    Condition condition = diagnosis.byLogs();
    if (condition == Condition.UNRECOVERABLE) {
      return finishIfCertain(List.of(), groupsWithoutMajority(), this::start);
    }
    if (condition == Condition.RECOVERABLE) {
      recovering.add(Registry.META);
      survivors.declare(Registry.META, survivors.nodes(), lost);
    }
    return diagnosis.hasLeader() ? examineGroups()
        : waitFor(describe(Registry.META, diagnosis, Diagnosis.nodesOf(diagnosis.logged())), this::start);
  }

  private List<String> groupsWithoutMajority() {
    Stream<String> known = stale.groups().values().stream().filter(group -> !Diagnosis.hasMajority(group.inForce(), lost)).map(GroupEntry::id);
    return Stream.concat(known, Stream.of(Registry.META)).distinct().sorted().toList();
  }

  // All groups

  private CompletionStage<RecoveryReply> examineGroups() {
    return meta.read(REGISTRY_LIMIT).thenCompose(read ->
        read.map(this::examineGroups).orElseGet(() -> waitFor("meta does not respond", this::start)));
  }

  private CompletionStage<RecoveryReply> examineGroups(Registry registry) {
    return Asks.gather(registry.groups().values().stream().map(this::examine)).thenCompose(findings -> onFindings(registry, findings));
  }

  private CompletionStage<Finding> examine(GroupEntry group) {
    return survivors.statuses(group.id(), group.replicas().keySet()).thenApply(statuses -> new Finding(group, new Diagnosis(lost, statuses)));
  }

  /** A group gets the names only after the registry has dropped them from it. Otherwise a later recovery could not know of this one. */
  private CompletionStage<RecoveryReply> onFindings(Registry registry, List<Finding> findings) {
    SortedSet<String> toShrink = new TreeSet<>();
    for (Finding finding : with(Condition.RECOVERABLE, findings)) {
      String groupId = finding.group().id();
      recovering.add(groupId);
      if (Collections.disjoint(finding.group().desired().all(), lost)) {
        survivors.declare(groupId, finding.nodes(), lost);
      } else {
        toShrink.add(groupId);
      }
    }
    return hasMarkedNodes && toShrink.isEmpty() ? conclude(findings) : changeRegistry(registry, toShrink);
  }

  /** Stops if the planner has found a named node again. Otherwise the two would add and remove that node in turn. */
  private CompletionStage<RecoveryReply> changeRegistry(Registry registry, SortedSet<String> toShrink) {
    List<String> active = registry.currentNodes().stream().filter(node -> lost.contains(node.id()) && node.state() == NodeState.ACTIVE)
        .map(NodeEntry::id).toList();
    if (hasMarkedNodes && !active.isEmpty()) {
      return new RecoveryReply.Conflict("returned during the recovery: %s; if a group still has no leader, name only the nodes that are gone"
          .formatted(String.join(", ", active))).now();
    }
    return meta.execute(new RegistryCommand.RecoverGroups(registry.number(), lost, toShrink), REGISTRY_LIMIT).thenCompose(reply -> {
      AdminReply outcome = AdminReply.of(reply);
      hasMarkedNodes |= outcome instanceof AdminReply.Done;
      // An upgrade raises the folders first, and may have stopped there.
      return outcome instanceof AdminReply.Invalid
          ? new RecoveryReply.Conflict("recover needs level 2, but meta is at level 1; use: flotilla backup salvage").now()
          : waitFor("the registry is changing", this::examineGroups);
    });
  }

  private CompletionStage<RecoveryReply> conclude(List<Finding> findings) {
    List<Finding> open = findings.stream().filter(finding -> finding.is(Condition.RECOVERABLE) || finding.is(Condition.UNKNOWN)).toList();
    if (!open.isEmpty()) {
      Finding first = open.getFirst();
      return waitFor("%d of %d groups are not done: %s".formatted(open.size(), findings.size(),
          describe(first.group().id(), first.diagnosis(), first.nodes())), this::examineGroups);
    }
    return finishIfCertain(idsOf(with(Condition.WORKING, findings)).stream().filter(recovering::contains).toList(),
        idsOf(with(Condition.UNRECOVERABLE, findings)), this::examineGroups);
  }

  // The end of a round

  private CompletionStage<RecoveryReply> finishIfCertain(List<String> recovered, List<String> unrecoverable,
      Supplier<CompletionStage<RecoveryReply>> round) {
    equalRounds = unrecoverable.equals(lastUnrecoverable) ? equalRounds + 1 : 1;
    lastUnrecoverable = unrecoverable;
    return unrecoverable.isEmpty() || equalRounds >= ROUNDS_TO_GIVE_UP ? new RecoveryReply.Finished(recovered, unrecoverable).now()
        : repeat("%s may be unrecoverable".formatted(unrecoverable), round);
  }

  private CompletionStage<RecoveryReply> waitFor(String detail, Supplier<CompletionStage<RecoveryReply>> round) {
    equalRounds = 0;
    return repeat(detail, round);
  }

  private CompletionStage<RecoveryReply> repeat(String detail, Supplier<CompletionStage<RecoveryReply>> round) {
    return time.until(untilNanos).isPositive() ? time.after(PAUSE).thenCompose(_ -> round.get())
        : new RecoveryReply.InProgress(detail, List.copyOf(recovering)).now();
  }

  private static String describe(String groupId, Diagnosis diagnosis, Collection<String> nodes) {
    List<String> absent = diagnosis.absent(nodes);
    return absent.isEmpty() ? groupId + (diagnosis.hasLeader() ? " is changing its members" : " has no leader yet")
        : "%s waits for its replicas on %s; if such a node has lost its data, stop it and name it too".formatted(groupId, absent);
  }

  private static List<Finding> with(Condition condition, List<Finding> findings) {
    return findings.stream().filter(finding -> finding.is(condition)).toList();
  }

  private static List<String> idsOf(List<Finding> findings) {
    return findings.stream().map(finding -> finding.group().id()).toList();
  }
}
