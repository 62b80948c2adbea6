package io.flotilla.zookeeper.gateway;

import io.flotilla.port.budget.User;
import io.flotilla.traffic.Tenant;
import io.flotilla.zookeeper.tree.Attachment;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeReply;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Frames;
import io.flotilla.zookeeper.wire.Handshake;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** One client's connection: its handshake, its session's renewals, and its time limits. {@link RequestBatches} serves its requests. */
final class Connection {
  private static final long AUTHENTICATION_NANOS = Duration.ofSeconds(5).toNanos();

  private sealed interface Phase {}

  /** The socket limits how long this takes. */
  private record AwaitingHandshake() implements Phase {}

  /** Clients send their first requests without waiting for the answer to the handshake. */
  private record Attaching(List<byte[]> earlyFrames, Attempt attempt) implements Phase {
    boolean isNewSession() {
      return attempt.handshake().sessionId() == 0;
    }
  }

  private record Serving(RequestBatches batches, Outbox outbox, long attachedNanos) implements Phase {}

  private record Closed() implements Phase {}

  private final GatewayContext gateway;
  private final ClientSocket socket;
  private final Credentials credentials;
  private final RequestReports reports;
  private Phase phase = new AwaitingHandshake();
  private Attachment attachment = new Attachment(0, 0);
  private Duration timeout = Duration.ZERO;
  private long heardNanos;
  private boolean isClientGone;
  /** Since when a frame of the client waits for a confirmed renewal. */
  private OptionalLong unconfirmedSinceNanos = OptionalLong.empty();

  Connection(GatewayContext gateway, ClientSocket socket) {
    this.gateway = gateway;
    this.socket = socket;
    credentials = new Credentials(gateway.settings, socket);
    reports = new RequestReports(gateway, socket.address(), credentials);
  }

  void onFrames(List<byte[]> frames) {
    for (byte[] frame : frames) {
      switch (phase) {
        case AwaitingHandshake _ -> Handshake.parse(frame)
            .ifPresentOrElse(handshake -> onHandshake(handshake, frame.length), () -> close(CloseReason.BAD_FRAME));
        case Attaching(var earlyFrames, _) -> earlyFrames.add(frame);
        case Serving serving -> onRequest(serving.batches(), frame);
        case Closed _ -> {}
      }
    }
    if (phase instanceof Serving serving) {
      if (!frames.isEmpty()) {
        noteActivity();
      }
      serving.batches().proceed();
    }
  }

  private void onHandshake(Handshake handshake, int frameBytes) {
    boolean isNew = handshake.sessionId() == 0;
    byte[] password = isNew ? newPassword() : handshake.password();
    int timeoutMillis = gateway.settings.timeoutMillisFor(handshake.timeoutMillis());
    timeout = Duration.ofMillis(timeoutMillis);
    var login = new TreeCommand.Login(Credentials.hash("SHA-256", password), timeoutMillis, gateway.random.nextLong(), handshake.lastZxidSeen());
    Attempt attempt = new Attempt(handshake, frameBytes, password, gateway.nanos());
    phase = new Attaching(new ArrayList<>(), attempt);
    long wallMicros = ChronoUnit.MICROS.between(Instant.EPOCH, gateway.wallClock.instant());
    TreeCommand command = isNew ? new TreeCommand.OpenAt(new TreeCommand.Open(login, gateway.settings.maxSessions()), wallMicros)
        : new TreeCommand.Attach(handshake.sessionId(), login);
    gateway.tree.send(command, true, patience(), outcome -> onAttachOutcome(attempt, outcome));
  }

  private record Attempt(Handshake handshake, int frameBytes, byte[] password, long sentNanos) {}

  private byte[] newPassword() {
    byte[] password = new byte[Handshake.PASSWORD_BYTES];
    gateway.random.nextBytes(password);
    return password;
  }

  /** Only the tree can say "expired". On a guess, a client would give up a session that is alive. */
  private void onAttachOutcome(Attempt attempt, TreeOutcome outcome) {
    if (!(phase instanceof Attaching(var earlyFrames, _))) {
      return;
    }
    if (outcome instanceof TreeOutcome.Replied(TreeReply.Attached attached)) {
      becomeServing(attempt, attached);
      onFrames(earlyFrames);
      return;
    }
    if (outcome instanceof TreeOutcome.Replied(TreeReply.Expired _)) {
      socket.send(List.of(attempt.handshake().expired()), 1, attempt.frameBytes());
    }
    closeFor(outcome);
  }

  private void becomeServing(Attempt attempt, TreeReply.Attached attached) {
    attachment = attached.attachment();
    heardNanos = gateway.nanos();
    gateway.feed.start(attached.zxid());
    Outbox outbox = new Outbox(gateway, socket, reports, timeout.toNanos(), attempt.sentNanos());
    outbox.addAnswer(attempt.handshake().answer(attachment.sessionId(), (int) timeout.toMillis(), attempt.password()), attempt.frameBytes());
    reports.onHandshakeEnded(attempt.frameBytes(), outbox.answerBytes(), ErrorCode.OK.name(), attempt.sentNanos());
    phase = new Serving(new RequestBatches(gateway, this, credentials, outbox, attempt.handshake().lastZxidSeen()), outbox, heardNanos);
    if (!outbox.isSessionSurelyAlive()) {
      noteActivity(); // The client sends no ping before it has this answer.
    }
  }

