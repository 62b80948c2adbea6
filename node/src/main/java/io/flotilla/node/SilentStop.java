package io.flotilla.node;

import io.flotilla.cluster.client.Reconnector;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.artery.ArteryTransport;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Keeps Pekko's remoting from telling Java clients that the node stops. A client of level 1 would never send to this
 * address again, because it lacks the {@link Reconnector}. Remoting has no setting for this, but it tells no system that
 * it has quarantined.
 */
final class SilentStop {
  private SilentStop() {}

  static void register(ActorSystem<?> system) {
    CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "forget-clients", () -> {
      RemoteActorRefProvider provider = (RemoteActorRefProvider) ((ExtendedActorSystem) system.classicSystem()).provider();
      ArteryTransport transport = (ArteryTransport) provider.transport();
      CollectionConverters.asJava(transport.remoteAddresses()).stream()
          .filter(address -> !address.system().equals(NodeSettings.SYSTEM)).forEach(client -> forget(transport, client));
      return CompletableFuture.completedFuture(Done.getInstance());
    });
  }

  private static void forget(ArteryTransport transport, Address client) {
    Option<Object> uid = transport.association(client).associationState().uniqueRemoteAddress().map(known -> known.uid());
    if (uid.isDefined()) {
      transport.quarantine(client, uid, "this node stops", /* harmless= */ true);
    }
  }
}
