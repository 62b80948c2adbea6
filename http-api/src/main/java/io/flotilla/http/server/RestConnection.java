package io.flotilla.http.server;

import io.flotilla.http.Answers;
import io.flotilla.http.CallMemory;
import io.flotilla.http.Content;
import io.flotilla.http.HttpSettings;
import io.flotilla.http.Problem;
import io.flotilla.http.RefusedException;
import io.flotilla.http.Request;
import io.flotilla.http.Response;
import io.flotilla.port.Link;
import io.flotilla.port.PacedTasks;
import io.flotilla.port.budget.FairBudget;
import io.flotilla.traffic.ClientAddress;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the requests of one connection, one at a time. While a request is in progress, the socket is read only until further bytes have
 * arrived. So a client that sends without reading holds one read and one write. Only the connection's thread uses this class.
 */
final class RestConnection extends ChannelInboundHandlerAdapter implements IncomingBody.Source {
  /** What all connections of a server use. */
  record Shared(HttpSettings settings, Api api, Connections connections, DiscardPace pace, FairBudget budget, PacedTasks tasks) {
    Shared(HttpSettings settings, Api api, Connections connections, DiscardPace pace, FairBudget budget) {
      this(settings, api, connections, pace, budget, new PacedTasks());
    }
  }

  private static final Logger LOG = LoggerFactory.getLogger(RestConnection.class);
  /** For the handshake and the head of the first request. The idle timeout would begin again with each byte. */
  private static final Duration FIRST_REQUEST_LIMIT = Duration.ofSeconds(20);
  /** After the last response, the client gets this time to read it. Closing a socket with unread bytes could destroy it (RFC 9112 §9.6). */
  private static final Duration LINGER = Duration.ofSeconds(2);
  /** Meanwhile the socket is read, to see its end. This limit keeps a flood of refused requests from taking the thread. */
  private static final long MAX_LINGER_BYTES = 1 << 20;
  /** One read may have hundreds of requests that are answered at once. The loop's other work must not wait for them all. */
  private static final int REQUESTS_PER_TURN = 8;

  private final Link link;
  private final ClientAddress client;
  private final Shared shared;
  private final Connections connections;
  private final RequestParser parser;
  private final Executor thread;
  private final ConnectionState state;
  /** Of the request in progress. */
  private Optional<IncomingBody> body = Optional.empty();
  private Optional<ResponseWriter> writer = Optional.empty();
  /** Other threads read it, to find an idle connection. */
  private volatile boolean isBusy;
  /** From its first request until its last response, the connection counts towards the limit, if that has room. */
  private boolean isCounted;
  private boolean isAdvancing;
  private boolean awaitsTurn;
  private boolean isLingering;
  private long droppedBytes;

  RestConnection(Link link, Shared shared) {
    this.link = link;
    this.client = ClientAddress.of(link.peer());
    this.shared = shared;
    this.connections = shared.connections;
    this.thread = shared.tasks.on(link.channel().eventLoop());
    this.state = new ConnectionState(link, client, thread, connections.holdings().newHolding(() -> !isBusy, link::closeSoon));
    HttpSettings settings = shared.settings;
    this.parser = new RequestParser(settings.protocol(), Math.max(settings.maxValueBytes(), settings.maxBatchBytes()));
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    connections.opened();
    link.setDeadline(FIRST_REQUEST_LIMIT, link::closeNow);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    if (isLingering) {
      drop((ByteBuf) bytes);
      return;
    }
    parser.add((ByteBuf) bytes);
    advance();
    parser.shrink();
  }

  private void drop(ByteBuf bytes) {
    droppedBytes += bytes.readableBytes();
    bytes.release();
    updateReading();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof IdleStateEvent) {
      link.closeNow();
    } else if (event instanceof ChannelInputShutdownEvent || event instanceof SslCloseCompletionEvent) {
      state.onInputEnded();
      if (isLingering) {
        link.closeNow();
      }
      advance();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    state.onInputEnded();
    body.ifPresent(IncomingBody::feed);
    writer.ifPresent(ResponseWriter::abort);
    parser.close();
    dismiss();
    connections.closed();
  }

  private void dismiss() {
    if (isCounted) {
      isCounted = false;
      state.setCounted(false);
      connections.dismiss();
    }
  }

  /** A reset or a failed handshake is not logged. Otherwise any client could fill the disk. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (!(cause instanceof IOException || cause instanceof DecoderException)) {
      LOG.error("The connection from {} has failed", link.peer(), cause);
    }
    link.closeNow();
  }

  @Override
  public boolean hasEnded() {
    return !state.awaitsResponse();
  }

  /** A request may be answered at once, which calls this method again. The loop serves the next one, so the stack does not grow. */
  @Override
  public void advance() {
    if (isAdvancing) {
      return;
    }
    isAdvancing = true;
    try {
      body.ifPresent(IncomingBody::feed);
      beginSome();
    } finally {
      isAdvancing = false;
    }
    updateReading();
  }

  private void beginSome() {
    for (int count = 0; !isBusy && !awaitsTurn && link.channel().isOpen(); count++) {
      if (count == REQUESTS_PER_TURN) {
        awaitsTurn = true;
        PacedTasks.inNextTurn(link.channel().eventLoop(), () -> thread.execute(this::onTurn));
      } else if (!maybeBegin()) {
        return;
      }
    }
  }

