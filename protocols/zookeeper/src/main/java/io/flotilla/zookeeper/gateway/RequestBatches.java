package io.flotilla.zookeeper.gateway;

import io.flotilla.zookeeper.tree.Answer;
import io.flotilla.zookeeper.tree.DigestForm;
import io.flotilla.zookeeper.tree.Run;
import io.flotilla.zookeeper.tree.TreeReply;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Frames;
import io.flotilla.zookeeper.wire.Jute;
import io.flotilla.zookeeper.wire.Request;
import io.flotilla.zookeeper.wire.Watch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedList;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.proto.SetSASLResponse;

/**
 * Serves the requests of a connection that has its session. The router repeats and reorders calls, so only one request batch is in progress.
 * The client gets answers and events in the order of their zxids:
 *
 * <ol>
 *   <li>Before a request batch is sent, the connection subscribes to the watches that it asks for. So no change falls between a read and its watch.
 *   <li>While the request batch is in progress, changes are queued. Otherwise an event could overtake the answer that sets its watch.
 *   <li>An answer waits until the feed has reached its zxid. Otherwise the client could see new data before the event.
 *   <li>The changes up to that zxid fire the existing watches. Then the answer leaves, and its watch begins.
 * </ol>
 */
final class RequestBatches {
  private static final byte[] NO_BODY = new byte[0];
  /** The only error with a body. The Java client reads a token from each answer to SASL; without one, it would reconnect forever. */
  private static final byte[] NO_SASL_TOKEN = new Jute.Writer().write(new SetSASLResponse(null)).take();

  private final GatewayContext gateway;
  private final Connection connection;
  private final Credentials credentials;
  private final Outbox outbox;
  private final RequestQueue requests = new RequestQueue();
  private final ConnectionWatches watches;
  private final HeldAnswers memory;
  private final WriteCalls writes;
  private final BatchThrottle throttle;
  /** Linked, so that an idle connection does not keep the capacity of its largest burst. */
  @SuppressWarnings("JdkObsolete")
  private final Deque<Notice> queued = new LinkedList<>();
  private long queuedBytes;
  private Optional<InProgress> run = Optional.empty();
  /** The zxid in the last answer. The gateway's own answers repeat it. */
  private long lastZxid;

  /** {@code answers} is empty until the tree has replied. */
  private record InProgress(Waiting.Kind kind, long deadlineNanos, List<Answer> answers) {}

  RequestBatches(GatewayContext gateway, Connection connection, Credentials credentials, Outbox outbox, long lastZxidSeen) {
    this.gateway = gateway;
    this.connection = connection;
    this.credentials = credentials;
    this.outbox = outbox;
    watches = new ConnectionWatches(gateway.subscriptions, this, connection::tenant);
    memory = gateway.newHeldAnswers(credentials.user());
    writes = new WriteCalls(gateway, connection, requests, memory);
    throttle = new BatchThrottle(gateway, connection, this::proceed);
    lastZxid = lastZxidSeen;
  }

  /** A ping does not wait for request batches. */
  void add(Waiting request) {
    if (request.kind() == Waiting.Kind.PING) {
      answerLocally(request, ErrorCode.OK, NO_BODY);
    } else {
      requests.add(request);
    }
  }

  /** Does all that is possible now. */
  void proceed() {
    if (!connection.isOpen()) {
      return;
    }
    if (run.isPresent() && canDeliver(run.get().answers())) {
      deliver(run.get());
    }
    outbox.maybeFlush();
    while (connection.isOpen() && run.isEmpty() && !requests.isEmpty() && mayStart(requests.first().kind())) {
      startNext();
      outbox.maybeFlush();
    }
    memory.onOutboxChanged(outbox.answerBytes());
    gateway.feed.onProgress(this);
    if (connection.isClientGone() && requests.isEmpty()) {
      close(CloseReason.DISCONNECTED);
    }
  }

