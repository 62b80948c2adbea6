package io.flotilla.scenarios.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.zookeeper.wire.Jute;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetSASLRequest;
import org.apache.zookeeper.proto.SetDataRequest;

/** ZooKeeper's protocol on plain sockets, with SASL. */
record ZooKeeper(int port) implements Protocol {
  private static final int TIMEOUT_MILLIS = 40_000;
  private static final int ERROR_OFFSET = Integer.BYTES + Long.BYTES;

  private static byte[] frame(Record... records) {
    Jute.Writer out = new Jute.Writer();
    Arrays.stream(records).forEach(out::write);
    byte[] content = out.take();
    return ByteBuffer.allocate(Integer.BYTES + content.length).putInt(content.length).put(content).array();
  }

  private static byte[] request(int opcode, Record... body) {
    byte[] content = frame(body);
    int length = content.length - Integer.BYTES;
    return ByteBuffer.allocate(3 * Integer.BYTES + length).putInt(2 * Integer.BYTES + length).putInt(1).putInt(opcode)
        .put(content, Integer.BYTES, length).array();
  }

  private static ByteBuffer exchange(Socket socket, byte[] frame) throws IOException {
    socket.getOutputStream().write(frame);
    DataInputStream in = new DataInputStream(socket.getInputStream());
    return ByteBuffer.wrap(in.readNBytes(in.readInt()));
  }

  /** Expects a success, and returns the body of the answer. */
  static ByteBuffer call(Socket socket, int opcode, Record... body) throws IOException {
    ByteBuffer answer = exchange(socket, request(opcode, body)).position(ERROR_OFFSET);
    assertThat(answer.getInt()).as("the error of opcode %d", opcode).isZero();
    return answer;
  }

  Socket session(Crowd crowd) throws IOException {
    Socket socket = crowd.connect(port);
    exchange(socket, frame(new ConnectRequest(0, 0, TIMEOUT_MILLIS, 0, new byte[16], false)));
    return socket;
  }

  Socket session(Crowd crowd, Login user) throws IOException {
    Socket socket = session(crowd);
    SaslClient sasl = Sasl.createSaslClient(new String[] {"DIGEST-MD5"}, user.name(), "zookeeper", "zk-sasl-md5", Map.of(),
        questions -> Arrays.stream(questions).forEach(question -> answer(question, user)));
    ByteBuffer first = call(socket, OpCode.sasl, new GetSASLRequest(new byte[0]));
    byte[] challenge = new byte[first.getInt()];
    first.get(challenge);
    call(socket, OpCode.sasl, new GetSASLRequest(sasl.evaluateChallenge(challenge)));
    return socket;
  }

  private static void answer(Callback question, Login user) {
    switch (question) {
      case NameCallback name -> name.setName(user.name());
      case PasswordCallback password -> password.setPassword(user.name().toCharArray());
      case RealmCallback realm -> realm.setText(realm.getDefaultText());
      default -> throw new AssertionError(question);
    }
  }

  @Override
  public void write(Login user, int bytes) throws IOException {
    try (Crowd own = new Crowd()) {
      Socket socket = session(own, user);
      exchange(socket, request(OpCode.create, new CreateRequest("/" + bytes, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, 0)));
      call(socket, OpCode.setData, new SetDataRequest("/" + bytes, new byte[bytes], -1));
    }
  }

  @Override
  public void readAndRenew(Login user) throws IOException {
    try (Crowd own = new Crowd()) {
      Socket socket = session(own, user);
      assertThat(call(socket, OpCode.getData, new GetDataRequest("/" + SMALL_BYTES, false)).getInt()).isEqualTo(SMALL_BYTES);
      call(socket, OpCode.ping);
    }
  }

  @Override
  public void stallAsStranger(Crowd crowd) throws IOException {
    crowd.send(session(crowd), ByteBuffer.allocate(Integer.BYTES).putInt(LARGE_BYTES).array(), 1);
  }

  @Override
  public void stallWrite(Crowd crowd, Login user, int sentBytes) throws IOException {
    crowd.send(session(crowd, user), ByteBuffer.allocate(Integer.BYTES).putInt(LARGE_BYTES).array(), sentBytes);
  }

  @Override
  public void stallRead(Crowd crowd, Login user) throws IOException {
    Socket socket = session(crowd, user);
    for (int number = 0; number < 8; number++) {
      socket.getOutputStream().write(request(OpCode.getData, new GetDataRequest("/" + LARGE_BYTES, false)));
    }
  }
}
