package io.flotilla.scenarios.zookeeper.comparison;

import io.flotilla.scenarios.cluster.Await;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.apache.zookeeper.ClientCnxn;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.GetSASLRequest;
import org.apache.zookeeper.proto.SetWatches;
import org.apache.zookeeper.proto.SetWatches2;

/** Sends calls as frames on plain sockets. So it can send what ZooKeeper's client refuses, and it sees each byte. */
final class RawDriver implements Driver {
  private static final int ZXID_OFFSET = 4;
  private static final int CODE_OFFSET = 12;
  private static final int BODY_OFFSET = 16;
  private static final int SESSION_ID_OFFSET = 8;
  private static final int PASSWORD_OFFSET = 20;
  private static final int PASSWORD_BYTES = 16;

  private final Server server;
  private final Transcript transcript;
  private final Map<Integer, Session> sessions = new HashMap<>();
  private final List<Socket> sockets = new ArrayList<>();

  private static final class Session {
    Socket socket;
    long id;
    byte[] password = new byte[PASSWORD_BYTES];
    long lastZxid;
    int lastXid;
  }

  /** What a handshake says besides the session. {@code change} may spoil it. */
  record Greeting(int timeoutMillis, boolean hasLastByte, Consumer<ConnectRequest> change) {
    static Greeting of(int timeoutMillis, boolean hasLastByte) {
      return new Greeting(timeoutMillis, hasLastByte, _ -> {});
    }

    static Greeting changed(Consumer<ConnectRequest> change) {
      return new Greeting(TIMEOUT_MILLIS, true, change);
    }
  }

  RawDriver(Server server, Transcript transcript) {
    this.server = server;
    this.transcript = transcript;
  }

  @Override
  public void open(int session) throws IOException {
    sessions.remove(session);
    reconnect(session);
  }

  @Override
  public void reconnect(int session) throws IOException {
    connect(session, Greeting.of(TIMEOUT_MILLIS, sockets.size() % 2 == 0));
  }

  /** Opens the session, or attaches to it if it is known. An earlier connection stays open. */
  void connect(int number, Greeting greeting) throws IOException {
    tryConnect(number, greeting)
        .ifPresentOrElse(transcript::add, () -> transcript.add(new Line(number, "handshake").add("closed")));
  }

  /** With a short timeout, a busy server may close the socket in place of an answer. */
  void connectPatiently(int number, Greeting greeting) {
    transcript.add(Await.value("an answer to the handshake", () -> tryConnect(number, greeting)));
  }

  private Optional<Line> tryConnect(int number, Greeting greeting) throws IOException {
    Session session = sessions.computeIfAbsent(number, _ -> new Session());
    InetSocketAddress address = server.address(sockets.size());
    session.socket = new Socket(address.getAddress(), address.getPort());
    sockets.add(session.socket);
    session.socket.setTcpNoDelay(true);
    session.socket.setSoTimeout((int) Await.LIMIT.toMillis());
    var request = new ConnectRequest(0, session.lastZxid, greeting.timeoutMillis(), session.id, session.password, false);
    greeting.change().accept(request);
    byte[] sent = Call.bytesOf(request);
    write(session, List.of(greeting.hasLastByte() ? sent : Arrays.copyOf(sent, sent.length - 1)));
    Optional<byte[]> answer = read(session);
    answer.filter(_ -> session.id == 0).ifPresent(frame -> {
      session.id = ByteBuffer.wrap(frame).getLong(SESSION_ID_OFFSET);
      session.password = Arrays.copyOfRange(frame, PASSWORD_OFFSET, PASSWORD_OFFSET + PASSWORD_BYTES);
    });
    return answer.map(frame -> RawAnswer.ofHandshake(number, request.getPasswd(), frame));
  }

  /** Lets {@code copy} attach to the same session, while {@code original} keeps its connection. */
  void share(int original, int copy) {
    Session shared = new Session();
    shared.id = sessions.get(original).id;
    shared.password = sessions.get(original).password;
    sessions.put(copy, shared);
  }

  @Override
  public void send(int number, List<Call> calls) throws IOException {
    Session session = sessions.get(number);
    write(session, calls.stream().map(call -> frameOf(session, call)).toList());
    for (Call call : calls) {
      var _ = receive(number, call);
    }
  }

  private static byte[] frameOf(Session session, Call call) {
    int xid = switch (call.opcode()) {
      case OpCode.ping -> ClientCnxn.PING_XID;
      case OpCode.auth -> ClientCnxn.AUTHPACKET_XID;
      case OpCode.setWatches, OpCode.setWatches2 -> ClientCnxn.SET_WATCHES_XID;
      default -> ++session.lastXid;
    };
    byte[] body = withOwnZxid(call, session.lastZxid).body();
    return ByteBuffer.allocate(2 * Integer.BYTES + body.length).putInt(xid).putInt(call.opcode()).put(body).array();
  }

