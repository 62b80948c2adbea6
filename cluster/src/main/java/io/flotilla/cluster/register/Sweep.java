package io.flotilla.cluster.register;

import static io.flotilla.cluster.register.EpochClient.ifAnswered;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.register.AcceptorProtocol.Answer;
import io.flotilla.cluster.register.AcceptorProtocol.ListedName;
import io.flotilla.cluster.register.AcceptorProtocol.Question;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/**
 * One attempt to bring all registers to the data voters of {@code meta}, and to remove tombstones. It may stop after any
 * step, and several may run at once, because each epoch is committed only after the one before it.
 */
final class Sweep {
  private static final int ROUNDS_AT_ONCE = 64;
  /** Otherwise one lost answer or one busy name would let a sweep of thousands of names begin again. */
  private static final int TRIES = 3;

  private final Acceptors acceptors;
  private final EpochClient meta;
  private final ProposerClient proposer;
  private final RegisterLimits limits;
  private final Consumer<RegisterEpoch> onStuck;
  private final SortedMap<String, Ballot> tombstones = new ConcurrentSkipListMap<>();

  /** {@code onStuck} gets the epoch of a sweep that finds no quorum. */
  Sweep(Acceptors acceptors, ProposerClient proposer, RegisterLimits limits, Consumer<RegisterEpoch> onStuck) {
    this.acceptors = acceptors;
    this.meta = acceptors.meta();
    this.proposer = proposer;
    this.limits = limits;
    this.onStuck = onStuck;
  }

  /** Returns the epoch after the sweep. Empty if no sweep was due, or if it could not end. */
  CompletionStage<Optional<RegisterEpoch>> maybeRun() {
    CompletionStage<Optional<RegisterEpoch>> used = meta.peek().thenApply(read -> read.filter(RegisterEpoch::exists));
    return ifAnswered(ifAnswered(used, this::maybeBegin), this::run);
  }

  /** Returns the epoch of the sweep. An unfinished one is continued, unless the voters have changed again. */
  private CompletionStage<Optional<RegisterEpoch>> maybeBegin(RegisterEpoch epoch) {
    return meta.seemsOutdated(epoch).thenCompose(isOutdated -> {
      if (isOutdated) {
        return begin(epoch);
      }
      return epoch.isSweeping() ? completedFuture(Optional.of(epoch))
          : hasTombstonesToRemove(epoch).thenCompose(isDue -> isDue ? begin(epoch) : completedFuture(Optional.empty()));
    });
  }

  private CompletionStage<Optional<RegisterEpoch>> begin(RegisterEpoch epoch) {
    return ifAnswered(meta.successorOf(epoch), meta::advance);
  }

  /** While an acceptor is silent, a sweep could remove nothing. */
  private CompletionStage<Boolean> hasTombstonesToRemove(RegisterEpoch epoch) {
    return askAll(epoch.nodes(), epoch, new Question.Count()).thenApply(answers ->
        answers.stream().filter(Answer.Counted.class::isInstance).count() == epoch.acceptors().size()
            && answers.stream().anyMatch(answer -> answer instanceof Answer.Counted(var empty) && empty >= limits.sweepAfter()));
  }

  /** The listing raises the epoch of a quorum. So no write of an earlier epoch can add a name afterwards. */
  private CompletionStage<Optional<RegisterEpoch>> run(RegisterEpoch joint) {
    acceptors.learn(joint);
    CompletionStage<Optional<RegisterEpoch>> ended = ifAnswered(list(joint), names ->
        rewrite(names, joint).thenCompose(isDone -> isDone ? meta.advance(joint.settled()) : completedFuture(Optional.empty())));
    return ifAnswered(ended, settled -> forget(joint, settled).thenApply(_ -> Optional.of(settled)));
  }

  private CompletionStage<Optional<List<ListedName>>> list(RegisterEpoch joint) {
    return Listing.ofAll(acceptors, joint).thenApply(names -> {
      if (names.isEmpty() && acceptors.epoch().equals(joint)) {
        onStuck.accept(joint);
      }
      return names;
    });
  }

  private CompletionStage<Boolean> rewrite(List<ListedName> names, RegisterEpoch joint) {
    if (names.isEmpty()) {
      return completedFuture(true);
    }
    int count = Math.min(names.size(), ROUNDS_AT_ONCE);
    return Asks.gather(names.stream().limit(count).map(listed -> rewrite(listed.name(), joint, TRIES)))
        .thenCompose(done -> done.contains(false) ? completedFuture(false) : rewrite(names.subList(count, names.size()), joint));
  }

  private CompletionStage<Boolean> rewrite(String name, RegisterEpoch joint, int tries) {
    return proposer.rewrite(name).thenCompose(result -> {
      if (result.reply() instanceof RegisterReply.NotApplied) {
        return tries > 1 ? rewrite(name, joint, tries - 1) : completedFuture(false);
      }
      // If another node has ended this sweep, the round has run in a later epoch, whose late messages are not refused.
      result.tombstone().filter(ballot -> ballot.epoch() == joint.number()).ifPresent(ballot -> tombstones.put(name, ballot));
      return completedFuture(true);
    });
  }

  /**
   * An acceptor forgets its promise with the tombstone, so only the new epoch keeps late messages out. The first page is
   * sent even if it is empty, because it makes the nodes that have left drop their tables.
   */
  private CompletionStage<Void> forget(RegisterEpoch joint, RegisterEpoch settled) {
    acceptors.learn(settled);
    SortedMap<String, Ballot> page = new TreeMap<>();
    while (page.size() < Acceptor.PAGE_NAMES && !tombstones.isEmpty()) {
      Map.Entry<String, Ballot> first = tombstones.pollFirstEntry();
      page.put(first.getKey(), first.getValue());
    }
    return askAll(joint.nodes(), settled, new Question.Forget(page))
        .thenCompose(_ -> tombstones.isEmpty() ? completedFuture(null) : forget(joint, settled));
  }

  private CompletionStage<List<Answer>> askAll(List<String> nodes, RegisterEpoch epoch, Question question) {
    return Asks.gather(nodes.stream().map(node -> acceptors.ask(node, epoch, question)))
        .thenApply(replies -> replies.stream().flatMap(Optional::stream).map(AcceptorProtocol.Reply::answer).toList());
  }
}