  void onDisconnected() {
    watches.clear();
    proceed();
  }

  /** The end of a session waits for no wave, because other clients may wait for its locks. */
  private boolean mayStart(Waiting.Kind kind) {
    boolean isClientBehind = !connection.isClientGone() && outbox.unsentBytes() > ClientSocket.BUSY_BYTES;
    if (isClientBehind || !throttle.admits(requests)) {
      return false;
    }
    return !kind.isWrite() || (gateway.writeBatcher.admits(this) && reserveForMultis());
  }

  private boolean reserveForMultis() {
    memory.onOutboxChanged(outbox.answerBytes());
    return memory.reserve(writes.multiBytesOf(requests.nextRun()), this::proceed);
  }

  private void startNext() {
    Waiting first = requests.first();
    if (!credentials.isAdmitted() && !authenticates(first.decode())) {
      connection.reports().onRefused(credentials.whyNotAdmitted());
      answerAndClose(requests.removeFirst(), ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH, NO_BODY, CloseReason.NOT_AUTHENTICATED);
    } else if (first.kind() == Waiting.Kind.READ && connection.isClientGone()) {
      connection.reports().onDropped(requests.removeFirst(), CloseReason.DISCONNECTED);
    } else if (first.kind() == Waiting.Kind.LOCAL) {
      serveLocally(requests.removeFirst(), (Request.Local) first.decode());
    } else {
      send(first.kind().isWrite() ? writes.nextBatch() : requests.nextRun());
    }
  }

  private static boolean authenticates(Request request) {
    return request instanceof Request.Auth || request instanceof Request.Sasl;
  }

  private void serveLocally(Waiting request, Request.Local local) {
    switch (local) {
      case Request.Auth auth -> answerAuthentication(request, credentials.onAuth(auth), NO_BODY);
      case Request.Sasl sasl -> answerAuthentication(request, credentials.onSasl(sasl), NO_SASL_TOKEN);
      case Request.Refused(var code) -> refuse(request, code);
      case Request.Ping _ -> throw new IllegalStateException("a ping is never queued");
    }
  }

  private void refuse(Waiting request, ErrorCode code) {
    connection.reports().onRefused(RequestRefusals.ofUnserved(request, code));
    if (code == ErrorCode.UNIMPLEMENTED) {
      answerAndClose(request, code, NO_BODY, CloseReason.UNKNOWN_OPCODE);
    } else {
      answerLocally(request, code, NO_BODY);
    }
  }

  private void answerAuthentication(Waiting request, Credentials.Outcome outcome, byte[] bodyOfFailure) {
    memory.logIn(credentials.user());
    switch (outcome) {
      case Credentials.Accepted(var body) -> answerLocally(request, ErrorCode.OK, body);
      case Credentials.Refused(var cause) -> {
        connection.reports().onRefused(cause);
        answerAndClose(request, ErrorCode.AUTH_FAILED, bodyOfFailure, CloseReason.NOT_AUTHENTICATED);
      }
    }
  }

  private void answerLocally(Waiting request, ErrorCode code, byte[] body) {
    outbox.addAnswer(Frames.answer(request.xid(), lastZxid, gateway.settings.numberOf(code), body), request, code);
  }

  private void answerAndClose(Waiting request, ErrorCode code, byte[] body, CloseReason reason) {
    answerLocally(request, code, body);
    outbox.flush();
    close(reason);
  }

  private void send(List<Waiting> next) {
    Waiting.Kind kind = next.getFirst().kind();
    if (!watches.want(watchesOf(next))) {
      close(CloseReason.TOO_MANY_WATCHES);
      return;
    }
    run = Optional.of(new InProgress(kind, gateway.nanos() + throttle.onSent(next).toNanos(), List.of()));
    List<Run.Operation> operations = new ArrayList<>(next.size());
    for (Waiting request : next) {
      operations.add(request.operation());
    }
    Run sent = new Run(connection.attachment(), credentials.caller(), gateway.settings.maxAnswerBytes(), operations);
    if (kind == Waiting.Kind.READ) {
      new ReadCall(gateway, sent, connection.patience(), memory, outcome -> onOutcome(next, next.size(), outcome)).send();
    } else {
      writes.send(next, sent, (requestCount, outcome) -> onOutcome(next, requestCount, outcome));
    }
  }

