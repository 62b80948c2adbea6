package io.flotilla.node.link;

import io.flotilla.cluster.SlowDispatcher;
import io.flotilla.cluster.links.LinkProtocol;
import io.flotilla.net.ConnectionLimit;
import io.flotilla.persistence.kryo.KryoSerializer;
import io.flotilla.port.TcpServer;
import io.flotilla.port.loop.EventLoops;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.timeout.IdleStateHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The links of one node. The first message to another node starts an attempt: this node asks for the other's port over
 * remoting, and connects to it. Both nodes then send on that connection. The links close with the node's event loops.
 * Thread-safe.
 */
public final class NodeLinks {
  private static final Logger LOG = LoggerFactory.getLogger(NodeLinks.class);
  private static final Duration ATTEMPT_LIMIT = Duration.ofSeconds(2);
  private static final int BACKLOG = 128;

  private final ActorSystem<?> system;
  private final EventLoops loops;
  private final LinkSettings settings;
  private final KryoSerializer serializer;
  private final LinkTls tls;
  private final LinkReader.Shared shared;
  private final TcpServer server;
  /** By the address of their actor systems. */
  private final Map<String, Destination> destinations = new ConcurrentHashMap<>();
  private volatile boolean isClosed;

  /**
   * Opens the port.
   *
   * @param self the address of this node's actor system, as the other nodes spell it
   * @throws IOException the port cannot be used
   */
  public NodeLinks(ActorSystem<?> system, String self, LinkSettings settings) throws IOException {
    this.system = system;
    this.settings = settings;
    loops = EventLoops.of(system);
    serializer = KryoSerializer.of(system);
    tls = new LinkTls(system, loops.all().handshakes());
    shared = new LinkReader.Shared(self, serializer::stamp, settings, new Inbox(system, this::maybeSend));
    ConnectionLimit limit =
        new ConnectionLimit("links: a third of flotilla.remoting.max-connections", settings::maxConnections, System::nanoTime);
    InetSocketAddress address = new InetSocketAddress(settings.bindHost(), settings.bindPort());
    server = new TcpServer(new TcpServer.Setup(loops.all(), address, BACKLOG, Optional.empty(), Optional.of(limit)), accepted -> {
      serve(accepted.channel(), accepted.channel().localAddress(), Optional.empty(), accepted::keepPlace);
      return accepted.closed();
    });
  }

  /** The actor that announces the port. Spawn it with the name {@link LinkProtocol#NAME}. */
  public Behavior<LinkProtocol.GetLinks> answering() {
    int port = settings.port() == 0 ? server.address().getPort() : settings.port();
    return Behaviors.receiveMessage(question -> {
      SortedMap<String, Boolean> ways = new TreeMap<>();
      destinations.keySet().forEach(address -> probe(address).ifPresent(isLinked -> ways.put(address, isLinked)));
      question.replyTo().tell(new LinkProtocol.Links(port, ways));
      return Behaviors.same();
    });
  }

  /**
   * Whether the link to a node works. Empty if this node has not sent to it recently. A missing link is tried again.
   * Otherwise two nodes that rarely talk would be reported for minutes after their firewall was opened.
   */
  public Optional<Boolean> probe(String address) {
    Destination destination = destinations.get(address);
    if (destination == null) {
      return Optional.empty();
    }
    Optional<Boolean> isLinked = destination.isLinked(settings.silenceTimeout().dividedBy(2));
    if (isLinked.isPresent() && destination.openLink().isEmpty()) {
      maybeConnect(address, destination);
    }
    return isLinked;
  }

  /**
   * Sends a message to the actor with this path on another node.
   *
   * @return false if nothing was sent, so that the caller must use remoting
   */
  boolean maybeSend(String address, String receiver, Object message) {
    if (address.equals(shared.self())) {
      return false;
    }
    Destination destination = destinationAt(address);
    Optional<NodeLink> link = destination.linkForMessage();
    if (link.isEmpty()) {
      maybeConnect(address, destination);
      return false;
    }
    if (!link.get().maySend()) {
      return false;
    }
    byte[] content = serializer.toMessage(message);
    return content.length <= settings.maxMessageBytes()
        && link.get().maybeSend(new Frame.Message(receiver, ByteBuffer.wrap(content)));
  }

  /** Closes the port, and opens no more links. Netty would log an error for a connection that begins while the loops end. */
  public CompletionStage<Void> close() {
    isClosed = true;
    return server.close();
  }

  private Destination destinationAt(String address) {
    return destinations.computeIfAbsent(address, _ -> new Destination());
  }

  /** Connects on a thread that may wait for DNS. */
  private void maybeConnect(String address, Destination destination) {
    if (serializer.stamp().isPresent() && destination.maybeBeginAttempt(System.nanoTime())) {
      Executor mayBlock = SlowDispatcher.of(system);
      var _ = LinkProtocol.ask(system, address, ATTEMPT_LIMIT)
          .thenComposeAsync(answer -> answer.map(links -> connect(address, links.port()))
              .orElseGet(() -> CompletableFuture.completedFuture(null)), mayBlock)
          .whenComplete((_, _) -> destination.onAttemptEnded());
    }
  }

  /** The result completes when the connection has failed or closed. */
  private CompletableFuture<Void> connect(String address, int port) {
    InetSocketAddress target = new InetSocketAddress(address.substring(0, address.lastIndexOf(':')), port);
    if (isClosed) {
      return CompletableFuture.completedFuture(null);
    }
    Bootstrap bootstrap = new Bootstrap().group(loops.all().loops()).channel(NioSocketChannel.class)
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) ATTEMPT_LIMIT.toMillis())
        .handler(new ChannelInitializer<SocketChannel>() {
          @Override
          protected void initChannel(SocketChannel channel) {
            serve(channel, target, Optional.of(address), () -> {});
          }
        });
    CompletableFuture<Void> ended = new CompletableFuture<>();
    ChannelFuture connecting = bootstrap.connect(target);
    var _ = connecting.addListener(_ -> {
      if (connecting.isSuccess()) {
        var _ = connecting.channel().closeFuture().addListener(_ -> ended.complete(null));
        return;
      }
      ended.complete(null);
      if (destinationAt(address).onAttemptFailed()) {
        LOG.info("Cannot open a link to port {} of the node at {}, so messages use remoting: {}", port, address,
            connecting.cause().toString());
      }
    });
    return ended;
  }

  /** {@code called} is the other node's address if this node opens the connection. */
  private void serve(SocketChannel channel, InetSocketAddress port, Optional<String> called, Runnable onEstablished) {
    Runnable verifyTls = tls.addTo(channel, port, called.isPresent());
    NodeLink link = new NodeLink(channel, settings, loops.isHeld(channel.eventLoop()));
    LinkReader reader = new LinkReader(shared, link, called, other -> {
      verifyTls.run();
      onEstablished.run();
      boolean hasLowerAddress = shared.self().compareTo(other) < 0;
      destinationAt(other).onEstablished(link, called.isPresent() == hasLowerAddress);
    });
    channel.pipeline().addLast(new IdleStateHandler(settings.silenceTimeout().toNanos(), 0, 0, TimeUnit.NANOSECONDS), reader);
  }
}
