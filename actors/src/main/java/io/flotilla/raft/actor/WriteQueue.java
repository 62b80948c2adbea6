package io.flotilla.raft.actor;

import io.flotilla.raft.Effect;
import io.flotilla.raft.LogEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Sends one batch of writes at a time to {@link RaftLog}. Writes that arrive in the meantime form the next batch. So one disk sync serves all of
 * them. Not thread-safe.
 */
final class WriteQueue {
  /** A task for the log. Tasks are sent in the order in which they were requested. */
  private sealed interface Item {
    record Write(Effect.Persist persist) implements Item {}

    /** A snapshot covers the writes before it, so it is sent after them. Later writes do not wait for it. */
    record Snapshot(RaftLog.Command command) implements Item {}
  }

  private final ActorRef<? super RaftLog.Command> log;
  private final long maxBatchBytes;
  private final Deque<Item> waiting = new ArrayDeque<>();
  private final WatchedPart disk;
  private Optional<WatchedPart.Operation> writing = Optional.empty();
  private long waitingBytes;
  private long latestNanos;
  private long latencyNanos;

  WriteQueue(ActorRef<? super RaftLog.Command> log, long maxBatchBytes, WatchedPart disk) {
    this.log = log;
    this.maxBatchBytes = maxBatchBytes;
    this.disk = disk;
  }

  void write(Effect.Persist persist) {
    waitingBytes += sizeOf(persist.entries());
    waiting.add(new Item.Write(persist));
    handOver();
  }

  void snapshot(RaftLog.Command command) {
    waiting.add(new Item.Snapshot(command));
    handOver();
  }

  /** The batch in progress is durable. */
  void written() {
    long tookNanos = writing.isPresent() ? writing.get().ageNanos() : 0;
    latencyNanos = Math.min(latestNanos, tookNanos);
    latestNanos = tookNanos;
    stopWatching();
    writing = Optional.empty();
    handOver();
  }

  /** Call this when the replica stops. Otherwise its last write would seem to hang forever. */
  void stopWatching() {
    writing.ifPresent(WatchedPart.Operation::close);
  }

  /** Whether the batch in progress has taken half of the stall timeout. */
  boolean isHalfwayToStall() {
    return writing.isPresent() && writing.get().isHalfwayToStall();
  }

  /** The time of the quicker of the last two batches, so that a single pause does not count. */
  long latencyNanos() {
    return latencyNanos;
  }

  /** The size of the entries behind the batch in progress. */
  long waitingBytes() {
    return waitingBytes;
  }

  private void handOver() {
    while (writing.isEmpty() && !waiting.isEmpty()) {
      switch (waiting.removeFirst()) {
        case Item.Snapshot(var command) -> log.tell(command);
        case Item.Write(var first) -> {
          writing = Optional.of(disk.begin());
          waitingBytes -= sizeOf(first.entries());
          log.tell(batchFrom(first));
        }
      }
    }
  }

  private RaftLog.Command.Append batchFrom(Effect.Persist first) {
    if (!(waiting.peekFirst() instanceof Item.Write)) {
      return append(first, first.entries());
    }
    Effect.Persist last = first;
    List<LogEntry> entries = new ArrayList<>(first.entries());
    long bytes = sizeOf(first.entries());
    while (waiting.peekFirst() instanceof Item.Write(var next) && bytes + sizeOf(next.entries()) <= maxBatchBytes) {
      waiting.removeFirst();
      replaceTail(entries, next.entries());
      bytes += sizeOf(next.entries());
      waitingBytes -= sizeOf(next.entries());
      last = next;
    }
    return append(last, entries);
  }

  private static RaftLog.Command.Append append(Effect.Persist last, List<LogEntry> entries) {
    return new RaftLog.Command.Append(last.writeNumber(),
        new RaftLogEvent.Appended(last.currentTerm(), last.votedFor(), last.appliedIndex(), entries));
  }

  /** An append at an existing index replaces that entry and all later ones (§5.3). This also holds within a batch. */
  private static void replaceTail(List<LogEntry> entries, List<LogEntry> replacement) {
    if (replacement.isEmpty()) {
      return;
    }
    long firstIndex = replacement.getFirst().index();
    while (!entries.isEmpty() && entries.getLast().index() >= firstIndex) {
      entries.removeLast();
    }
    entries.addAll(replacement);
  }

  private static long sizeOf(List<LogEntry> entries) {
    long bytes = 0;
    for (LogEntry entry : entries) {
      bytes += entry.sizeBytes();
    }
    return bytes;
  }
}
