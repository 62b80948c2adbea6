package io.flotilla.simulation.scenario.transaction;

import static io.flotilla.simulation.law.LawBroken.require;
import static io.flotilla.simulation.scenario.transaction.TransactionStory.A;
import static io.flotilla.simulation.scenario.transaction.TransactionStory.B;
import static io.flotilla.simulation.scenario.transaction.TransactionStory.COMMITS;
import static io.flotilla.simulation.scenario.transaction.TransactionStory.PREPARES;
import static io.flotilla.simulation.scenario.transaction.TransactionStory.TO_G2;

import io.flotilla.kv.KvRequest;
import io.flotilla.kv.VoteCommand;
import io.flotilla.kv.transaction.Outcome;
import io.flotilla.kv.transaction.Resolver;
import io.flotilla.simulation.scenario.Gate;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Scenarios for the failures in {@code docs/transactions.md}: three failures after each of six steps. Two more
 * have slow syncs.
 *
 * <p>If the coordinator fails before all groups have voted, the resolver aborts the transaction. Later, it sends the
 * missing Commits and Forgets, and a retry gets the result. If a leader fails, the step is retried, and its successor has
 * the same vote.
 *
 * <p>If a group loses its majority during the reads, nothing is applied. If the coordinator lacks its vote, the outcome is
 * unknown, and the keys stay locked. After the response, the other groups finish at once, and this one when it recovers.
 */
public final class TransactionFailures {
  private enum Step {
    SOME_READS("SomeReads"), SOME_PREPARES("SomePrepares"), ALL_VOTES("AllVotes"), THE_ANSWER("TheAnswer"), SOME_COMMITS("SomeCommits"),
    ALL_COMMITS("AllCommits");

    private final String title;

    Step(String title) {
      this.title = title;
    }
  }

  private final TransactionStory story;
  private final Step step;
  private final KvRequest.Batch writes;
  private final CompletableFuture<Outcome<Boolean>> outcome = new CompletableFuture<>();

  /** Runs a transaction up to the step. It reads both keys and appends to both. */
  private TransactionFailures(TransactionStory story, Step step) {
    this.story = story;
    this.step = step;
    writes = story.appendToBoth();
    story.history.begin(writes);
    switch (step) {
      case SOME_READS -> story.gate.hold(TO_G2);
      case SOME_PREPARES -> story.gate.hold(PREPARES.and(TO_G2));
      case ALL_VOTES -> story.gate.loseReplies(PREPARES.and(TO_G2));
      case THE_ANSWER -> story.gate.hold(COMMITS);
      case SOME_COMMITS -> story.gate.hold(COMMITS.and(TO_G2));
      case ALL_COMMITS -> story.gate.hold(Gate.commands(VoteCommand.Forget.class));
    }
    story.world.kernel().go("program", () -> outcome.complete(story.transactions(story.gated).run(transaction -> {
      writes.operations().forEach(write -> transaction.append(write.key().toString(), ((KvRequest.Append) write).suffix()));
      return transaction.get(A).isPresent() && transaction.get(B).isPresent();
    })));
    story.reachGate();
  }

  public static List<Scenario> all() {
    List<Scenario> all = new ArrayList<>();
    for (Step step : Step.values()) {
      all.add(of(all.size() + 1, "CoordinatorDies", step, 3, TransactionFailures::coordinatorDies));
      all.add(of(all.size() + 1, "LeaderDies", step, 4, TransactionFailures::leaderDies));
      all.add(of(all.size() + 1, "MajorityDies", step, 5, TransactionFailures::majorityDies));
    }
    all.add(of(all.size() + 1, "CoordinatorDiesWithSlowSyncs", Step.SOME_PREPARES, 3, TransactionFailures::resolveWithSlowSyncs));
    all.add(of(all.size() + 1, "CoordinatorDiesWithSlowSyncs", Step.THE_ANSWER, 3, TransactionFailures::resolveWithSlowSyncs));
    return all;
  }

  private static Scenario of(int number, String failure, Step step, int nodes, Consumer<TransactionFailures> play) {
    return TransactionStory.of("TF" + number, failure + "After" + step.title, nodes, story -> play.accept(new TransactionFailures(story, step)));
  }

  /** At the end, the coordinator turns out to be only slow. */
  private void coordinatorDies() {
    boolean isCommitted = step != Step.SOME_READS && step != Step.SOME_PREPARES;
    story.expectVersion(isCommitted ? 2 : 1, A, B);
    story.settle();
    if (isCommitted) {
      story.expectApplied(story.other().execute(writes, story.gate.lastPrepare().write().stamp()));
    }
    story.gate.open();
    expectCommitted();
  }

  private void resolveWithSlowSyncs() {
    story.world.slowAllSyncs(2_000);
    require(story.world.kernel().until(() -> story.cluster.votes().isSettled(), Duration.ofMinutes(1)), "Locks end",
        "the transaction is not finished while the syncs are slow");
    story.world.nodes().forEach(node -> node.slowdowns().endAll());
    coordinatorDies();
  }

  private void leaderDies() {
    Node leader = story.world.node(story.cluster.leader("g2").orElseThrow());
    story.gate.open();
    story.world.advance(Duration.ofNanos(story.world.random().nextInt(2_000_000)));
    leader.crash();
    expectCommitted();
    leader.start();
  }

  private void majorityDies() {
    story.withoutMajorityOfG2(() -> {
      story.gate.open();
      Outcome<Boolean> ended = story.await(outcome);
      switch (step) {
        case SOME_READS -> require(ended instanceof Outcome.Unavailable && !story.cluster.votes().hasLocks(), "Contract", "after a read: %s", ended);
        case SOME_PREPARES, ALL_VOTES -> expectBlocked(ended);
        case THE_ANSWER, SOME_COMMITS, ALL_COMMITS -> {
          story.expectVersion(2, A);
          story.shards.advance(story.world.random().nextInt(4_000));
        }
      }
    });
    story.settle();
    if (step != Step.SOME_PREPARES) { // There, the surviving replica may have got the Prepare.
      story.expectVersion(step == Step.SOME_READS ? 1 : 2, A, B);
    }
  }

  private void expectBlocked(Outcome<Boolean> ended) {
    require(ended instanceof Outcome.OutcomeUnknown, "Contract", "a vote is missing, but the outcome is %s", ended);
    Resolver.Report report = story.await(story.other().resolver().undecided());
    require(report.transactions().size() == 1 && report.transactions().getFirst().waitingFor().equals(List.of("g2")), "Contract", "undecided: %s", report);
  }

  private void expectCommitted() {
    Outcome<Boolean> ended = story.await(outcome);
    require(ended instanceof Outcome.Committed, "Contract", "the transaction ends as %s", ended);
    story.expectVersion(2, A, B);
  }
}
