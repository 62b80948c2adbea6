package io.flotilla.net;

import java.time.Duration;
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
  private final ConnectionLimit limit;
  private final Duration timeout;
  private final Map<ActorRef, ConnectionLimit.Place> places;

  /** A connection that sends no byte for the timeout is closed. {@code places} gets the open connections. */
  Acceptor(ActorRef handler, ConnectionLimit limit, Duration timeout, Map<ActorRef, ConnectionLimit.Place> places) {
    this.handler = handler;
    this.limit = limit;
    this.timeout = timeout;
    this.places = places;
  }

  @Override
  public void preStart() {
    getContext().watch(handler);
    getTimers().startTimerWithFixedDelay(Look.INSTANCE, Look.INSTANCE, timeout.dividedBy(LOOKS_PER_TIMEOUT));
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(Tcp.Connected.class, this::onConnected)
        .match(Look.class, _ -> limit.closeSilent(timeout))
        .match(Terminated.class, ended -> onTerminated(ended.actor()))
        .build();
  }

  private void onConnected(Tcp.Connected connected) {
    ActorRef connection = getSender();
    places.put(connection, limit.admit(connected.remoteAddress(), () -> connection.tell(TcpMessage.close(), ActorRef.noSender())));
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
