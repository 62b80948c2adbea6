package io.flotilla.cluster.check;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.check.CheckVerdict.Outcome;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Quarantines;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.raft.machine.CheckEntry;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps of one group's check: append the entry, wait for the hashes, and act on the verdict. Each can be repeated. */
record GroupCheck(NodeContext node, Registry registry, GroupEntry group) {
  /** A check fails if a replica makes no progress for this long. */
  static final Duration PATIENCE = Duration.ofSeconds(15);

  private static final Logger LOG = LoggerFactory.getLogger(ConsistencyChecks.class);
  private static final Duration COMMAND_LIMIT = Duration.ofSeconds(5);
  private static final Duration POLL_PAUSE = Duration.ofMillis(250);
  private static final Duration NEWS_INTERVAL = Duration.ofSeconds(1);

  /** A check in progress is joined or awaited. Otherwise frequent callers could keep each check from ending. */
  CompletionStage<CheckReply> begin(boolean mayJoin) {
    return survey(0).thenCompose(now -> {
      if (now.absences().isPresent()) {
        return fail(now.absences().get());
      }
      if (!now.isInProgress()) {
        return append(now);
      }
      return mayJoin ? completedFuture(now.progress()) : follow(now.progress()).thenCompose(_ -> begin(true));
    });
  }

  /** A full group must take the entry too. */
  private CompletionStage<CheckReply> append(HashSurvey before) {
    GroupRequest request = new GroupRequest(group.id(), GroupRequest.Kind.RECLAIMING_COMMAND, CheckEntry.command(), COMMAND_LIMIT, true);
    return node.groups().send(request)
        .thenApply(reply -> reply instanceof GroupReply.Answered(var result) ? CheckEntry.indexIn(result) : OptionalLong.empty())
        .thenCompose(index -> index.isEmpty() ? fail("the group does not take the check's entry in time")
            : completedFuture(new HashSurvey(group, index.getAsLong(), before.reports()).progress()));
  }

  /** The first and the latest survey of one check. */
  private record Surveys(HashSurvey first, HashSurvey latest) {
    Surveys followedBy(HashSurvey next) {
      return new Surveys(next.index() == first.index() ? first : next, next);
    }

    Optional<String> standstills() {
      return latest.standstillsSince(first);
    }

    boolean areNewsAfter(long waitedNanos) {
      return latest.comparison().isPresent() || latest.failures().isPresent()
          || waitedNanos >= (standstills().isEmpty() ? NEWS_INTERVAL : PATIENCE).toNanos();
    }
  }

  CompletionStage<CheckReply> progress(long index) {
    long startNanos = node.clock().nanos();
    return survey(index)
        .thenCompose(first -> node.time().repeatFrom(new Surveys(first, first), seen -> survey(seen.latest.index()).thenApply(seen::followedBy),
            POLL_PAUSE, seen -> !seen.areNewsAfter(node.clock().nanos() - startNanos)))
        .thenCompose(seen -> seen.latest.comparison().map(this::conclude)
            .or(() -> seen.latest.failures().or(seen::standstills).map(GroupCheck::fail))
            .orElseGet(() -> completedFuture(seen.latest.progress())));
  }

  /** Follows the check to its end, and reports that. Only here is a failure stored, because a caller may name any index. */
  CompletionStage<CheckReply> finish(CheckReply begun) {
    return follow(begun).thenCompose(end -> {
      CheckVerdict verdict = ((CheckReply.Ended) end).verdict();
      switch (verdict.outcome()) {
        case EQUAL -> LOG.info("The check of {} has passed: {}", group.id(), verdict.text());
        case DIFFERENT -> LOG.error("The check of {} has found a difference: {}", group.id(), verdict.text());
        case FAILED -> LOG.warn("The check of {} has failed: {}", group.id(), verdict.text());
      }
      return verdict.outcome() == Outcome.FAILED ? store(verdict) : completedFuture(end);
    });
  }

  private CompletionStage<CheckReply> follow(CheckReply latest) {
    return node.time().repeatFrom(latest, running -> progress(((CheckReply.Running) running).index()), Duration.ZERO,
        CheckReply.Running.class::isInstance);
  }

  private CompletionStage<CheckReply> conclude(Comparison comparison) {
    CheckVerdict verdict = comparison.verdict();
    if (verdict.minority().isEmpty()) {
      return store(verdict);
    }
    return new RegistryClient(node.groups()).read(COMMAND_LIMIT).thenCompose(latest -> {
      Optional<String> obstacle = comparison.obstacleToQuarantine(latest.map(known -> known.groups().get(group.id())));
      return obstacle.isPresent() ? completedFuture("no replica is quarantined, because " + obstacle.get()) : quarantine(verdict);
    }).thenCompose(note -> store(verdict.withNote(note)));
  }

  private CompletionStage<String> quarantine(CheckVerdict verdict) {
    return Asks.gather(verdict.minority().stream().map(member ->
        new Quarantines(node.questions()).request(group.id(), group.peer(member), "a check has found that " + verdict.text())
            .thenApply(isDone -> isDone ? "its replica on %s is quarantined".formatted(member)
                : member + " has not confirmed the quarantine, so check again")))
        .thenApply(notes -> String.join("; ", notes));
  }

  private CompletionStage<CheckReply> store(CheckVerdict verdict) {
    return new LastChecksClient(node.groups()).note(registry, group, verdict, node.clock().millis()).thenApply(isStored ->
        new CheckReply.Ended(isStored ? verdict : verdict.withNote("status may not show this, because meta does not reply")));
  }

  private CompletionStage<HashSurvey> survey(long index) {
    return new HashExchange(node).survey(group, index);
  }

  private static CompletionStage<CheckReply> fail(String reason) {
    return completedFuture(new CheckReply.Ended(CheckVerdict.failed(reason)));
  }
}
