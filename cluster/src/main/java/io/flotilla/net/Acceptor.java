package io.flotilla.net;

import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Terminated;
import org.apache.pekko.io.Tcp;
import org.apache.pekko.io.TcpMessage;

/**
 * Counts each new connection of a port, and passes it on to the port's handler. The bytes do not go through this actor. It is a classic actor,
 * because Pekko's TCP names a connection by the sender of a message.
 */
final class Acceptor extends AbstractActorWithTimers {
  private enum Look { INSTANCE }

  private static final int LOOKS_PER_TIMEOUT = 5;

  private final ActorRef handler;
  private final PortRules rules;
  private final Map<ActorRef, ConnectionLimit.Place> places;

  /** {@code tapped} gets the connections whose bytes count. */
  Acceptor(ActorRef handler, PortRules rules, Map<ActorRef, ConnectionLimit.Place> tapped) {
    this.handler = handler;
    this.rules = rules;
    this.places = rules.countsBytes() ? tapped : new HashMap<>();
  }

  @Override
  public void preStart() {
    getContext().watch(handler);
    getTimers().startTimerWithFixedDelay(Look.INSTANCE, Look.INSTANCE, rules.timeout().dividedBy(LOOKS_PER_TIMEOUT));
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(Tcp.Connected.class, this::onConnected)
        .match(Look.class, _ -> rules.limit().closeSilent(rules.timeout()))
        .match(Terminated.class, ended -> onTerminated(ended.actor()))
        .build();
  }

  private void onConnected(Tcp.Connected connected) {
    ActorRef connection = getSender();
    places.put(connection, rules.limit().admit(connected.remoteAddress(), () -> connection.tell(TcpMessage.close(), ActorRef.noSender())));
    getContext().watch(connection);
    handler.tell(connected, connection);
  }

  private void onTerminated(ActorRef actor) {
    if (actor.equals(handler)) {
      getContext().stop(getSelf());
    } else {
      places.remove(actor).release();
    }
  }
}
