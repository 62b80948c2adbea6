package io.flotilla.node.link;

import io.flotilla.cluster.ClusterId;
import io.flotilla.text.Printable;
import io.flotilla.tls.RefusedCertificateException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads one connection to another node. The node that has opened it sends the first {@link Frame.Hello}, and the other one
 * answers with its own. Anything unexpected closes the connection, with one line in the log. Only the connection's thread
 * uses this class.
 */
final class LinkReader extends ByteToMessageDecoder {
  /**
   * What all connections of a node use.
   *
   * @param self the address of this node's actor system
   * @param clusterId empty until the node knows its cluster
   */
  record Shared(String self, Supplier<OptionalLong> clusterId, LinkSettings settings, Inbox inbox) {}

  private static final Logger LOG = LoggerFactory.getLogger(LinkReader.class);

  private final Shared shared;
  private final NodeLink link;
  /** The address that this node has connected to. Empty if the other node has opened the connection. */
  private final Optional<String> called;
  private final Consumer<String> onEstablished;
  /** The other node's address, once its hello has arrived. */
  private Optional<String> other = Optional.empty();
  private boolean hasFailed;

  /** {@code onEstablished} gets the other node's address. It may throw to refuse that node. */
  LinkReader(Shared shared, NodeLink link, Optional<String> called, Consumer<String> onEstablished) {
    this.shared = shared;
    this.link = link;
    this.called = called;
    this.onEstablished = onEstablished;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    called.ifPresent(this::sendHello);
    Future<?> deadline = context.executor().schedule(() -> {
      if (other.isEmpty()) {
        close(context);
      }
    }, shared.settings.silenceTimeout().toNanos(), TimeUnit.NANOSECONDS);
    var _ = context.channel().closeFuture().addListener(_ -> {
      deadline.cancel(false);
      link.onClosed();
    });
  }

  private void sendHello(String to) {
    boolean _ = link.maybeSend(new Frame.Hello(shared.clusterId.get().orElseThrow(), shared.self, to));
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> unused) {
    if (hasFailed) {
      in.skipBytes(in.readableBytes());
      return;
    }
    int maxBytes = Frame.MAX_HEADER_BYTES + (other.isEmpty() ? 0 : shared.settings.maxMessageBytes());
    Optional<Frame.Received> received = Frames.read(in, maxBytes);
    if (received.isEmpty()) {
      other.ifPresent(_ -> link.onPartOfFrame());
      return;
    }
    link.onFrame(received.get().silenceMillis());
    if (other.isEmpty()) {
      onFirstFrame(context, received.get().frame());
    } else {
      onFrame(received.get().frame());
    }
  }

  private void onFirstFrame(ChannelHandlerContext context, Frame frame) {
    if (!(frame instanceof Frame.Hello hello)) {
      throw new CorruptedFrameException("the first frame must be a hello");
    }
    OptionalLong clusterId = shared.clusterId.get();
    if (clusterId.isEmpty()) { // This node is starting, so the other one tries again.
      close(context);
      return;
    }
    throwUnlessExpected(hello, new ClusterId(clusterId.getAsLong()));
    if (called.isEmpty()) {
      sendHello(hello.from());
    }
    onEstablished.accept(hello.from());
    other = Optional.of(hello.from());
  }

  /** Another process may have taken the port since it was announced. */
  private void throwUnlessExpected(Frame.Hello hello, ClusterId own) {
    if (hello.clusterId() != own.value()) {
      throw new CorruptedFrameException("the other node belongs to cluster %s, but this node belongs to cluster %s"
          .formatted(new ClusterId(hello.clusterId()), own));
    }
    if (!hello.to().equals(shared.self) || !hello.from().equals(called.orElse(hello.from()))) {
      throw new CorruptedFrameException("the hello is from %s to %s, but this node is %s%s"
          .formatted(hello.from(), hello.to(), shared.self, called.map(address -> " and has called " + address).orElse("")));
    }
  }

  private void onFrame(Frame frame) {
    switch (frame) {
      case Frame.Message message -> shared.inbox.deliver(other.orElseThrow(), message);
      case Frame.Ping _ -> {
        boolean _ = link.maybeSend(new Frame.Pong());
      }
      case Frame.Pong _ -> { }
      case Frame.Hello _ -> throw new CorruptedFrameException("only the first frame may be a hello");
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    context.executor().execute(link::flush); // This event may occur inside a flush.
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof IdleStateEvent || event instanceof SslCloseCompletionEvent) {
      close(context);
    }
  }

  /** A reset is not logged, because it only means that the other node has stopped. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    Throwable reason = failure instanceof DecoderException && failure.getCause() != null ? failure.getCause() : failure;
    boolean isReported = hasFailed || reason.getCause() instanceof RefusedCertificateException;
    if (!isReported && !(failure instanceof IOException)) {
      LOG.warn("Closed the link with {}: {}", context.channel().remoteAddress(), Printable.line(firstLineOf(reason)));
    }
    close(context);
  }

  /** Netty's message about bytes that are not TLS contains all of them. */
  private static String firstLineOf(Throwable reason) {
    if (reason instanceof NotSslRecordException) {
      return "the other side does not use TLS";
    }
    return Objects.requireNonNullElse(reason.getMessage(), reason.toString()).lines().findFirst().orElse("");
  }

  /** Closes at the front of the pipeline, because TLS would wait for the other side to read its last message. */
  private void close(ChannelHandlerContext context) {
    hasFailed = true;
    ChannelHandlerContext first = context.pipeline().firstContext();
    var _ = first == null ? context.close() : first.close();
  }
}
