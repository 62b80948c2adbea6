package io.flotilla.cluster;

import org.apache.pekko.actor.ActorRefProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.remote.RemoteActorRefProvider;

/**
 * Turns paths into references to actors. Pekko's remoting caches them in the calling thread, and never clears that cache.
 * So only the system's own threads use it. Otherwise an application's thread would keep a stopped system in the heap.
 */
final class PathResolver {
  private final ActorRefProvider provider;
  private final String ownThreadPrefix;

  PathResolver(ActorSystem<?> system) {
    provider = ((ExtendedActorSystem) system.classicSystem()).provider();
    ownThreadPrefix = system.name() + "-";
  }

  <T> ActorRef<T> resolveActorRef(String path) {
    if (provider instanceof RemoteActorRefProvider remote && !Thread.currentThread().getName().startsWith(ownThreadPrefix)) {
      return Adapter.toTyped(remote.internalResolveActorRef(path));
    }
    return Adapter.toTyped(provider.resolveActorRef(path));
  }
}
