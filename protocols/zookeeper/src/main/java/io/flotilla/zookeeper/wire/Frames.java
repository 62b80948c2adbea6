package io.flotilla.zookeeper.wire;

import java.nio.ByteBuffer;
import org.apache.zookeeper.proto.WatcherEvent;

/** The frames that follow the {@link Handshake}. The length before each frame belongs to the socket, and is not included. */
public final class Frames {
  /** An xid and an opcode. */
  public static final int REQUEST_HEADER_BYTES = 8;
  /** An xid, a zxid and an error code. */
  public static final int ANSWER_HEADER_BYTES = 16;
  public static final int EVENT_XID = -1;
  /** The zxid of an event that {@code setWatches} finds to be missed. */
  public static final long NO_ZXID = -1;

  private static final int STATE_CONNECTED = 3;

  private Frames() {}

  public static byte[] answer(int xid, long zxid, int errorNumber, byte[] body) {
    return ByteBuffer.allocate(ANSWER_HEADER_BYTES + body.length).putInt(xid).putLong(zxid).putInt(errorNumber).put(body).array();
  }

  public static byte[] event(long zxid, EventType type, String path) {
    byte[] body = new Jute.Writer().write(new WatcherEvent(type.number(), STATE_CONNECTED, path)).take();
    return answer(EVENT_XID, zxid, ErrorCode.OK.number(), body);
  }
}
