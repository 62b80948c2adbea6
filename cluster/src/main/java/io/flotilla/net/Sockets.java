package io.flotilla.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.Props;
import org.apache.pekko.io.Inet;
import org.apache.pekko.io.Tcp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.jdk.javaapi.CollectionConverters;

/** The TCP connections of one actor system, as {@link TcpTap} reports them. Thread-safe. */
final class Sockets implements Extension {
  private static final Logger LOG = LoggerFactory.getLogger(Sockets.class);
  private static final AbstractExtensionId<Sockets> ID = new AbstractExtensionId<>() {
    @Override
    public Sockets createExtension(ExtendedActorSystem system) {
      return new Sockets(system);
    }
  };

  private final ExtendedActorSystem system;
  private final AtomicInteger ports = new AtomicInteger();
  /** By the actor of the connection. */
  private final Map<ActorRef, ConnectionLimit.Place> incoming = new ConcurrentHashMap<>();
  /** With the {@code host:port} that each leads to. */
  private final Map<Socket, String> outgoing = new ConcurrentHashMap<>();
  private final Set<InetAddress> nodes = ConcurrentHashMap.newKeySet();

  private Sockets(ExtendedActorSystem system) {
    this.system = system;
  }

  static Sockets of(ActorSystem system) {
    return ID.get(system);
  }

  /** Puts an {@link Acceptor} between the port of remoting and its handler. */
  Tcp.Bind guarded(Tcp.Bind bind) {
    RemotingLimits limits = RemotingLimits.from(system.settings().config());
    ConnectionLimit limit = new ConnectionLimit(RemotingLimits.MAX_CONNECTIONS, limits::maxConnections, System::nanoTime, nodes::contains);
    Props props = Props.create(Acceptor.class, () -> new Acceptor(bind.handler(), limit, limits.silenceTimeout(), incoming));
    ActorRef acceptor = system.systemActorOf(props, "acceptor-" + ports.incrementAndGet());
    return new Tcp.Bind(acceptor, bind.localAddress(), bind.backlog(), bind.options(), bind.pullMode());
  }

  /** Remembers the machines of these {@code host:port}. Otherwise clients could take the places of a node while it restarts. */
  void favour(Set<String> destinations) {
    outgoing.forEach((socket, to) -> {
      if (destinations.contains(to)) {
        nodes.add(socket.getInetAddress());
      }
    });
  }

  void onHeard(ActorRef connection) {
    ConnectionLimit.Place place = incoming.get(connection);
    if (place != null) {
      place.onHeard();
    }
  }

  List<String> unheardHosts() {
    return incoming.values().stream().filter(place -> !place.isInUse()).map(ConnectionLimit.Place::host)
        .distinct().sorted().toList();
  }

  /** Adds an option that records the socket once it is connected. */
  Tcp.Connect recorded(Tcp.Connect connect) {
    List<Inet.SocketOption> options = new ArrayList<>(CollectionConverters.asJavaCollection(connect.options()));
    options.add(new Inet.AbstractSocketOption() {
      @Override
      public void afterConnect(Socket socket) {
        outgoing.put(socket, connect.remoteAddress().getHostString() + ":" + connect.remoteAddress().getPort());
      }

      // Warnings about an unknown host quote the options. With a hash code in them, none would count as repeated.
      @Override
      public String toString() {
        return "recorded";
      }
    });
    return new Tcp.Connect(connect.remoteAddress(), connect.localAddress(), CollectionConverters.asScala(options).toList(),
        connect.timeout(), connect.pullMode());
  }

  /** The {@code host:port} of each open outgoing connection. */
  Set<String> destinations() {
    outgoing.keySet().removeIf(Socket::isClosed);
    return Set.copyOf(outgoing.values());
  }

  /** Ends the connections to {@code host:port}. Their actors see the end of the stream, and close them. */
  void reset(String destination) {
    outgoing.forEach((socket, to) -> {
      if (to.equals(destination)) {
        reset(socket);
      }
    });
  }

  private static void reset(Socket socket) {
    try {
      socket.setSoLinger(true, 0); // Otherwise the kernel would keep trying to deliver what is queued.
      socket.shutdownOutput();
      socket.shutdownInput();
    } catch (IOException e) {
      LOG.debug("A connection had already ended", e);
    }
  }
}
