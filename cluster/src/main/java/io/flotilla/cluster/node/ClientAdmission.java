package io.flotilla.cluster.node;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Whether a node serves clients. A node that awaits a restore does not, because they would see an empty cluster, and their
 * writes would make the restore refuse. Each way in for clients asks here. Thread-safe.
 */
public final class ClientAdmission {
  public static final String CLOSED = "the cluster is closed until a restore completes";

  /** A refusal takes this long at most. Otherwise a client could repeat its request without a pause. */
  private static final Duration REFUSAL_DELAY = Duration.ofSeconds(1);

  private volatile boolean isOpen = true;

  public boolean isOpen() {
    return isOpen;
  }

  /** Call this before the services start. */
  public void close() {
    isOpen = false;
  }

  public void open() {
    isOpen = true;
  }

  GroupClient guard(GroupClient groups, ClientTime time) {
    return request -> isOpen ? groups.send(request)
        : time.after(Collections.min(List.of(request.limit(), REFUSAL_DELAY)))
            .thenApply(_ -> new GroupReply.NotApplied(GroupReply.Reason.NO_LEADER));
  }
}
