package io.flotilla.node;

import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.node.NodeRun.Failure;
import io.flotilla.persistence.FolderLevel;
import io.flotilla.port.loop.EventLoops;
import io.micrometer.core.instrument.Meter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;

/** One start of a node, from the creation of its actor system to its end. A process and an embedded node both use it. Thread-safe. */
public final class RunningNode {
  /** Longer than all phases of an orderly stop together. */
  static final Duration STOP_LIMIT = Duration.ofMinutes(1);

  private final CompletableFuture<Failure> failure = new CompletableFuture<>();
  private final CompletableFuture<NodeWiring> wiring = new CompletableFuture<>();
  private final CompletableFuture<Void> stopping = new CompletableFuture<>();
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private final CompletableFuture<Optional<Failure>> end;
  private final Optional<ActorSystem<NodeGuardian.Command>> system;

  private RunningNode(NodeSettings settings, FolderLevel folder) {
    end = CompletableFuture.anyOf(failure, stopping, stopped)
        .thenCompose(_ -> stopped.copy().completeOnTimeout(null, STOP_LIMIT.toSeconds(), TimeUnit.SECONDS))
        .thenApply(_ -> Optional.ofNullable(failure.getNow(null)));
    Optional<EventLoops> loops = create("the event loops", () -> new EventLoops("flotilla-loop", settings.loopCount()));
    system = loops.flatMap(open ->
        create("the actor system at " + settings.self().address(), () -> NodeGuardian.start(settings, folder, open, failure)));
    system.ifPresent(actors -> actors.tell(new NodeGuardian.WhenStarted(wiring)));
    CompletionStage<?> terminated = system.isPresent() ? system.get().getWhenTerminated() : CompletableFuture.completedFuture(null);
    terminated.handle((_, _) -> loops)
        .thenCompose(open -> open.isPresent() ? open.get().close() : CompletableFuture.completedFuture(null))
        .thenRun(() -> stopped.complete(null));
  }

  /** Begins the start. If it fails, the node ends. The folder must stay open until {@link #stopped}. */
  public static RunningNode start(NodeSettings settings, FolderLevel folder) {
    return new RunningNode(settings, folder);
  }

  private <T> Optional<T> create(String part, Supplier<T> creation) {
    try {
      return Optional.of(creation.get());
    } catch (Exception | LinkageError cannotStart) { // for example, a port in use, no Netty, or Pekko's undeclared TimeoutException
      failure.complete(new Failure(new IllegalStateException("cannot start " + part, cannotStart), false));
      return Optional.empty();
    }
  }

  /** Completes once all parts run and all ports are open. It never completes if the node ends before that. */
  public CompletionStage<?> started() {
    return wiring.minimalCompletionStage();
  }

  /** What {@code /readyz} shows. */
  public CompletionStage<ClusterAdmin.Readiness> readiness() {
    return wiring.thenCompose(NodeWiring::readiness);
  }

  /** What {@code /metrics} shows. */
  public CompletionStage<List<Meter>> meters() {
    return wiring.thenCompose(NodeWiring::meters);
  }

  /** Hands the leaderships over, answers the HTTP requests in progress, and stops. */
  public void stop() {
    stopBy(ActorSystem::terminate);
  }

  /** Stops without those two steps, so the other nodes must find out that this one is gone. */
  public void crash() {
    stopBy(actors -> CoordinatedShutdown.get(actors)
        .run(CoordinatedShutdown.unknownReason(), Optional.of(CoordinatedShutdown.PhaseServiceStop())));
  }

  private void stopBy(Consumer<ActorSystem<?>> step) {
    if (stopping.complete(null) && !hasStopped()) {
      system.ifPresent(step);
    }
  }

  /** Completes when the node has stopped, or has not stopped within {@link #STOP_LIMIT}. Empty unless the node has failed. */
  CompletableFuture<Optional<Failure>> end() {
    return end;
  }

  /** Completes once the actor system and the event loops have stopped. That may be later than {@link #ended}, or never. */
  public CompletionStage<?> stopped() {
    return stopped.minimalCompletionStage();
  }

  boolean hasStopped() {
    return stopped.isDone();
  }

  /** Completes at the same time as {@link #end}. Empty if {@link #stop} or {@link #crash} has stopped the node. */
  public CompletionStage<Optional<IllegalStateException>> ended() {
    return end.thenApply(failed -> {
      if (failed.isPresent()) {
        return Optional.of(new IllegalStateException(Failures.describe(failed.get().cause()), failed.get().cause()));
      }
      if (!hasStopped()) {
        return Optional.of(new IllegalStateException("the node did not stop within %d s".formatted(STOP_LIMIT.toSeconds())));
      }
      return stopping.isDone() ? Optional.empty()
          : Optional.of(new IllegalStateException("the node has stopped after a fatal error, such as a full heap; see the log"));
    });
  }
}
