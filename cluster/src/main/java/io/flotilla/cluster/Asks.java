package io.flotilla.cluster;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** Asks actors. Callbacks run on the actor system's threads. With {@link AskPattern} alone, they would run on the JVM's common pool. */
public final class Asks {
  private Asks() {}

  /** Returns the reply. Fails if there is none within {@code limit}. */
  public static <Q, A> CompletableFuture<A> ask(ActorSystem<?> system, ActorRef<Q> target, Function<ActorRef<A>, Q> question, Duration limit) {
    CompletableFuture<A> answered = new CompletableFuture<>();
    AskPattern.<Q, A>ask(target, question::apply, limit, system.scheduler()).whenCompleteAsync((answer, failure) -> {
      boolean _ = failure == null ? answered.complete(answer) : answered.completeExceptionally(failure);
    }, system.executionContext());
    return answered;
  }

  /** Returns the reply, or empty if there is none within {@code limit}. */
  public static <Q, A> CompletionStage<Optional<A>> maybeAsk(ActorSystem<?> system, ActorRef<Q> target, Function<ActorRef<A>, Q> question,
      Duration limit) {
    return ask(system, target, question, limit).handle((answer, _) -> Optional.ofNullable(answer));
  }

  /** Waits for all replies, and returns them in the same order. */
  public static <T> CompletionStage<List<T>> gather(Stream<CompletionStage<T>> replies) {
    List<CompletableFuture<T>> all = replies.map(CompletionStage::toCompletableFuture).toList();
    return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new)).thenApply(_ -> all.stream().map(CompletableFuture::join).toList());
  }

  /** The same, without the replies that have not come. */
  public static <T> CompletionStage<List<T>> gatherPresent(Stream<CompletionStage<Optional<T>>> replies) {
    return gather(replies).thenApply(all -> all.stream().flatMap(Optional::stream).toList());
  }

  /** Asks for each of the ids at once, and waits for all replies. */
  public static <T> CompletionStage<SortedMap<String, T>> gatherById(Collection<String> ids, Function<String, CompletionStage<T>> ask) {
    return gather(ids.stream().map(id -> ask.apply(id).thenApply(answer -> Map.entry(id, answer)))).thenApply(answers -> {
      SortedMap<String, T> byId = new TreeMap<>();
      answers.forEach(answer -> byId.put(answer.getKey(), answer.getValue()));
      return byId;
    });
  }
}
