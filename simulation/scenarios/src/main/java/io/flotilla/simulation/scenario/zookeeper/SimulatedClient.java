package io.flotilla.simulation.scenario.zookeeper;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.simulation.world.World;
import io.flotilla.zookeeper.gateway.CloseReason;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.WatcherEvent;

/**
 * One session, with the rules of ZooKeeper's Java client. It pipelines its requests, and pings when it has sent nothing for a second.
 * After two thirds of the timeout without a frame, it connects to its next node, and sets its watches again in pieces.
 */
final class SimulatedClient implements SimulatedSocket.Listener {
  private static final Duration TICK = Duration.ofMillis(100);
  private static final Duration PING_AFTER = Duration.ofSeconds(1);
  private static final Duration CONNECT_LIMIT = SessionLaws.TIMEOUT.dividedBy(3);
  private static final int WATCHES_PER_PIECE = 2;
  private static final byte[] PING = Wire.write(List.of(new RequestHeader(Wire.PING_XID, Wire.PING)));

  private enum Phase { DISCONNECTED, CONNECTING, CONNECTED, ENDED }

  /** Opens a socket to a node. */
  interface Dialer {
    SimulatedSocket connect(String node, SimulatedSocket.Listener listener);
  }

  private final World world;
  private final TreeLaws laws;
  private final Dialer dialer;
  /** ZooKeeper's client has two transports. One of them sends before it has the answer to its handshake. */
  private final boolean setsWatchesEarly;
  private final Deque<String> nodes;
  private final Deque<Call> unsent = new ArrayDeque<>();
  private final Deque<Call> pending = new ArrayDeque<>();
  /** Each with the zxid of the answer that set it. */
  private final SortedMap<ModelWatch, Long> watches = new TreeMap<>();
  private final List<Event> events = new ArrayList<>();
  private final List<CloseReason> losses = new ArrayList<>();
  private Phase phase = Phase.DISCONNECTED;
  private SimulatedSocket socket;
  private WatchLaw watchLaw;
  private long sessionId;
  private byte[] password = new byte[16];
  private long lastZxid;
  private long sentNanos;
  private long heardNanos;
  private long reconnectNanos;
  private Duration reconnectPause = Duration.ZERO;
  private boolean leavesAfterPiece;

  /** The client uses the nodes in turn. */
  SimulatedClient(World world, TreeLaws laws, Dialer dialer, List<String> nodes) {
    this.world = world;
    this.laws = laws;
    this.dialer = dialer;
    this.nodes = new ArrayDeque<>(nodes);
    setsWatchesEarly = world.random().nextBoolean();
    onTick();
  }

  // What a scenario does

  /** Without a connection, the call waits for the next one. */
  Call send(Op op) {
    Call call = new Call(op);
    unsent.addLast(call);
    sendWaiting();
    return call;
  }

  /** Closes the socket. The client connects to its next node within a tenth of a second. */
  void hangUp() {
    onClosed(CloseReason.DISCONNECTED);
  }

  /** The same, as soon as the first piece of a {@code setWatches} has its answer. */
  void hangUpAfterNextPiece() {
    leavesAfterPiece = true;
  }

  /** ZooKeeper's client waits for up to a second before it connects again. */
  void pauseBeforeReconnects(Duration pause) {
    reconnectPause = pause;
  }

  void cutSocket() {
    socket.cut();
  }

  /** The client closes its socket for good, without waiting for its answers. */
  void leave() {
    end();
  }

  /** The client's machine fails. Its gateway learns nothing. */
  void fallSilent() {
    socket.cut();
    end();
  }

  long sessionId() {
    return sessionId;
  }

  boolean hasEnded() {
    return phase == Phase.ENDED;
  }

  /** Whether the client is connected, and has all answers and events. */
  boolean isIdle() {
    return phase == Phase.CONNECTED && pending.isEmpty() && !socket.isReset() && socket.isBalanced() && watchLaw.isUpToDate();
  }

  int callsInProgress() {
    return unsent.size() + pending.size();
  }

  List<Event> events() {
    return events;
  }

  /** Why each of its connections has ended. */
  List<CloseReason> losses() {
    return losses;
  }

  // The connection

  private void onTick() {
    if (phase == Phase.ENDED) {
      return;
    }
    Duration limit = phase == Phase.CONNECTED ? SessionLaws.PATIENCE : CONNECT_LIMIT;
    if (phase == Phase.DISCONNECTED) {
      maybeConnect();
    } else if (socket.isReset() || world.nowNanos() - heardNanos >= limit.toNanos()) {
      hangUp();
    } else if (phase == Phase.CONNECTED && world.nowNanos() - sentNanos >= PING_AFTER.toNanos()) {
      write(PING);
    }
    world.after(TICK, this::onTick);
  }

