package io.flotilla.node;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Opens a session at ZooKeeper's port, creates a znode, and then writes and reads it. */
final class TrialZooKeeperClient extends TrialClient {
  private static final int CREATE = 1;
  private static final int GET_DATA = 4;
  private static final int SET_DATA = 5;
  private static final int SESSION_TIMEOUT_MILLIS = 30_000;
  private static final int PASSWORD_BYTES = 16;
  private static final int ALL_PERMISSIONS = 31;
  private static final int PERSISTENT = 0;
  private static final int ANY_VERSION = -1;
  private static final int MAX_FRAME_BYTES = 1024;

  private final String path = "/" + UUID.randomUUID();

  TrialZooKeeperClient(Socket socket) throws IOException {
    super(socket);
    // The protocol's version, the last zxid, the timeout, the session, its password, and whether it is read-only.
    var _ = exchange(newFrame().putInt(0).putLong(0).putInt(SESSION_TIMEOUT_MILLIS).putLong(0).putInt(PASSWORD_BYTES)
        .put(new byte[PASSWORD_BYTES]).put((byte) 0));
  }

  @Override
  boolean request(long number) throws IOException {
    ByteBuffer frame = newFrame().putInt((int) number + 1);
    if (number == 0) {
      put(VALUE, put(path, frame.putInt(CREATE))).putInt(1).putInt(ALL_PERMISSIONS);
      put("anyone", put("world", frame)).putInt(PERSISTENT);
    } else if (isRead(number)) {
      put(path, frame.putInt(GET_DATA)).put((byte) 0);
    } else {
      put(VALUE, put(path, frame.putInt(SET_DATA))).putInt(ANY_VERSION);
    }
    int error = exchange(frame).getInt(Integer.BYTES + Long.BYTES);
    return error == 0;
  }

  private ByteBuffer exchange(ByteBuffer frame) throws IOException {
    byte[] bytes = new byte[frame.position()];
    frame.putInt(0, bytes.length - Integer.BYTES).get(0, bytes);
    write(bytes);
    byte[] answer = new byte[in.readInt()];
    in.readFully(answer);
    return ByteBuffer.wrap(answer);
  }

  /** Leaves room for the frame's length. */
  private static ByteBuffer newFrame() {
    return ByteBuffer.allocate(MAX_FRAME_BYTES).putInt(0);
  }

  private static ByteBuffer put(String text, ByteBuffer frame) {
    return frame.putInt(text.length()).put(text.getBytes(StandardCharsets.US_ASCII));
  }
}
