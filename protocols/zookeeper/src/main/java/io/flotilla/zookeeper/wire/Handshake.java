package io.flotilla.zookeeper.wire;

import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ConnectResponse;

/**
 * The first frame of a connection, and its answer.
 *
 * @param sessionId 0 asks for a new session
 * @param hasReadOnlyByte whether the frame has its last field. Old clients leave it out, and expect an answer without it
 */
public record Handshake(long lastZxidSeen, int timeoutMillis, long sessionId, byte[] password, boolean hasReadOnlyByte) {
  public static final int PASSWORD_BYTES = 16;

  private static final int BYTES_BEFORE_PASSWORD = 28;

  /** Empty if the frame is malformed. */
  public static Optional<Handshake> parse(byte[] frame) {
    try {
      ConnectRequest sent = new Jute.Reader(Arrays.copyOf(frame, frame.length + 1)).read(new ConnectRequest());
      byte[] password = Objects.requireNonNullElse(sent.getPasswd(), new byte[0]);
      boolean hasReadOnlyByte = frame.length > BYTES_BEFORE_PASSWORD + password.length;
      return Optional.of(new Handshake(sent.getLastZxidSeen(), sent.getTimeOut(), sent.getSessionId(), password, hasReadOnlyByte));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  public byte[] answer(long grantedSessionId, int grantedTimeoutMillis, byte[] grantedPassword) {
    byte[] frame = new Jute.Writer().write(new ConnectResponse(0, grantedTimeoutMillis, grantedSessionId, grantedPassword, false)).take();
    return hasReadOnlyByte ? frame : Arrays.copyOf(frame, frame.length - 1);
  }

  /** The answer that makes a client give up its session. */
  public byte[] expired() {
    return answer(0, 0, new byte[PASSWORD_BYTES]);
  }
}
