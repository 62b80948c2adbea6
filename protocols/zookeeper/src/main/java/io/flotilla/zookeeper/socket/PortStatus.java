package io.flotilla.zookeeper.socket;

import io.flotilla.zookeeper.gateway.CloseReason;
import java.util.Map;

/**
 * The numbers of a port at one moment. The frames and the closed connections are counted since its start.
 *
 * @param requestBytes the memory of requests that have no answer yet
 * @param bufferBytes Netty's buffers in use. They hold unsent frames, and incomplete records of TLS
 */
public record PortStatus(int connections, long unansweredFrames, long requestBytes, long bufferBytes, long receivedFrames,
    long sentFrames, Map<CloseReason, Long> closed) {
  public static final PortStatus UNUSED = new PortStatus(0, 0, 0, 0, 0, 0, Map.of());

  public PortStatus {
    closed = Map.copyOf(closed);
  }

  public long closedFor(CloseReason reason) {
    return closed.getOrDefault(reason, 0L);
  }
}