  private void maybeConnect() {
    if (world.nowNanos() < reconnectNanos) {
      return;
    }
    nodes.addLast(nodes.removeFirst());
    world.line("session %d connects to %s", sessionId, nodes.getLast());
    socket = dialer.connect(nodes.getLast(), this);
    watchLaw = new WatchLaw(laws.history);
    phase = Phase.CONNECTING;
    heardNanos = world.nowNanos();
    write(Wire.write(List.of(new ConnectRequest(0, lastZxid, (int) SessionLaws.TIMEOUT.toMillis(), sessionId, password, false))));
    if (setsWatchesEarly) {
      setWatchesAgain();
    }
  }

  private void setWatchesAgain() {
    List<ModelWatch> all = List.copyOf(watches.keySet());
    for (int first = 0; first < all.size(); first += WATCHES_PER_PIECE) {
      SortedMap<ModelWatch, Long> piece = new TreeMap<>();
      all.stream().skip(first).limit(WATCHES_PER_PIECE).forEach(watch -> piece.put(watch, watches.get(watch)));
      write(new Call(new Op.SetWatches(lastZxid, piece)));
    }
  }

  private void sendWaiting() {
    while (phase == Phase.CONNECTED && !unsent.isEmpty()) {
      write(unsent.removeFirst());
    }
  }

  private void write(Call call) {
    pending.addLast(call);
    write(laws.onSent(call, sessionId));
    world.line("sends %s", call);
  }

  private void write(byte[] frame) {
    sentNanos = world.nowNanos();
    socket.write(frame);
  }

  @Override
  public void onClosed(CloseReason reason) {
    if (phase == Phase.CONNECTING || phase == Phase.CONNECTED) {
      world.line("session %d loses its connection: %s", sessionId, reason);
      losses.add(reason);
      socket.hangUp();
      lose(pending);
      phase = Phase.DISCONNECTED;
      reconnectNanos = world.nowNanos() + reconnectPause.toNanos();
    }
  }

  private void end() {
    socket.hangUp();
    lose(pending);
    lose(unsent);
    phase = Phase.ENDED;
  }

  private static void lose(Deque<Call> calls) {
    calls.forEach(call -> call.isLost = true);
    calls.clear();
  }

  // Frames

  @Override
  public void onFrame(byte[] bytes) {
    heardNanos = world.nowNanos();
    ByteArrayInputStream frame = new ByteArrayInputStream(bytes);
    if (phase == Phase.CONNECTING) {
      onHandshake(Wire.read(frame, new ConnectResponse()));
      return;
    }
    ReplyHeader header = Wire.read(frame, new ReplyHeader());
    world.trace().fact(header.getZxid());
    switch (header.getXid()) {
      case Wire.EVENT_XID -> onEvent(Event.of(header.getZxid(), Wire.read(frame, new WatcherEvent())));
      case Wire.PING_XID -> requireRepeated(header);
      default -> onAnswer(header, frame.readAllBytes());
    }
  }

  private void onHandshake(ConnectResponse answer) {
    if (answer.getTimeOut() == 0) {
      laws.sessions.requireEnded(sessionId);
      end();
      return;
    }
    sessionId = answer.getSessionId();
    password = answer.getPasswd();
    phase = Phase.CONNECTED;
    if (!setsWatchesEarly) {
      setWatchesAgain();
    }
    sendWaiting();
  }

  private void onEvent(Event event) {
    world.line("session %d gets %.200s", sessionId, event);
    watchLaw.onEvent(event);
    events.add(event);
    watches.keySet().removeIf(watch -> watch.isEndedBy(event));
  }

  private void onAnswer(ReplyHeader header, byte[] body) {
    Call call = pending.pollFirst();
    require(call != null && TreeLaws.xidOf(call) == header.getXid(), TreeLaws.IN_ORDER, "xid %d answers %s",
        header.getXid(), call);
    world.line("answer with zxid %d and error %d to %s", header.getZxid(), header.getErr(), call);
    call.error = OptionalInt.of(header.getErr());
    check(call, header, body);
    lastZxid = header.getZxid();
    ModelWatch.setBy(call.op, header.getErr()).ifPresent(watch -> watches.putIfAbsent(watch, lastZxid));
    if (call.op instanceof Op.RemoveWatches(var path)) {
      watches.keySet().removeIf(watch -> watch.path().equals(path));
    } else if (call.op instanceof Op.CloseSession) {
      end();
    } else if (call.op instanceof Op.SetWatches && leavesAfterPiece) {
      leavesAfterPiece = false;
      hangUp();
    }
  }

  private void check(Call call, ReplyHeader header, byte[] body) {
    if (call.op instanceof Op.SetWatches piece) {
      watchLaw.onSetAgain(piece, call.leastZxid);
      return;
    }
    laws.onAnswer(call, header, body, lastZxid);
    if (header.getErr() == Wire.FULL) {
      requireRepeated(header);
    } else {
      watchLaw.onAnswer(call.op, header.getZxid(), header.getErr());
    }
  }

  private void requireRepeated(ReplyHeader header) {
    require(header.getZxid() == lastZxid, WatchLaw.RISING, "the gateway's own answer has zxid %d after %d",
        header.getZxid(), lastZxid);
  }
}
