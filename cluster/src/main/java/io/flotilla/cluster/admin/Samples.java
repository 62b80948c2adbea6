package io.flotilla.cluster.admin;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.NodeActors;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The recent load of all nodes. Each node keeps its own samples in memory. Thread-safe. */
public final class Samples {
  /** The actor's name under the user guardian. */
  public static final String NAME = "samples";

  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final long KEPT = Duration.ofMinutes(15).dividedBy(INTERVAL);
  private static final Duration ASK_LIMIT = Duration.ofMillis(500);

  /** Rate and latency are those of HTTP requests for keys. The time is that of the node's wall clock. */
  public record Sample(long timeMillis, double requestsPerSecond, double p99Millis, Heap heap, Disk disk) {}

  public record Heap(long usedBytes, long maxBytes) {}

  public record Disk(long freeBytes, long totalBytes) {}

  public record OfNode(String id, boolean answered, List<Sample> samples) {}

  public sealed interface Command {}

  public record GetSamples(long afterMillis, ActorRef<OfNode> replyTo) implements Command {}

  private enum Tick implements Command { INSTANCE }

  private final ActorSystem<?> system;
  private final ClusterDirectory directory;
  private final NodeActors actors;

  public Samples(ActorSystem<?> system, ClusterDirectory directory, NodeActors actors) {
    this.system = system;
    this.directory = directory;
    this.actors = actors;
  }

  /** The actor that takes and keeps the samples of one node. */
  public static Behavior<Command> keep(String node, Supplier<Sample> measure) {
    return Behaviors.withTimers(timers -> {
      Deque<Sample> kept = new ArrayDeque<>(List.of(measure.get()));
      timers.startTimerWithFixedDelay(Tick.INSTANCE, INTERVAL);
      return Behaviors.receiveMessage(command -> {
        switch (command) {
          case Tick _ -> kept.add(measure.get());
          case GetSamples(var after, var replyTo) -> replyTo.tell(new OfNode(node, true, kept.stream().filter(sample -> sample.timeMillis > after).toList()));
        }
        if (kept.size() > KEPT) {
          kept.remove();
        }
        return Behaviors.same();
      });
    });
  }

  public CompletionStage<List<OfNode>> after(long millis) {
    return Asks.gather(directory.latest().addresses().entrySet().stream().map(node ->
        Asks.<Command, OfNode>maybeAsk(system, actors.service(node.getValue(), NAME), replyTo -> new GetSamples(millis, replyTo), ASK_LIMIT)
            .thenApply(answer -> answer.orElse(new OfNode(node.getKey(), false, List.of())))));
  }
}