  /** Each server gets the last zxid that it has sent itself. */
  private static Call withOwnZxid(Call call, long zxid) {
    return switch (call.fields().orElse(null)) {
      case SetWatches old ->
          call.withFields(new SetWatches(zxid, old.getDataWatches(), old.getExistWatches(), old.getChildWatches()));
      case SetWatches2 all ->
          call.withFields(new SetWatches2(zxid, all.getDataWatches(), all.getExistWatches(), all.getChildWatches(),
          all.getPersistentWatches(), all.getPersistentRecursiveWatches()));
      case null, default -> call;
    };
  }

  /** Notes the events and the answer. Empty if the server has closed the connection. */
  private Optional<ByteBuffer> receive(int number, Call call) throws IOException {
    Session session = sessions.get(number);
    for (Optional<byte[]> frame = read(session); frame.isPresent(); frame = read(session)) {
      ByteBuffer header = ByteBuffer.wrap(frame.get());
      if (header.getInt(0) == ClientCnxn.NOTIFICATION_XID) {
        transcript.add(RawAnswer.ofEvent(number, frame.get()));
        continue;
      }
      transcript.add(RawAnswer.ofAnswer(number, call, frame.get()));
      if (RawAnswer.hasTreeZxid(call.opcode(), header.getInt(CODE_OFFSET))) {
        session.lastZxid = header.getLong(ZXID_OFFSET);
      }
      return Optional.of(header);
    }
    transcript.add(new Line(number, call).add("closed"));
    return Optional.empty();
  }

  /** Authenticates by DIGEST-MD5. The JDK's client checks the server's last token. */
  void sasl(int number, String password) throws IOException {
    SaslClient client = Sasl.createSaslClient(new String[] {"DIGEST-MD5"}, Server.SASL_USER, "zookeeper", "zk-sasl-md5",
        null, callbacks -> Arrays.stream(callbacks).forEach(callback -> fill(callback, password)));
    Session session = sessions.get(number);
    byte[] token = new byte[0];
    while (!client.isComplete()) {
      write(session, List.of(frameOf(session, Call.of(OpCode.sasl, new GetSASLRequest(token)))));
      Optional<ByteBuffer> answer = receive(number, Call.of(OpCode.sasl)).filter(frame -> frame.getInt(CODE_OFFSET) == 0);
      if (answer.isEmpty()) {
        return;
      }
      byte[] frame = answer.get().array();
      token = client.evaluateChallenge(Arrays.copyOfRange(frame, BODY_OFFSET + Integer.BYTES, frame.length));
    }
  }

  private static void fill(Callback callback, String password) {
    switch (callback) {
      case NameCallback name -> name.setName(Server.SASL_USER);
      case PasswordCallback secret -> secret.setPassword(password.toCharArray());
      case RealmCallback realm -> realm.setText(realm.getDefaultText());
      default -> throw new IllegalArgumentException("unexpected callback: " + callback);
    }
  }

  /** Waits until the server closes the connection, and notes all frames before that. */
  void awaitClose(int number) throws IOException {
    Session session = sessions.get(number);
    for (Optional<byte[]> frame = read(session); frame.isPresent(); frame = read(session)) {
      transcript.add(new Line(number, "a frame before the close").addData(frame.get()));
    }
    transcript.add(new Line(number, "connection").add("closed"));
    session.socket.close();
  }

  @Override
  public void disconnect(int session) throws IOException {
    sessions.get(session).socket.close();
  }

  @Override
  public void end(int session) throws IOException {
    send(session, List.of(Call.of(OpCode.closeSession)));
    awaitClose(session);
  }

  private static void write(Session session, List<byte[]> frames) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (byte[] frame : frames) {
      bytes.writeBytes(ByteBuffer.allocate(Integer.BYTES + frame.length).putInt(frame.length).put(frame).array());
    }
    try {
      bytes.writeTo(session.socket.getOutputStream());
    } catch (SocketException _) {
      // The server has closed the connection. The next read notes that.
    }
  }

  private static Optional<byte[]> read(Session session) throws IOException {
    try {
      DataInputStream in = new DataInputStream(session.socket.getInputStream());
      byte[] frame = new byte[in.readInt()];
      in.readFully(frame);
      return Optional.of(frame);
    } catch (EOFException | SocketException _) {
      return Optional.empty();
    }
  }

  @Override
  public void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
