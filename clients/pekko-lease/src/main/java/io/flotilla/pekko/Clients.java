package io.flotilla.pekko;

import io.flotilla.client.Flotilla;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.apache.pekko.Done;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.dispatch.Dispatchers;

/** The clients of an actor system. All leases with the same store and credentials share one. Thread-safe. */
final class Clients implements Extension {
  static final AbstractExtensionId<Clients> ID = new AbstractExtensionId<>() {
    @Override
    public Clients createExtension(ExtendedActorSystem system) {
      Clients clients = new Clients(system.dispatchers().lookup(Dispatchers.DefaultBlockingDispatcherId()));
      CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
          "flotilla-lease-releases", clients::afterReleases);
      system.registerOnTermination((Runnable) clients::close);
      return clients;
    }
  };

  private final Executor blocking;
  private final Map<StoreSettings, CompletableFuture<Flotilla>> clients = new HashMap<>();
  private final Set<CompletionStage<?>> releases = ConcurrentHashMap.newKeySet();
  private boolean isClosed;

  private Clients(Executor blocking) {
    this.blocking = blocking;
  }

  /** After a failure it tries again, because a missing file may have appeared. */
  synchronized CompletableFuture<Flotilla> of(StoreSettings store) {
    if (isClosed) {
      return CompletableFuture.failedFuture(new IllegalStateException("the actor system has terminated"));
    }
    return clients.compute(store, (key, known) -> known == null || known.isCompletedExceptionally()
        ? CompletableFuture.supplyAsync(store::newClient, blocking) : known).copy();
  }

  /** Delays the shutdown until the release has ended. Otherwise the next owner would have to wait for the TTL. */
  void onReleasing(CompletionStage<?> release) {
    releases.add(release);
    release.whenComplete((result, failure) -> releases.remove(release));
  }

  private CompletableFuture<Done> afterReleases() {
    return CompletableFuture.allOf(releases.stream().map(CompletionStage::toCompletableFuture).toArray(CompletableFuture<?>[]::new))
        .handle((result, failure) -> Done.done());
  }

  /** Locks that are still held expire. Releasing the resolver's lock early could let both sides of a split win. */
  private void close() {
    synchronized (this) {
      isClosed = true;
    }
    for (CompletionStage<Flotilla> client : clients.values()) {
      client.thenAccept(Flotilla::close);
    }
  }
}