  private void onOutcome(List<Waiting> batch, int requestCount, TreeOutcome outcome) {
    if (!connection.isOpen()) {
      return;
    }
    throttle.onOutcome(run.orElseThrow().kind(), outcome);
    if (outcome instanceof TreeOutcome.Replied(TreeReply.Answers(var answers))) {
      gateway.feed.noteAnswer(answers.getLast().zxid());
      connection.reports().onAnswers(batch, answers);
      onAnswers(answers);
    } else if (outcome instanceof TreeOutcome.Replied(TreeReply.NeedsAliases(var forms))) {
      sendAgainWithAliases(forms);
    } else if (outcome instanceof TreeOutcome.Full && !isClosingSession()) {
      connection.reports().onRefused(RefusalCauses.GROUP_IS_FULL);
      onAnswers(Collections.nCopies(requestCount, Answer.withoutBody(lastZxid, ErrorCode.QUOTA_EXCEEDED)));
    } else {
      connection.closeFor(outcome);
    }
  }

  private void sendAgainWithAliases(List<DigestForm> forms) {
    if (!credentials.useAliases(forms)) {
      connection.reports().onRefused(RefusalCauses.NO_ALIAS);
    }
    endRun();
    proceed();
  }

  private void onAnswers(List<Answer> answers) {
    if (mustBeSplit(requests.first(), answers.getFirst())) {
      close(CloseReason.RESPONSE_TOO_LARGE);
      return;
    }
    run = run.map(sent -> new InProgress(sent.kind(), sent.deadlineNanos(), answers));
    fireQueuedBeforeAnswers();
    proceed();
  }

  /**
   * With ZooKeeper, a response that is too large for the client ends its connection. So Pulsar splits a batch only after a lost
   * connection, and an error would fail all its parts. Any other read gets the error, because a client would repeat it forever.
   */
  private static boolean mustBeSplit(Waiting request, Answer answer) {
    return answer.error() == ErrorCode.MARSHALLING_ERROR && request.decode() instanceof Request.MultiRead(var parts)
        && parts.size() > 1;
  }

  private boolean canDeliver(List<Answer> answers) {
    return !answers.isEmpty() && (watches.isEmpty() || gateway.feed.hasReached(answers.getLast().zxid(), this));
  }

  private void deliver(InProgress answered) {
    for (Answer answer : answered.answers()) {
      fireQueuedUpTo(answer.zxid());
      deliver(requests.removeFirst(), answer);
    }
    if (answered.kind() == Waiting.Kind.CLOSE) {
      outbox.flush();
      close(CloseReason.SESSION_CLOSED);
      return;
    }
    endRun();
  }

  private void endRun() {
    fireQueuedUpTo(Long.MAX_VALUE);
    watches.endRun();
    run = Optional.empty();
    memory.onDelivered(outbox.answerBytes());
    connection.onRunAnswered();
  }

  private void deliver(Waiting request, Answer answer) {
    lastZxid = answer.zxid();
    ErrorCode error = request.aboutWatches().map(read -> updateWatches(read, answer)).orElse(answer.error());
    outbox.addAnswer(Frames.answer(request.xid(), lastZxid, gateway.settings.numberOf(error), answer.body()), request, error);
  }