  private void onTurn() {
    awaitsTurn = false;
    try {
      advance();
    } catch (RuntimeException bug) {
      link.channel().pipeline().fireExceptionCaught(bug);
    }
  }

  private void updateReading() {
    boolean takesBytes = !isBusy || !parser.hasPendingBytes() || body.filter(IncomingBody::isWanted).isPresent();
    boolean hasRoom = takesBytes && !awaitsTurn;
    link.channel().config().setAutoRead(isLingering ? droppedBytes < MAX_LINGER_BYTES : hasRoom);
  }

  /** Returns false if the next head is incomplete. */
  private boolean maybeBegin() {
    Optional<RequestParser.Head> head;
    try {
      head = parser.nextHead();
    } catch (RefusedException malformed) {
      refuseAndClose(malformed.problem());
      return false;
    }
    if (head.isEmpty() && hasEnded()) {
      onLastRequestServed();
    }
    head.ifPresent(this::begin);
    return head.isPresent();
  }

  private void onLastRequestServed() {
    if (parser.isInsideHead()) {
      refuseAndClose(Problem.badRequest("head: the connection has ended before the empty line after the headers"));
    } else {
      finish();
    }
  }

  private void refuseAndClose(Problem problem) {
    isBusy = true;
    connections.busy();
    Response refusal = shared.api.newReport(client).onAnswered(0, Answers.problem(problem), true);
    write(refusal, newMemory(), new ResponseWriter.Framing(false, false, false));
  }

  private void begin(RequestParser.Head head) {
    isBusy = true;
    connections.busy();
    IncomingBody incoming = new IncomingBody(head.message(), link, this, parser, shared.settings);
    IncomingRequest request = new IncomingRequest(head, incoming, newMemory(), link, shared.api.newReport(client), state);
    if (!isCounted) {
      onFirstRequest(request);
    }
    body = Optional.of(request.body());
    Function<Request, CompletionStage<Response>> handler = isCounted ? shared.api::handle : this::handleBeyondLimit;
    var _ = CompletableFuture.completedFuture(request).thenCompose(handler)
        .whenComplete((response, bug) -> deliver(request, bug == null ? response : Api.failed(request, bug)));
  }

  /** New connections may displace one beyond the limit. Otherwise refused uploads could lock probes out. */
  private void onFirstRequest(Request request) {
    link.cancelDeadline();
    isCounted = connections.admit() || (shared.api.maybeLogIn(request) && connections.maybeDisplaceFor(state.tenant()));
    state.setCounted(isCounted);
    if (isCounted) {
      link.keepPlace();
    }
  }

  /** Probes are served, because an orchestrator would otherwise restart a node that is only busy. */
  private CompletionStage<Response> handleBeyondLimit(Request request) {
    if (!shared.api.isProbe(request)) {
      return shared.api.turnAway(request);
    }
    connections.admitProbe(link);
    return shared.api.handle(request);
  }

  private CallMemory newMemory() {
    return new CallMemory(shared.budget, link::closeSoon);
  }

  /** Called by the thread that completes the response. */
  private void deliver(IncomingRequest request, Response response) {
    Runnable task = () -> request.body().discardThen(shared.pace, () -> respond(request, response));
    try {
      if (link.channel().eventLoop().inEventLoop() && isAdvancing) {
        task.run();
      } else {
        thread.execute(task);
      }
    } catch (RejectedExecutionException _) {
      response.content().close(); // The server has stopped.
    } catch (RuntimeException bug) {
      link.channel().pipeline().fireExceptionCaught(bug);
    }
  }

  private void respond(IncomingRequest request, Response response) {
    boolean endsWithConnection = response.content() instanceof Content.Streamed streamed && (!streamed.endsSoon() || request.isHttp10());
    boolean takesMore = isCounted && !connections.isStopping() && request.body().isComplete();
    boolean keepsAlive = takesMore && request.wantsToKeepAlive() && !endsWithConnection;
    boolean isHead = request.method().equals("HEAD");
    Response counted = request.report().onAnswered(request.target().length() + request.body().receivedBytes(), response, !isHead);
    write(counted, request.memory(), new ResponseWriter.Framing(isHead, request.isHttp10(), keepsAlive));
  }

  private void write(Response response, CallMemory memory, ResponseWriter.Framing framing) {
    boolean isLong = response.content() instanceof Content.Streamed streamed && !streamed.endsSoon();
    if (isLong) {
      connections.streamOpened();
    }
    body = Optional.empty();
    ResponseWriter next = new ResponseWriter(link, thread, response, memory.ofResponse(), framing,
        shared.settings.protocol().serverHeader(), () -> onWritten(isLong, framing.keepsAlive()));
    writer = Optional.of(next);
    next.advance();
  }

  private void onWritten(boolean wasLong, boolean keepsAlive) {
    writer = Optional.empty();
    if (keepsAlive) {
      isBusy = false;
      advance();
    } else {
      finish();
    }
    if (wasLong) {
      connections.streamClosed();
    } else if (isLingering && connections.isStopping()) {
      var _ = link.closed().thenRun(connections::idle); // Otherwise the stop would cut the linger short.
    } else {
      connections.idle();
    }
  }

  /** The connection stays busy, so it begins no other request. */
  private void finish() {
    isBusy = true;
    dismiss();
    if (hasEnded() || !link.channel().isOpen()) {
      link.closeNow();
    } else {
      isLingering = true;
      updateReading();
      link.shutDownOutput();
      link.setDeadline(LINGER, link::closeNow);
    }
  }
}
