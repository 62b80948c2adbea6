import module java.base;

import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.RequestHeader;

/** A session of ZooKeeper on the caller's thread. It sends no pings, so a caller that pauses loses it. */
final class BareZooKeeper {
  private static final int EVENT_XID = -1, PING_XID = -2;
  /** A reply begins with its xid and a zxid. */
  private static final int ERROR_OFFSET = 12;

  private final DataInputStream in;
  private final OutputStream out;
  private final ByteArrayOutputStream frame = new ByteArrayOutputStream();
  private int xid;
  private int events;

  BareZooKeeper(Socket socket, int sessionMillis) throws IOException {
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 1 << 16));
    out = new BufferedOutputStream(socket.getOutputStream(), 1 << 17);
    write(new ConnectRequest(0, 0, sessionMillis, 0, new byte[16], false));
    readFrame();
  }

  void send(int opcode, Record request) throws IOException {
    write(new RequestHeader(++xid, opcode), request);
  }

  /** False if the session has ended. */
  boolean ping() throws IOException {
    write(new RequestHeader(PING_XID, OpCode.ping));
    return readReply().getInt() == 0;
  }

  void close() throws IOException {
    write(new RequestHeader(++xid, OpCode.closeSession));
    readReply();
  }

  /** Waits for the oldest request. The result has its error code, and then its body. */
  ByteBuffer readReply() throws IOException {
    ByteBuffer reply = readFrame();
    while (isEvent(reply)) {
      reply = readFrame();
    }
    return reply.position(ERROR_OFFSET);
  }

  /** Waits until the session has had this many events. No request may be open. */
  void awaitEvents(int count) throws IOException {
    while (events < count) {
      ZoneRow.expect("an event", true, isEvent(readFrame()));
    }
  }

  private boolean isEvent(ByteBuffer reply) {
    boolean isEvent = reply.getInt(0) == EVENT_XID;
    events += isEvent ? 1 : 0;
    return isEvent;
  }

  void flush() throws IOException {
    out.flush();
  }

  private void write(Record... records) throws IOException {
    frame.reset();
    for (Record record : records) {
      record.serialize(BinaryOutputArchive.getArchive(frame), "");
    }
    new DataOutputStream(out).writeInt(frame.size());
    frame.writeTo(out);
  }

  private ByteBuffer readFrame() throws IOException {
    out.flush();
    byte[] bytes = new byte[in.readInt()];
    in.readFully(bytes);
    return ByteBuffer.wrap(bytes);
  }
}
