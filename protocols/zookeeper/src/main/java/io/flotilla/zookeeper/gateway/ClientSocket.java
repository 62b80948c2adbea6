package io.flotilla.zookeeper.gateway;

import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.Refusal;
import io.flotilla.zookeeper.wire.Identity;
import java.util.List;

/** The transport of one connection: a TCP socket, or a simulated one. The gateway calls it from its actor, so no method may block. */
public interface ClientSocket {
  /** While more than this waits for the client to read it, the gateway starts no request batch. */
  int BUSY_BYTES = 1 << 20;

  ClientAddress address();

  /** What the transport has proved: the client's address, and the subject of its certificate. */
  List<Identity> identities();

  /** Takes the next step of the connection's SASL exchange. */
  SaslStep sasl(byte[] token);

  /** Whether the file of users has this name and password. If so, the connection now belongs to that user. */
  default boolean maybeLogIn(String name, String password) {
    return false;
  }

  /**
   * Sends frames in order, each after its length. The arrays may be shared between sockets.
   *
   * @param answeredFrames how many of the client's frames have their answer with this call. Each gets exactly one
   * @param answeredBytes the size of those. The socket limits the frames and bytes without an answer by pausing its reads
   */
  void send(List<byte[]> frames, int answeredFrames, long answeredBytes);

  /** The bytes of those calls of {@link #send} that the operating system has not yet taken completely. */
  long unsentBytes();

  /** All bytes that the operating system has taken so far. This also grows in the middle of a large frame. */
  long takenBytes();

  /** Whether the socket has paused its reads, so that the client's pings cannot arrive. */
  boolean isPaused();

  /** Closes the socket, after the frames that it can still send soon. */
  void close(CloseReason reason);

  /** The result of a step of SASL. */
  sealed interface SaslStep {
    record Challenge(byte[] token) implements SaslStep {}

    record Authenticated(byte[] token, String name) implements SaslStep {}

    /** {@code claimedUser} is empty if the client has not named one. */
    record Failed(String claimedUser, Refusal.Cause cause) implements SaslStep {}
  }
}
