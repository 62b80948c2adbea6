package io.flotilla.cluster.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Can hold a request back for a millisecond, so that it travels with the next request to its group. Both then share one write to the disk.
 * Otherwise the next request would wait for the first one's write, and then for its own. Thread-safe.
 */
public final class DelayingClient implements GroupClient {
  private final GroupClient groups;
  private final ClientTime time;
  private final Map<String, List<Runnable>> delayed = new TreeMap<>();
  private boolean isTimerSet;

  public DelayingClient(GroupClient groups, ClientTime time) {
    this.groups = groups;
    this.time = time;
  }

  @Override
  public CompletionStage<GroupReply> send(GroupRequest request) {
    take(request.groupId()).forEach(Runnable::run);
    return groups.send(request);
  }

  /** Sends the request just before the next one to its group, or after a millisecond. */
  public synchronized CompletionStage<GroupReply> sendSoon(GroupRequest request) {
    CompletableFuture<GroupRequest> due = new CompletableFuture<>();
    delayed.computeIfAbsent(request.groupId(), _ -> new ArrayList<>()).add(() -> due.complete(request));
    if (!isTimerSet) {
      isTimerSet = true;
      time.inAMillisecond().execute(this::flush);
    }
    return due.thenCompose(groups::send);
  }

  /** Sends all delayed requests now. */
  public void flush() {
    takeAll().forEach(Runnable::run);
  }

  // The requests are sent outside the lock, because their callbacks may run at once and take other locks.

  private synchronized List<Runnable> take(String groupId) {
    return Objects.requireNonNullElse(delayed.remove(groupId), List.of());
  }

  private synchronized List<Runnable> takeAll() {
    isTimerSet = false;
    return List.copyOf(delayed.keySet()).stream().flatMap(groupId -> take(groupId).stream()).toList();
  }
}