  private void onRequest(RequestBatches batches, byte[] frame) {
    if (frame.length < Frames.REQUEST_HEADER_BYTES) {
      close(CloseReason.BAD_FRAME);
    } else {
      batches.add(parse(frame));
    }
  }

  private Waiting parse(byte[] frame) {
    return Waiting.parse(frame, gateway.nanos());
  }

  /** While the socket does not read, the client's pings cannot arrive. An answered request batch then stands in for them. */
  void onRunAnswered() {
    if (socket.isPaused()) {
      noteActivity();
    }
  }

  Tenant tenant() {
    return User.tenantOf(credentials.user(), socket.address().host());
  }

  private void noteActivity() {
    heardNanos = gateway.nanos();
    unconfirmedSinceNanos = OptionalLong.of(unconfirmedSinceNanos.orElse(heardNanos));
    gateway.renewals.mark(this);
  }

  void onRenewed(long sentNanos) {
    unconfirmedSinceNanos = heardNanos - sentNanos > 0 ? OptionalLong.of(heardNanos) : OptionalLong.empty();
    serving().ifPresent(serving -> {
      serving.outbox().onRenewed(sentNanos);
      serving.batches().proceed();
    });
  }

  /** If the client is closing its session, the answer to that follows. */
  void onSessionLost() {
    serving().filter(serving -> !serving.batches().isClosingSession()).ifPresent(_ -> close(CloseReason.SESSION_LOST));
  }

  /**
   * A client need not wait for its answers, so its requests go on. Those behind the handshake of an existing session are dropped.
   * Otherwise they could follow the writes of the client's next connection.
   */
  void onDisconnected() {
    isClientGone = true;
    if (phase instanceof Serving serving) {
      serving.batches().onDisconnected();
    } else if (!(phase instanceof Attaching attaching && attaching.isNewSession())) {
      close(CloseReason.DISCONNECTED);
    }
  }

  boolean isClientGone() {
    return isClientGone;
  }

  void onDrained() {
    serving().ifPresent(serving -> serving.batches().proceed());
  }

  void onTick() {
    if (!(phase instanceof Serving serving)) {
      return;
    }
    if (serving.batches().isThrottled() && socket.isPaused()) {
      noteActivity(); // The node itself keeps the pings out.
    }
    long nowNanos = gateway.nanos();
    if (gateway.feed.isStuck(serving.batches(), patience())) {
      close(CloseReason.SLOW_READER);
    } else if (nowNanos - heardNanos > timeout.toNanos()) {
      close(CloseReason.SILENT);
    } else if (serving.batches().isOverdue(nowNanos) || isSessionInDanger(serving)) {
      close(CloseReason.NO_ANSWER);
    } else if (nowNanos - serving.attachedNanos() > AUTHENTICATION_NANOS && !credentials.isAdmitted()) {
      reports.onRefused(credentials.whyNotAdmitted());
      close(CloseReason.NOT_AUTHENTICATED);
    }
  }

  /** An idle client would give up only when its session is about to expire. It needs time to reach another node. */
  private boolean isSessionInDanger(Serving serving) {
    long unconfirmedNanos = gateway.nanos() - unconfirmedSinceNanos.orElse(gateway.nanos());
    return unconfirmedNanos > timeout.toNanos() / 4 && serving.outbox().nanosSinceRenewal() > timeout.toNanos() / 4 * 3;
  }

  /** Ends the connection because a call has not given the expected reply. The client gets no error, since a write may still happen. */
  void closeFor(TreeOutcome outcome) {
    close(switch (outcome) {
      case TreeOutcome.Replied(TreeReply.Expired _), TreeOutcome.Replied(TreeReply.Superseded _) -> CloseReason.SESSION_LOST;
      case TreeOutcome.Replied(TreeReply.TooManySessions _) -> CloseReason.TOO_MANY_SESSIONS;
      case TreeOutcome.Replied(TreeReply.Importing _) -> CloseReason.IMPORTING;
      case TreeOutcome.Replied _, TreeOutcome.Full _, TreeOutcome.Unknown _ -> CloseReason.NO_ANSWER;
    });
  }

  void close(CloseReason reason) {
    if (isOpen()) {
      RefusalCauses.of(reason).ifPresent(reports::onRefused);
      release(reason);
      socket.close(reason);
    }
  }

  void onClosed() {
    release(CloseReason.DISCONNECTED);
  }

  private void release(CloseReason reason) {
    if (phase instanceof Attaching(var earlyFrames, var attempt)) {
      reports.onHandshakeEnded(attempt.frameBytes(), 0, reason.name(), attempt.sentNanos());
      earlyFrames.stream().filter(frame -> frame.length >= Frames.REQUEST_HEADER_BYTES)
          .forEach(frame -> reports.onDropped(parse(frame), reason));
    }
    serving().ifPresent(serving -> serving.batches().release(reason));
    phase = new Closed();
  }

  RequestReports reports() {
    return reports;
  }

  boolean isOpen() {
    return !(phase instanceof Closed);
  }

  long heldEventBytes() {
    return serving().map(serving -> serving.batches().heldEventBytes()).orElse(0L);
  }

  Attachment attachment() {
    return attachment;
  }

  Duration timeout() {
    return timeout;
  }

  /** How long a client waits for an answer. */
  Duration patience() {
    return Duration.ofNanos(2 * timeout.toNanos() / 3);
  }

  private Optional<Serving> serving() {
    return phase instanceof Serving serving ? Optional.of(serving) : Optional.empty();
  }
}
