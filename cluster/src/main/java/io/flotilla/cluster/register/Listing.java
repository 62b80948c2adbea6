package io.flotilla.cluster.register;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.register.AcceptorProtocol.Answer;
import io.flotilla.cluster.register.AcceptorProtocol.ListedName;
import io.flotilla.cluster.register.AcceptorProtocol.Question;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BinaryOperator;

/**
 * Collects the names of the acceptors, page by page. For each name it keeps the entry with the highest ballot. A result is
 * in ascending order, or empty if no quorum has sent all of its pages. Thread-safe.
 */
final class Listing {
  private final Acceptors acceptors;
  private final RegisterEpoch epoch;
  private final SortedMap<String, ListedName> names = new TreeMap<>();
  private final Set<AcceptorId> complete = new HashSet<>();

  private Listing(Acceptors acceptors, RegisterEpoch epoch) {
    this.acceptors = acceptors;
    this.epoch = epoch;
  }

  /** Ends with the first quorum, so a dead node causes no pause. */
  static CompletionStage<Optional<List<ListedName>>> ofQuorum(Acceptors acceptors, RegisterEpoch epoch) {
    Listing listing = new Listing(acceptors, epoch);
    CompletableFuture<Optional<List<ListedName>>> early = new CompletableFuture<>();
    return listing.readAll(() -> listing.result().ifPresent(names -> early.complete(Optional.of(names))))
        .applyToEither(early, result -> result);
  }

  /** Waits for all acceptors that answer, so it also finds the names that only one of them has. */
  static CompletionStage<Optional<List<ListedName>>> ofAll(Acceptors acceptors, RegisterEpoch epoch) {
    return new Listing(acceptors, epoch).readAll(() -> { });
  }

  private CompletionStage<Optional<List<ListedName>>> readAll(Runnable afterEachNode) {
    return Asks.gather(epoch.nodes().stream().map(node -> read(node, "").thenRun(afterEachNode))).thenApply(_ -> result());
  }

  private CompletionStage<Void> read(String node, String after) {
    return acceptors.ask(node, epoch, new Question.ListNames(after)).thenCompose(reply -> {
      if (reply.isEmpty() || !(reply.get().answer() instanceof Answer.Names page)) {
        return completedFuture(null);
      }
      add(reply.get().from(), page);
      return page.hasMore() ? read(node, page.names().getLast().name()) : completedFuture(null);
    });
  }

  private synchronized void add(AcceptorId from, Answer.Names page) {
    page.names().forEach(entry -> names.merge(entry.name(), entry, BinaryOperator.maxBy(Comparator.comparing(ListedName::accepted))));
    if (!page.hasMore()) {
      complete.add(from);
    }
  }

  private synchronized Optional<List<ListedName>> result() {
    return epoch.isQuorum(complete::contains) ? Optional.of(List.copyOf(names.values())) : Optional.empty();
  }
}
