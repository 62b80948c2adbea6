package io.flotilla.zookeeper.gateway;

import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.throttle.Throttle;
import io.flotilla.codec.Level;
import io.flotilla.net.Allowance;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.Refusal;
import io.flotilla.traffic.RequestListener;
import io.flotilla.traffic.ServedRequest;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeQuery;
import io.flotilla.zookeeper.tree.TreeReply;
import io.flotilla.zookeeper.tree.TreeStateMachine;
import io.flotilla.zookeeper.wire.Bodies;
import io.flotilla.zookeeper.wire.Identity;
import io.flotilla.zookeeper.wire.Opcode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.GetDataRequest;

/** The gateway's classes and a tree, which run in the test's thread. */
final class LocalGateway implements TreeCalls, RequestListener {
  static final Duration TIMEOUT = Duration.ofSeconds(30);
  static final int MAX_SESSIONS = 100;
  static final int MAX_WATCHES = 100;

  private static final int HELD_BYTES = 4 << 20;

  final TreeStateMachine machine = new TreeStateMachine(TreeStateMachine.HISTORY_BYTES);
  final GatewayContext context;
  final List<ServedRequest> served = new ArrayList<>();
  final List<Refusal> refusals = new ArrayList<>();
  long nanos;
  Instant now = Instant.parse("2026-03-04T05:06:07Z");
  boolean isFull;
  ClientSocket.SaslStep saslStep = new ClientSocket.SaslStep.Failed("", RefusalCauses.SASL_IS_OFF);

  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private final List<Connection> connections = new ArrayList<>();
  private long index;

  LocalGateway() {
    this(false);
  }

  LocalGateway(boolean requiresAuthentication) {
    var settings = new GatewaySettings(TIMEOUT, TIMEOUT, TIMEOUT, 1_048_575, HELD_BYTES, MAX_SESSIONS,
        new Allowance.Fixed(MAX_WATCHES), List.of(), requiresAuthentication, false, false, true);
    context = new GatewayContext(settings, this, () -> nanos, () -> now, new Random(1), (_, _) -> {}, this,
        new Throttle(false, RaftClock.system(), tasks::add, (_, _, _) -> {}), tasks::add);
    machine.useLevel(Level.HIGHEST);
  }

  @Override
  public void onServed(ServedRequest request) {
    served.add(request);
  }

  @Override
  public void onRefused(Refusal refusal) {
    refusals.add(refusal);
  }

  @Override
  public void send(TreeCommand command, boolean reclaims, Duration limit, Consumer<TreeOutcome> handler) {
    tasks.add(() -> {
      if (isFull && !reclaims) {
        handler.accept(new TreeOutcome.Full());
        return;
      }
      Optional<byte[]> refusal = machine.commandCheck().refusalOf(TreeCommand.CODEC.encode(command));
      handler.accept(outcomeOf(refusal.orElseGet(() -> apply(command))));
    });
  }

  byte[] apply(TreeCommand command) {
    return machine.apply(++index, 0, TreeCommand.CODEC.encode(command));
  }

  @Override
  public void ask(TreeQuery query, Kind kind, Duration limit, Consumer<TreeOutcome> handler) {
    byte[] bytes = TreeQuery.CODEC.encode(query);
    tasks.add(() -> handler.accept(machine.query(bytes).map(LocalGateway::outcomeOf).orElseGet(TreeOutcome.Unknown::new)));
  }

  private static TreeOutcome outcomeOf(byte[] reply) {
    return new TreeOutcome.Replied(TreeReply.CODEC.decodeTrusted(reply));
  }

  void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.removeFirst().run();
      context.eventMemory.enforceLimit(connections);
    }
  }

  /** Lets the feed reach the tree. */
  void publish() {
    context.feed.maybeAsk();
    runTasks();
  }

  Client connect() {
    return new Client();
  }

  final class Client implements ClientSocket {
    final List<byte[]> frames = new ArrayList<>();
    final Connection connection = new Connection(context, this);
    Optional<CloseReason> closeReason = Optional.empty();
    /** Unless it is set, the client reads only in {@link #read}. */
    boolean readsAtOnce = true;
    private long unreadBytes;
    private long takenBytes;

    private Client() {
      connections.add(connection);
      connection.onFrames(List.of(Bodies.of(new ConnectRequest(0, 0, 1, 0, new byte[16], false))));
      runTasks();
    }

    List<byte[]> call(Opcode opcode, Record request) {
      return call(opcode, Bodies.of(request));
    }

    /** Returns all frames that the client has got so far. */
    List<byte[]> call(Opcode opcode, byte[] body) {
      connection.onFrames(List.of(frameOf(opcode, body)));
      runTasks();
      return frames;
    }

    void read() {
      read(unreadBytes);
    }

    void read(long bytes) {
      unreadBytes -= bytes;
      takenBytes += bytes;
      connection.onDrained();
      runTasks();
    }

    long sessionId() {
      return ByteBuffer.wrap(frames.getFirst()).getLong(2 * Integer.BYTES);
    }

    /** The code in the header of the last answer. */
    int lastError() {
      return ByteBuffer.wrap(frames.getLast()).getInt(Integer.BYTES + Long.BYTES);
    }

    /** Sends all requests at once, and returns the error codes of their answers. */
    List<Integer> createAndRead(int reads) {
      List<byte[]> sent = new ArrayList<>();
      sent.add(frameOf(Opcode.CREATE, Bodies.of(new CreateRequest("/new", null, Bodies.OPEN, 0))));
      sent.addAll(Collections.nCopies(reads, frameOf(Opcode.GET_DATA, Bodies.of(new GetDataRequest("/new", false)))));
      connection.onFrames(sent);
      runTasks();
      return frames.stream().skip(1).map(frame -> ByteBuffer.wrap(frame).getInt(Integer.BYTES + Long.BYTES)).toList();
    }

    static byte[] frameOf(Opcode opcode, byte[] body) {
      return ByteBuffer.allocate(2 * Integer.BYTES + body.length).putInt(1).putInt(opcode.number()).put(body).array();
    }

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
      return saslStep;
    }

    @Override
    public void send(List<byte[]> sent, int answeredFrames, long answeredBytes) {
      frames.addAll(sent);
      unreadBytes += readsAtOnce ? 0 : sent.stream().mapToLong(frame -> frame.length).sum();
    }

    @Override
    public long unsentBytes() {
      return unreadBytes;
    }

    @Override
    public long takenBytes() {
      return takenBytes;
    }

    @Override
    public boolean isPaused() {
      return false;
    }

    @Override
    public void close(CloseReason reason) {
      closeReason = Optional.of(reason);
    }
  }
}
