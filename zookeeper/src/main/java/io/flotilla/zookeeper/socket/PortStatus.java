package io.flotilla.zookeeper.socket;

import io.flotilla.zookeeper.gateway.CloseReason;
import java.util.Map;

/**
 * The numbers of a port at one moment. The frames and the closed connections are counted since its start.
 *
 * @param requestBytes the memory of requests that have no answer yet
 */
public record PortStatus(int connections, long requestBytes, long unsentBytes, long receivedFrames, long sentFrames,
    Map<CloseReason, Long> closed) {
  public PortStatus {
    closed = Map.copyOf(closed);
  }

  public long closedFor(CloseReason reason) {
    return closed.getOrDefault(reason, 0L);
  }
}
