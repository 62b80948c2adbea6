package io.flotilla.zookeeper.socket;

import io.flotilla.cluster.Background;
import io.flotilla.port.ClientFailures;
import io.flotilla.port.Link;
import io.flotilla.port.budget.Account;
import io.flotilla.port.budget.Holdings;
import io.flotilla.port.budget.Share;
import io.flotilla.port.budget.User;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.Refusal;
import io.flotilla.traffic.Tenant;
import io.flotilla.zookeeper.gateway.ClientSocket;
import io.flotilla.zookeeper.gateway.CloseReason;
import io.flotilla.zookeeper.gateway.Gateway;
import io.flotilla.zookeeper.gateway.RefusalCauses;
import io.flotilla.zookeeper.wire.Identity;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.DecoderException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection of the port. The methods of {@link ClientSocket} run in the gateway's actor, all others on the port's thread. */
final class NettySocket extends SimpleChannelInboundHandler<ByteBuf> implements ClientSocket {
  private static final Logger LOG = LoggerFactory.getLogger(NettySocket.class);
  private static final Duration HANDSHAKE_LIMIT = Duration.ofSeconds(10);
  /** How long a client has to read its last frames. */
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);
  /** The type and the major version of a TLS handshake record. */
  private static final int TLS_FIRST_BYTES = 0x1603;

  private final Link link;
  private final SocketChannel channel;
  private final Executor portThread;
  private final OpenSockets sockets;
  private final Gateway gateway;
  private final FourLetterWords words;
  private final Account account;
  private final Share room;
  private final Inbox inbox;
  private final Holdings.Holding place;
  private final ClientAddress address;
  private final SaslUsers users;
  private final SaslExchange sasl;
  private final SlicedWrites writes;
  private final AtomicLong unsentBytes = new AtomicLong();
  private volatile boolean isPaused;
  /** Empty until the gateway knows this connection. */
  private volatile List<Identity> identities = List.of();
  private Optional<CloseReason> closeReason = Optional.empty();
  /** The channel is closed, but the gateway still applies its requests. So the connection keeps its place and its room. */
  private boolean isFinishing;
  private boolean awaitsClient;
  /** Empty until the client has proved one. */
  private String userName = "";

  NettySocket(Link link, PortSettings settings, OpenSockets sockets, Gateway gateway, FourLetterWords words) {
    super(ByteBuf.class);
    this.link = link;
    this.channel = link.channel();
    this.portThread = sockets.tasks().on(channel.eventLoop());
    this.sockets = sockets;
    this.gateway = gateway;
    this.words = words;
    writes = new SlicedWrites(channel);
    users = settings.saslUsers();
    sasl = new SaslExchange(users, settings.kerberos());
    account = sockets.room().newAccount(gateway.userOf(List.of()));
    room = account.newShare(() -> onPortThread(this::onStalled));
    inbox = new Inbox(room, sockets.readSizes(), settings.maxFrameBytes(), () -> onPortThread(this::resume));
    place = sockets.holdings().newHolding(() -> unansweredFrames() == 0, () -> abort(CloseReason.TOO_MANY_CONNECTIONS));
    address = ClientAddress.of(link.peer());
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    if (sockets.maybeAdd(this)) {
      place.set(Tenant.STRANGERS, 1);
      abortAfter(HANDSHAKE_LIMIT);
    } else {
      sockets.addSpare(this);
      link.setDeadline(HANDSHAKE_LIMIT, () -> abort(CloseReason.TOO_MANY_CONNECTIONS));
    }
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
    onMoved(bytes.readableBytes());
    onFrames(inbox.add(bytes.nioBuffer()));
  }

  private void resume() {
    if (isPaused) {
      onFrames(inbox.resume());
    }
  }

  private void onFrames(List<byte[]> frames) {
    if (closeReason.isPresent()) {
      return;
    }
    setPaused(inbox.isPaused());
    updateAwaitsClient();
    if (!frames.isEmpty()) {
      if (identities.isEmpty()) {
        claimPlaceFor(gateway.userOf(Peers.identitiesOf(link)));
        if (closeReason.isPresent()) {
          return;
        }
        onHandshake();
      }
      sockets.onReceived(frames.size());
      gateway.received(this, frames);
    }
    inbox.refusedLength().ifPresent(this::onRefusedLength);
  }

  private void onRefusedLength(int length) {
    Optional<CompletionStage<String>> answer = identities.isEmpty() ? words.answer(length, sockets::status) : Optional.empty();
    if (answer.isEmpty()) {
      report(causeOf(length));
      closeAfterWrites(CloseReason.BAD_FRAME);
      return;
    }
    FourLetterWords.refusalOf(length).ifPresent(this::report);
    end(CloseReason.FOUR_LETTER_WORD);
    setPaused(true); // A tool such as nc ends its output after the word. Netty would close the socket when it reads that.
    Background.watch("The response to a four-letter word",
        answer.get().thenAccept(text -> onPortThread(() -> sendLast(Unpooled.copiedBuffer(text, StandardCharsets.UTF_8)))));
  }

  private Refusal.Cause causeOf(int refusedLength) {
    if (identities.isEmpty()) {
      return refusedLength >>> Short.SIZE == TLS_FIRST_BYTES ? RefusalCauses.TLS_IS_OFF : RefusalCauses.OTHER_PROTOCOL;
    }
    return refusedLength < 0 ? RefusalCauses.OTHER_PROTOCOL : RefusalCauses.ofLargeFrame(refusedLength);
  }

  private void report(Refusal.Cause cause) {
    if (closeReason.isEmpty()) {
      gateway.requests().onRefused(cause.of(ClientPort.ZOOKEEPER, address, userName));
    }
  }

  /** SASL follows the handshake. So a stranger stays on a spare connection while its login could gain it a place. */
  private void claimPlaceFor(User user) {
    if (closeReason.isPresent()) {
      return;
    }
    userName = user instanceof User.Named(String name) ? name : "";
    Tenant tenant = User.tenantOf(user, address.host());
    if (!sockets.isSpare(this) || sockets.maybePromote(this, tenant)) {
      place.set(tenant, 1);
    } else if (!(user instanceof User.Stranger) || !sockets.holdings().hasPartForNewUser()) {
      abort(CloseReason.TOO_MANY_CONNECTIONS);
    }
  }

  private void onHandshake() {
    link.cancelDeadline();
    identities = Peers.identitiesOf(link);
    account.logIn(gateway.userOf(identities));
    gateway.accepted(this);
  }

  private void setPaused(boolean pauses) {
    if (pauses != isPaused) {
      isPaused = pauses;
      channel.config().setAutoRead(!pauses);
    }
  }

  @Override
  public ClientAddress address() {
    return address;
  }

  @Override
  public List<Identity> identities() {
    return identities;
  }

  @Override
  public SaslStep sasl(byte[] token) {
    SaslStep step = sasl.next(token);
    if (step instanceof SaslStep.Authenticated(_, var name)) {
      logIn(new User.Named(name));
    }
    return step;
  }

  @Override
  public boolean maybeLogIn(String name, String password) {
    boolean isRight = users.hasPassword(name, password);
    if (isRight) {
      logIn(new User.Named(name));
    }
    return isRight;
  }

  private void logIn(User user) {
    account.logIn(user);
    onPortThread(() -> claimPlaceFor(user));
  }

  @Override
  public void send(List<byte[]> frames, int answeredFrames, long answeredBytes) {
    int bytes = sizeOf(frames);
    unsentBytes.addAndGet(bytes);
    onPortThread(() -> {
      if (closeReason.isEmpty() && !isFinishing) {
        write(frames, bytes);
        inbox.onAnswered(answeredFrames, answeredBytes);
        resume();
      }
    });
  }

  private static int sizeOf(List<byte[]> frames) {
    int bytes = 0;
    for (byte[] frame : frames) {
      bytes += Integer.BYTES + frame.length;
    }
    return bytes;
  }

  private void write(List<byte[]> frames, int bytes) {
    sockets.onWriting(frames.size(), bytes);
    ByteBuf buffer = channel.alloc().directBuffer(bytes, bytes);
    frames.forEach(frame -> buffer.writeInt(frame.length).writeBytes(frame));
    ChannelFuture written = writes.writeAndFlush(buffer).addListener(_ -> onWritten(bytes));
    if (!written.isDone()) {
      sockets.onBlocked(this);
      updateAwaitsClient();
    }
  }

  /** Also after a write that has failed. The channel then closes when it has read the rest of its input. */
  private void onWritten(int bytes) {
    onMoved(bytes);
    long left = unsentBytes.addAndGet(-bytes);
    updateAwaitsClient();
    sockets.onWritten(this, bytes, left > 0 && channel.isActive());
    if (left <= BUSY_BYTES && left + bytes > BUSY_BYTES) {
      gateway.drained(this);
    }
  }

  @Override
  public long unsentBytes() {
    return unsentBytes.get();
  }

  @Override
  public long takenBytes() {
    return writes.takenBytes();
  }

  @Override
  public boolean isPaused() {
    return isPaused;
  }

  int unansweredFrames() {
    return inbox.unansweredFrames();
  }

  /** The requests keep their room while the client sends no more of a frame, or does not read its answers. */
  private void updateAwaitsClient() {
    boolean awaits = !isFinishing && (inbox.isInsideFrame() || isNotRead());
    if (awaits != awaitsClient) {
      awaitsClient = awaits;
      room.setAwaitsClient(awaits);
    }
  }

  private boolean isNotRead() {
    return unsentBytes.get() > BUSY_BYTES;
  }

  private void onMoved(int bytes) {
    if (awaitsClient) {
      room.onMoved(bytes);
    }
  }

  private void onStalled() {
    abort(isNotRead() ? CloseReason.SLOW_READER : CloseReason.SLOW_WRITER);
  }

  @Override
  public void close(CloseReason reason) {
    onPortThread(() -> closeAfterWrites(reason));
  }

  private void closeAfterWrites(CloseReason reason) {
    if (isFinishing) {
      end(reason);
    } else if (closeReason.isEmpty()) {
      end(reason);
      sendLast(Unpooled.EMPTY_BUFFER);
    }
  }

  /** Reads on until the client closes. If a socket is closed with unread bytes, TCP resets it, and the client may lose its last answer. */
  private void sendLast(ByteBuf bytes) {
    abortAfter(CLOSE_LIMIT);
    var _ = channel.writeAndFlush(bytes).addListener(_ -> {
      link.shutDownOutput();
      setPaused(false);
    });
  }

  /** Closes the socket at once, and drops what it has not sent. */
  void abort(CloseReason reason) {
    RefusalCauses.of(reason).ifPresent(this::report);
    end(reason);
    link.closeNow();
  }

  private void end(CloseReason reason) {
    if (closeReason.isEmpty()) {
      closeReason = Optional.of(reason);
      inbox.close();
      if (!identities.isEmpty()) {
        gateway.closed(this);
      }
      if (isFinishing) {
        leavePort();
      }
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (closeReason.isEmpty() && !identities.isEmpty()) {
      isFinishing = true;
      updateAwaitsClient();
      gateway.disconnected(this);
    } else {
      end(CloseReason.DISCONNECTED);
      leavePort();
    }
  }

  private void leavePort() {
    place.release();
    sockets.onClosed(this, closeReason.orElseThrow());
    LOG.debug("The connection from {} is closed: {}", channel.remoteAddress(), closeReason.orElseThrow());
  }

  /** Only TLS has a decoder. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    if (failure instanceof DecoderException || failure instanceof IOException) {
      LOG.debug("The connection from {} has failed: {}", channel.remoteAddress(), ClientFailures.describe(failure));
    } else {
      LOG.error("The connection from {} has failed", channel.remoteAddress(), failure);
    }
    if (failure instanceof DecoderException) {
      end(CloseReason.NOT_AUTHENTICATED);
    }
    link.closeNow();
  }

  private void abortAfter(Duration limit) {
    link.setDeadline(limit, () -> abort(CloseReason.SILENT));
  }

  /** Also on that very thread, the task runs later. So a write never runs inside the gateway's actor. */
  private void onPortThread(Runnable task) {
    try {
      portThread.execute(task);
    } catch (RejectedExecutionException _) {
      // The port has stopped, and has closed this socket.
    }
  }
}
