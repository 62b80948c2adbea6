package io.flotilla.scenarios.zookeeper.port;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.zookeeper.wire.Jute;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.GetDataRequest;

/** A socket that sends any bytes to a port on this machine. It sends no pings. */
final class RawClient implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 40_000;

  private final Socket socket;
  private final DataInputStream in;
  private int lastXid;

  record Answer(int xid, long zxid, int error, int bodyBytes) {}

  RawClient(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout((int) Await.LIMIT.toMillis());
    socket.setTcpNoDelay(true);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  static RawClient withSession(int port) throws IOException {
    RawClient client = new RawClient(port);
    assertThat(client.openSession()).as("a session").isTrue();
    return client;
  }

  boolean openSession() throws IOException {
    return openSession(TIMEOUT_MILLIS);
  }

  /** False if the server closes the socket instead. */
  boolean openSession(int timeoutMillis) throws IOException {
    write(framed(handshake(timeoutMillis)));
    return nextFrame().isPresent();
  }

  static byte[] handshake(int timeoutMillis) {
    return bytesOf(new ConnectRequest(0, 0, timeoutMillis, 0, new byte[16], false));
  }

  static byte[] bytesOf(Record... records) {
    Jute.Writer out = new Jute.Writer();
    Arrays.stream(records).forEach(out::write);
    return out.take();
  }

  static byte[] framed(byte[] content) {
    return ByteBuffer.allocate(Integer.BYTES + content.length).putInt(content.length).put(content).array();
  }

  /** The frame of the next request, with its length. The xids count from 1. */
  byte[] request(int opcode, byte[] body) {
    return framed(ByteBuffer.allocate(2 * Integer.BYTES + body.length).putInt(++lastXid).putInt(opcode).put(body).array());
  }

  void write(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  void writeInt(int number) throws IOException {
    write(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
  }

  void send(int opcode, Record... body) throws IOException {
    write(request(opcode, bytesOf(body)));
  }

  /** Returns the answer's error code. */
  int call(int opcode, Record... body) throws IOException {
    send(opcode, body);
    Answer answer = next().orElseThrow();
    assertThat(answer.xid()).isEqualTo(lastXid);
    return answer.error();
  }

  int create(String path, int dataBytes) throws IOException {
    return call(OpCode.create, new CreateRequest(path, new byte[dataBytes], ZooDefs.Ids.OPEN_ACL_UNSAFE, 0));
  }

  int exists(String path) throws IOException {
    return call(OpCode.exists, new GetDataRequest(path, false));
  }

  /** Empty once the server has closed the socket. */
  Optional<Answer> next() throws IOException {
    return nextFrame().map(ByteBuffer::wrap).map(frame -> new Answer(frame.getInt(), frame.getLong(), frame.getInt(), frame.remaining()));
  }

  Optional<byte[]> nextFrame() throws IOException {
    try {
      byte[] frame = new byte[in.readInt()];
      in.readFully(frame);
      return Optional.of(frame);
    } catch (EOFException | SocketException _) {
      return Optional.empty();
    }
  }

  /** Sends the word as {@code echo WORD | nc -N} does, and reads to the end. */
  String ask(String word) throws IOException {
    write((word + "\n").getBytes(UTF_8));
    socket.shutdownOutput();
    return new String(in.readAllBytes(), UTF_8);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
