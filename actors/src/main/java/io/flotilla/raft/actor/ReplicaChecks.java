package io.flotilla.raft.actor;

import io.flotilla.raft.PeerId;
import io.flotilla.raft.machine.StateParts;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Connects the replicas of a node with its consistency checks. A replica's hash stays here after it has stopped, so each
 * node that asks comes to the same verdict. Thread-safe.
 */
public final class ReplicaChecks {
  private final Map<String, HashTask> latest = new ConcurrentHashMap<>();
  private volatile Consumer<String> suspicions = _ -> { };

  public StateHash hashOf(String groupId, PeerId replica) {
    HashTask task = latest.get(groupId);
    return task != null && task.owner().equals(replica) ? task.status() : StateHash.NONE;
  }

  /** A command has thrown an exception here, and may not have on other replicas. The group will be checked soon. */
  public void suspect(String groupId) {
    suspicions.accept(groupId);
  }

  /** The listener gets the group of each {@link #suspect}, on the state machine's thread. It must not block. */
  public void onSuspicion(Consumer<String> listener) {
    suspicions = listener;
  }

  /** A replica has one view at a time, because each keeps memory and files in use. */
  void begin(ReplicaSpec replica, long index, Consumer<StateParts> offer, Executor executor) {
    HashTask task = new HashTask(replica, index);
    HashTask former = latest.put(replica.groupId(), task);
    if (former != null) {
      former.cancel();
    }
    task.start(offer, executor);
  }

  /** The replica stops, or replaces its state. */
  void cancel(String groupId) {
    Optional.ofNullable(latest.get(groupId)).ifPresent(HashTask::cancel);
  }
}
