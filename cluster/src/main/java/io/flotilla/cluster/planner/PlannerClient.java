package io.flotilla.cluster.planner;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.registry.Registry;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** Asks the planner, from any node. Thread-safe. */
@FunctionalInterface
public interface PlannerClient {
  /** A new overview, which includes all changes of the registry so far. Empty if {@code meta} has no leader. */
  CompletionStage<Optional<Overview>> overview();

  /** A client that asks the planners on all nodes of {@code meta}. Only the active one replies. It asks twice, to outlast an election. */
  static PlannerClient of(ActorSystem<?> system, ClusterDirectory directory, NodeActors actors) {
    PlannerClient once = () -> {
      ClusterView view = directory.latest();
      CompletableFuture<Optional<Overview>> first = new CompletableFuture<>();
      var _ = Asks.gather(view.members().get(Registry.META).stream().flatMap(node -> view.addressOf(node).stream())
          .map(address -> Asks.<Planner.Command, Overview>maybeAsk(system, actors.service(address, Planner.NAME), Planner.GetOverview::new,
              Planner.REPORT_LIMIT.multipliedBy(2)).thenApply(reply -> reply.isPresent() && first.complete(reply))))
          .thenRun(() -> first.complete(Optional.empty()));
      return first;
    };
    return () -> once.overview().thenCompose(reply -> reply.isPresent() ? CompletableFuture.completedFuture(reply) : once.overview());
  }
}