  /** Returns the error for the client. */
  private ErrorCode updateWatches(Request.Read read, Answer answer) {
    List<Watch> asked = read.watches();
    for (int i = 0; i < answer.watches().size(); i++) {
      Watch watch = asked.get(i);
      Answer.WatchOutcome outcome = answer.watches().get(i);
      outcome.missedEvent().ifPresent(type -> outbox.addFrame(Frames.event(Frames.NO_ZXID, type, watch.path())));
      if (outcome == Answer.WatchOutcome.SET) {
        watches.set(watch);
      }
    }
    // Clients send their watches in pieces. With the tree's zxid here, a second reconnect would skip changes for the later pieces.
    lastZxid = read instanceof Request.SetWatches again ? again.relativeZxid() : answer.zxid();
    return read instanceof Request.FindWatches find && !watches.find(find) ? ErrorCode.NO_WATCHER : answer.error();
  }

  void onNotice(Notice notice) {
    if (run.isPresent()) {
      queued.addLast(notice);
      queuedBytes += notice.frame().length;
      gateway.eventMemory.hold(notice);
      fireQueuedBeforeAnswers();
    } else {
      fire(notice);
    }
  }

  /** Once the answers have arrived, the queue does not count. It empties only if the feed goes on to their last zxid. */
  boolean hasRoomForEvents() {
    long blockedBytes = hasAnswers() ? 0 : queuedBytes;
    boolean holdsScarceMemory = blockedBytes + outbox.eventBytes() > 0 && gateway.eventMemory.isScarce();
    return blockedBytes + outbox.unsentBytes() <= ClientSocket.BUSY_BYTES && !holdsScarceMemory;
  }

  /** Returns whether there is room for an event, if necessary after the earlier ones have gone to the socket. */
  boolean maybeMakeRoomForEvent() {
    if (!hasRoomForEvents()) {
      outbox.maybeFlush();
    }
    return hasRoomForEvents();
  }

  private boolean hasAnswers() {
    return run.isPresent() && !run.get().answers().isEmpty();
  }

  /** Otherwise all events of a burst would wait here until the feed has reached the answers. */
  private void fireQueuedBeforeAnswers() {
    if (hasAnswers()) {
      fireQueuedUpTo(run.get().answers().getFirst().zxid());
    }
  }

  private void fireQueuedUpTo(long zxid) {
    while (!queued.isEmpty() && queued.getFirst().change().zxid() <= zxid) {
      Notice notice = queued.removeFirst();
      queuedBytes -= notice.frame().length;
      gateway.eventMemory.release(notice);
      fire(notice);
    }
  }

  /** Without READ, a one-time watch ends silently. */
  private void fire(Notice notice) {
    if (watches.fire(notice) && credentials.mayRead(notice.change().acl())) {
      outbox.addEvent(notice);
    }
  }

  private static List<Watch> watchesOf(List<Waiting> batch) {
    List<Watch> asked = new ArrayList<>();
    batch.forEach(request -> request.aboutWatches().ifPresent(read -> asked.addAll(read.watches())));
    return asked;
  }

  long takenBytes() {
    return outbox.takenBytes();
  }

  long heldEventBytes() {
    return queuedBytes + outbox.eventBytes();
  }

  boolean isThrottled() {
    return throttle.isWaiting();
  }

  boolean isClosingSession() {
    return run.isPresent() && run.get().kind() == Waiting.Kind.CLOSE;
  }

  /** An answer is not late while its client still reads the events before it. */
  boolean isOverdue(long nowNanos) {
    boolean waitsForClient = hasAnswers() && gateway.feed.isBehind(this);
    return run.isPresent() && nowNanos - run.get().deadlineNanos() > 0 && !waitsForClient;
  }

  void close(CloseReason reason) {
    connection.close(reason);
  }

  /** The connection has ended. */
  void release(CloseReason reason) {
    watches.clear();
    requests.dropAll(request -> connection.reports().onDropped(request, reason));
    queued.forEach(gateway.eventMemory::release);
    queued.clear();
    outbox.dropAll(reason);
    run = Optional.empty();
    throttle.release();
    memory.close();
    gateway.feed.forget(this);
  }
}
