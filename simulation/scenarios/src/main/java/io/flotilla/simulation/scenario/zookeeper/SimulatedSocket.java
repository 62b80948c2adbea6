package io.flotilla.simulation.scenario.zookeeper;

import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.zookeeper.gateway.ClientSocket;
import io.flotilla.zookeeper.gateway.CloseReason;
import io.flotilla.zookeeper.gateway.Gateway;
import io.flotilla.zookeeper.gateway.RefusalCauses;
import io.flotilla.zookeeper.wire.Identity;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apache.zookeeper.proto.ConnectResponse;

/** A TCP connection between a client and a gateway. Each direction delays its frames, and keeps their order. */
final class SimulatedSocket implements ClientSocket {
  private static final int LONGEST_DELAY_NANOS = 500_000;

  /** The client's end. */
  interface Listener {
    void onFrame(byte[] frame);

    void onClosed(CloseReason reason);
  }

  private final World world;
  private final RandomGenerator random;
  private final Node node;
  private final int incarnation;
  private final Gateway gateway;
  private final SessionLaws sessions;
  private final int maxUnansweredFrames;
  private final Listener listener;
  private final Deque<Runnable> toGateway = new ArrayDeque<>();
  private final Deque<Runnable> toClient = new ArrayDeque<>();
  private final Deque<byte[]> unread = new ArrayDeque<>();
  private int unansweredFrames;
  private long unansweredBytes;
  private long unsentBytes;
  private long takenBytes;
  private Optional<ConnectResponse> handshake = Optional.empty();
  private boolean isOpenAtGateway = true;
  private boolean isOpenAtClient = true;
  private boolean isCut;
  /** The end of the client's frames has arrived, and the gateway does not know that yet. */
  private boolean hasUnreadEnd;

  SimulatedSocket(Node node, Gateway gateway, SessionLaws sessions, RandomGenerator random, int maxUnansweredFrames, Listener listener) {
    this.world = node.world();
    this.random = random;
    this.node = node;
    this.incarnation = node.incarnation();
    this.gateway = gateway;
    this.sessions = sessions;
    this.maxUnansweredFrames = maxUnansweredFrames;
    this.listener = listener;
    carryToGateway(() -> gateway.accepted(this));
  }

  // The client's side

  void write(byte[] frame) {
    carryToGateway(() -> {
      unread.addLast(frame);
      read();
    });
  }

  void hangUp() {
    isOpenAtClient = false;
    carryToGateway(() -> {
      hasUnreadEnd = true;
      read();
    });
  }

  /** From now on nothing arrives, and neither side learns that the other has closed the socket. */
  void cut() {
    isCut = true;
  }

  /** Whether the client can see that the node's process has ended. */
  boolean isReset() {
    return !isCut && !isServed();
  }

  /** Whether the gateway has reported an answer for each frame. Otherwise a real socket would pause forever in the end. */
  boolean isBalanced() {
    return unansweredFrames == 0 && unansweredBytes == 0;
  }

  // The gateway's side

  @Override
  public ClientAddress address() {
    return ClientAddress.UNKNOWN;
  }

  @Override
  public List<Identity> identities() {
    return List.of();
  }

  @Override
  public SaslStep sasl(byte[] token) {
    return new SaslStep.Failed("", RefusalCauses.SASL_IS_OFF);
  }

  @Override
  public void send(List<byte[]> frames, int answeredFrames, long answeredBytes) {
    handshake = handshake.or(() -> Optional.of(Wire.read(new ByteArrayInputStream(frames.getFirst()), new ConnectResponse())));
    handshake.map(ConnectResponse::getSessionId).filter(id -> id != 0).ifPresent(sessions::onFrameLeft);
    for (byte[] frame : frames) {
      unsentBytes += frame.length;
      carry(toClient, () -> arrive(frame));
    }
    unansweredFrames -= answeredFrames;
    unansweredBytes -= answeredBytes;
    read();
  }

  private void arrive(byte[] frame) {
    boolean wasBusy = unsentBytes > BUSY_BYTES;
    unsentBytes -= frame.length;
    takenBytes += frame.length;
    if (wasBusy && unsentBytes <= BUSY_BYTES && isServed()) {
      gateway.drained(this);
    }
    if (isOpenAtClient) {
      listener.onFrame(frame);
    }
  }

  private void read() {
    List<byte[]> frames = new ArrayList<>();
    while (!unread.isEmpty() && !isPaused()) {
      frames.add(unread.removeFirst());
      unansweredFrames++;
      unansweredBytes += frames.getLast().length;
    }
    if (!frames.isEmpty()) {
      gateway.received(this, frames);
    }
    if (hasUnreadEnd && unread.isEmpty()) {
      hasUnreadEnd = false;
      gateway.disconnected(this);
    }
  }

  @Override
  public long unsentBytes() {
    return unsentBytes;
  }

  @Override
  public long takenBytes() {
    return takenBytes;
  }

  @Override
  public boolean isPaused() {
    return unansweredFrames >= maxUnansweredFrames;
  }

  @Override
  public void close(CloseReason reason) {
    world.line("%s closes a socket: %s", node, reason);
    closeAtGateway();
    carry(toClient, () -> {
      if (isOpenAtClient) {
        listener.onClosed(reason);
      }
    });
  }

  private void closeAtGateway() {
    if (isOpenAtGateway) {
      isOpenAtGateway = false;
      gateway.closed(this);
    }
  }

  private boolean isServed() {
    return node.isUp() && node.incarnation() == incarnation;
  }

  private void carryToGateway(Runnable arrival) {
    carry(toGateway, () -> {
      if (isServed() && isOpenAtGateway) {
        arrival.run();
      }
    });
  }

  private void carry(Deque<Runnable> direction, Runnable arrival) {
    direction.addLast(arrival);
    world.after(Duration.ofNanos(1 + random.nextInt(LONGEST_DELAY_NANOS)), () -> {
      Runnable oldest = direction.removeFirst();
      if (!isCut) {
        oldest.run();
      }
    });
  }
}
