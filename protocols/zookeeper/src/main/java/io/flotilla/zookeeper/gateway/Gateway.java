package io.flotilla.zookeeper.gateway;

import io.flotilla.cluster.node.NodeContext;
import io.flotilla.port.budget.User;
import io.flotilla.traffic.RequestListener;
import io.flotilla.zookeeper.wire.Identity;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** Serves the connections of one node. Thread-safe. */
public final class Gateway {
  private static final String ACTOR_NAME = "zookeeper-gateway";

  private final GatewaySettings settings;
  private final RequestListener requests;
  private final ActorRef<GatewayActor.Command> actor;
  private final AtomicReference<Status> status = new AtomicReference<>(new Status(0, 0, 0));

  /**
   * The gateway's numbers, at most a tenth of a second old.
   *
   * @param feedLag by how many zxids the feed is behind the newest answer
   */
  public record Status(int connections, int watches, long feedLag) {}

  private Gateway(NodeContext node, GatewaySettings settings, InstantSource wallClock, GatewayEvents events) {
    this.settings = settings;
    requests = node.requests();
    actor = node.spawnOnLoops(GatewayActor.create(node, settings, wallClock, events, status::set), ACTOR_NAME);
  }

  public static Gateway start(NodeContext node, GatewaySettings settings, InstantSource wallClock, GatewayEvents events) {
    return new Gateway(node, settings, wallClock, events);
  }

  /** For whom a connection with these identities holds memory. */
  public User userOf(List<Identity> identities) {
    return settings.userOf(identities);
  }

  /** The port reports here what it refuses without the gateway. */
  public RequestListener requests() {
    return requests;
  }

  /** Begins a connection. The following calls for one socket must come in order. */
  public void accepted(ClientSocket socket) {
    actor.tell(new GatewayActor.Accepted(socket));
  }

  /** Passes on frames without their lengths. The first frame of a socket is its handshake. */
  public void received(ClientSocket socket, List<byte[]> frames) {
    actor.tell(new GatewayActor.Received(socket, List.copyOf(frames)));
  }

  /** Reports that the unsent bytes have fallen to {@link ClientSocket#BUSY_BYTES} or less. */
  public void drained(ClientSocket socket) {
    actor.tell(new GatewayActor.Drained(socket));
  }

  /**
   * Reports that the client or the network has closed the socket. The gateway applies the writes that have arrived, and then calls
   * {@link ClientSocket#close}. Until then, the socket must count their memory.
   */
  public void disconnected(ClientSocket socket) {
    actor.tell(new GatewayActor.Disconnected(socket));
  }

  /** Reports that the node has closed the socket. Its waiting requests are dropped. */
  public void closed(ClientSocket socket) {
    actor.tell(new GatewayActor.Closed(socket));
  }

  /** Finds this node's clients that have one of the sessions. {@code answer} runs in the gateway's actor. */
  public void findClients(List<Long> sessionIds, Consumer<List<SessionClient>> answer) {
    actor.tell(new GatewayActor.ListClients(Set.copyOf(sessionIds), answer));
  }

  public Status status() {
    return status.get();
  }
}
