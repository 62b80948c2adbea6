package io.flotilla.cluster.client;

import io.flotilla.cluster.ClusterDirectory;
import java.time.Duration;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Lets a client in another JVM reach nodes that have restarted. When an actor system stops cleanly, Pekko's remoting drops
 * all further messages to its address, until a new system there has been greeted. Only an actor selection can greet it.
 * Without this actor, a client would lose each node that stops, and all of them in a rolling restart.
 */
public final class Reconnector {
  /** The actor's only message. */
  public enum Tick { INSTANCE }

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private Reconnector() {}

  /**
   * Creates the actor.
   *
   * @param systemName the name of every node's actor system
   * @param contacts in addition to the nodes in the directory
   */
  public static Behavior<Tick> create(String systemName, Contacts contacts, ClusterDirectory directory) {
    return Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(Tick.INSTANCE, INTERVAL);
      return Behaviors.receive((context, _) -> {
        contacts.togetherWith(directory.latest()).forEach(address ->
            context.getSystem().classicSystem().actorSelection("pekko://%s@%s/user".formatted(systemName, address))
                .tell(new Identify(address), org.apache.pekko.actor.ActorRef.noSender()));
        return Behaviors.same();
      });
    });
  }
}
