package io.flotilla.files.process;

import io.flotilla.files.namespace.ChunkPort;
import io.flotilla.files.platform.ChunkNetwork;
import io.flotilla.files.platform.Link;
import io.flotilla.files.platform.Threads;
import io.flotilla.net.ConnectionLimit;
import io.flotilla.tls.NodeSockets;
import io.flotilla.tls.TlsFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The chunk port on TCP. With TLS, both sides need a node's certificate. */
public final class SocketNetwork implements ChunkNetwork {
  private static final Logger LOG = LoggerFactory.getLogger(SocketNetwork.class);
  private static final Duration LOOK_INTERVAL = Duration.ofMillis(250);
  private static final Duration HANDSHAKE_LIMIT = Duration.ofSeconds(10);
  private static final int BACKLOG = 512;

  /**
   * Where the port listens.
   *
   * @param host the name at which other nodes reach it
   * @param port 0: any free port
   * @param maxConnections each has a thread and up to 320 KiB of heap, and may have a file and a connection to a successor
   * @param hostOf the host at which to connect to another node's port
   */
  public record Settings(String host, String bindHost, int port, Optional<TlsFiles> tls, int maxConnections,
      Function<ChunkPort, String> hostOf) {
    /** Connects to the announced hosts. */
    public Settings(String host, String bindHost, int port, Optional<TlsFiles> tls, int maxConnections) {
      this(host, bindHost, port, tls, maxConnections, ChunkPort::host);
    }
  }

  private final Settings settings;
  private final Threads threads;
  private final ServerSocket server;
  private final ConnectionLimit limit;
  private final Set<SocketLink> links = ConcurrentHashMap.newKeySet();

  private SocketNetwork(Settings settings, Threads threads, ServerSocket server) {
    this.settings = settings;
    this.threads = threads;
    this.server = server;
    this.limit = new ConnectionLimit("the chunk port", settings::maxConnections, System::nanoTime);
  }

  /** Throws if the host is not an address of this machine, or the port is in use. */
  public static SocketNetwork listen(Settings settings, Threads threads) throws IOException {
    SocketNetwork network =
        new SocketNetwork(settings, threads, new ServerSocket(settings.port, BACKLOG, InetAddress.getByName(settings.bindHost)));
    threads.start("timeouts", network::closeStuckLinks);
    return network;
  }

  private void closeStuckLinks() {
    while (!server.isClosed()) {
      threads.sleep(LOOK_INTERVAL);
      links.removeIf(SocketLink::closeIfStuck);
    }
  }

  @Override
  public String host() {
    return settings.host;
  }

  @Override
  public int port() {
    return server.getLocalPort();
  }

  @Override
  public int maxConnections() {
    return settings.maxConnections;
  }

  @Override
  public void serve(Consumer<Link> handler) {
    threads.start("chunk port", () -> {
      while (!server.isClosed()) {
        try {
          admit(server.accept(), handler);
        } catch (IOException failure) { // For example, the process has no file left.
          threads.sleep(LOOK_INTERVAL);
          LOG.warn("Cannot accept a connection of the chunk port, and will try again: {}", failure.toString());
        }
      }
    });
  }

  private void admit(Socket socket, Consumer<Link> handler) {
    ConnectionLimit.Place place = limit.admit((InetSocketAddress) socket.getRemoteSocketAddress(), () -> SocketLink.close(socket));
    threads.start("connection", () -> {
      try (socket) {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) HANDSHAKE_LIMIT.toMillis());
        Socket layered = settings.tls.isEmpty() ? socket : NodeSockets.ofServer(settings.tls.get(), socket, true);
        handler.accept(track(socket, layered, place::onHeard));
      } catch (IOException failure) {
        LOG.debug("A connection of the chunk port has ended at once", failure);
      } finally {
        place.release();
      }
    });
  }

  @Override
  public Link connect(ChunkPort port, Duration timeLimit) throws IOException {
    String host = settings.hostOf.apply(port);
    Socket socket = new Socket(java.net.Proxy.NO_PROXY);
    try {
      socket.connect(new InetSocketAddress(host, port.port()), (int) timeLimit.toMillis());
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(Math.clamp(timeLimit.toMillis(), 1, Integer.MAX_VALUE));
      return track(socket, settings.tls.isEmpty() ? socket : NodeSockets.ofClient(settings.tls.get(), socket, host), () -> {});
    } catch (IOException failure) {
      socket.close();
      throw failure;
    }
  }

  private Link track(Socket plain, Socket layered, Runnable onHeard) throws IOException {
    SocketLink link = new SocketLink(plain, layered, onHeard);
    links.add(link);
    if (server.isClosed()) {
      throw new SocketException("the node is stopping");
    }
    return link;
  }

  @Override
  public void close() {
    SocketLink.close(server);
    links.forEach(SocketLink::close);
  }
}
