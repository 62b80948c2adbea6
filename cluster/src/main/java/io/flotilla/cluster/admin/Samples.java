package io.flotilla.cluster.admin;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.NodeAnswer;
import io.flotilla.cluster.NodeQuestions;
import io.flotilla.cluster.NodeQuestions.Target;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The recent load of all nodes. Each node keeps its own samples in memory, and a copy of some others', which outlasts
 * their processes. Thread-safe.
 */
public final class Samples {
  /** The actor's name under the user guardian. */
  public static final String NAME = "samples";

  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final long KEPT = Duration.ofMinutes(15).dividedBy(INTERVAL);
  private static final Duration OVERLAP = INTERVAL.multipliedBy(3);
  private static final int COPIED_NODES = 9;
  private static final Target<GetSamples, OfNode> KEEPER = Target.always(NAME, Duration.ofMillis(500));

  /** Rate and latency are those of HTTP requests for keys. The time is that of the node's wall clock. */
  public record Sample(long timeMillis, double requestsPerSecond, double p99Millis, Heap heap, Disk disk) {}

  public record Heap(long usedBytes, long maxBytes) {}

  public record Disk(long freeBytes, long totalBytes) {}

  public record OfNode(String id, boolean answered, List<Sample> samples) {}

  public sealed interface Command {}

  public record GetSamples(long afterMillis, ActorRef<OfNode> replyTo) implements Command {}

  private enum Tick implements Command { INSTANCE }

  private final NodeQuestions questions;
  private final Map<String, List<Sample>> copies = new ConcurrentHashMap<>();

  public Samples(NodeQuestions questions) {
    this.questions = questions;
  }

  /** The actor that takes and keeps the samples of one node. */
  public static Behavior<Command> keep(String node, Supplier<Sample> measure) {
    return Behaviors.withTimers(timers -> {
      Deque<Sample> kept = new ArrayDeque<>(List.of(measure.get()));
      timers.startTimerWithFixedDelay(Tick.INSTANCE, INTERVAL);
      return Behaviors.receiveMessage(command -> {
        switch (command) {
          case Tick _ -> {
            Sample now = measure.get();
            kept.removeIf(sample -> sample.timeMillis >= now.timeMillis); // The clock was set back.
            kept.add(now);
          }
          case GetSamples(var after, var replyTo) -> replyTo.tell(new OfNode(node, true, kept.stream().filter(sample -> sample.timeMillis > after).toList()));
        }
        if (kept.size() > KEPT) {
          kept.remove();
        }
        return Behaviors.same();
      });
    });
  }

  /** Copies the new samples of the nodes that follow this one by id, at an interval. */
  public void startCopying(String self) {
    questions.system().scheduler().scheduleWithFixedDelay(INTERVAL, INTERVAL.multipliedBy(2),
        () -> Background.watch("The copying of samples", copy(successorsOf(self))), questions.system().executionContext());
  }

  private Set<String> successorsOf(String self) {
    SortedMap<String, String> all = questions.directory().latest().addresses();
    return Stream.concat(all.tailMap(self).keySet().stream(), all.headMap(self).keySet().stream()).limit(COPIED_NODES)
        .collect(Collectors.toSet());
  }

  /** The samples of each node. Those of a node that does not answer end when it last did. */
  public CompletionStage<List<OfNode>> after(long millis) {
    return copy(questions.directory().latest().addresses().keySet()).thenApply(nodes -> nodes.stream()
        .map(node -> new OfNode(node.id, node.answered, node.samples.stream().filter(sample -> sample.timeMillis > millis).toList())).toList());
  }

  private CompletionStage<List<OfNode>> copy(Set<String> wanted) {
    Map<String, String> addresses = questions.directory().latest().addresses();
    copies.keySet().retainAll(addresses.keySet());
    return Asks.gather(addresses.entrySet().stream().filter(node -> wanted.contains(node.getKey())).map(node -> {
      // A copy may end in the future, if the node's clock was wrong.
      long afterMillis = Math.min(lastMillisOf(copies.getOrDefault(node.getKey(), List.of())), System.currentTimeMillis() - OVERLAP.toMillis());
      return questions.ask(node.getKey(), KEEPER, replyTo -> new GetSamples(afterMillis, replyTo)).thenApply(NodeAnswer::ifAnswered)
          .thenApply(answer -> new OfNode(node.getKey(), answer.isPresent(),
              copies.merge(node.getKey(), answer.map(OfNode::samples).orElse(List.of()), Samples::joined)));
    }));
  }

  private static List<Sample> joined(List<Sample> copy, List<Sample> answer) {
    long firstMillis = answer.isEmpty() ? Long.MAX_VALUE : answer.getFirst().timeMillis;
    List<Sample> all = Stream.concat(copy.stream().filter(sample -> sample.timeMillis < firstMillis), answer.stream()).toList();
    return all.subList((int) Math.max(0, all.size() - KEPT), all.size());
  }

  private static long lastMillisOf(List<Sample> samples) {
    return samples.isEmpty() ? 0 : samples.getLast().timeMillis;
  }
}
