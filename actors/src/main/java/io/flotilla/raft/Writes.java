package io.flotilla.raft;

import static io.flotilla.raft.Checks.check;

import java.util.ArrayList;
import java.util.List;

/**
 * Writes that the core requested and that are not durable yet, with the messages that wait for them.
 *
 * @param lastWriteNumber the number of the latest requested write
 * @param durableIndex the log is durable up to this index
 * @param pending the unfinished writes, in the order of the requests
 * @param owedTimeouts the election timeouts that have passed during this election's writes, less those that have passed since
 */
public record Writes(long lastWriteNumber, long durableIndex, List<Pending> pending, int owedTimeouts) {
  /**
   * One write.
   *
   * @param lastIndex the last index of the log once this write is durable
   * @param promises the messages to send then: votes, acknowledgements, and a candidate's requests for votes
   */
  public record Pending(long writeNumber, long lastIndex, List<Effect.Send> promises) {}

  public Writes {
    pending = List.copyOf(pending);
  }

  static Writes none(long durableIndex) {
    return new Writes(0, durableIndex, List.of(), 0);
  }

  /** True while writes are pending. In an election it stays true for as long again, because other disks may be as slow. */
  public boolean delayElection() {
    return !pending.isEmpty() || owedTimeouts > 0;
  }

  /** Counts an election timeout during an election. */
  Writes afterTimeout() {
    return new Writes(lastWriteNumber, durableIndex, pending, pending.isEmpty() ? Math.max(0, owedTimeouts - 1) : owedTimeouts + 1);
  }

  Writes withoutOwedTimeouts() {
    return new Writes(lastWriteNumber, durableIndex, pending, 0);
  }

  /** Requests another write, after which the log ends at {@code lastIndex}. */
  Writes asked(long lastIndex) {
    List<Pending> more = new ArrayList<>(pending);
    more.add(new Pending(lastWriteNumber + 1, lastIndex, List.of()));
    return new Writes(lastWriteNumber + 1, durableIndex, more, owedTimeouts);
  }

  /** Keeps {@code promise} until everything requested so far is durable. Then {@code RaftCore.onPersisted} sends it. */
  Writes promising(Effect.Send promise) {
    check(!pending.isEmpty(), "a promise must wait for a pending write: %s", promise);
    List<Pending> more = new ArrayList<>(pending);
    Pending last = more.removeLast();
    List<Effect.Send> promises = new ArrayList<>(last.promises);
    promises.add(promise);
    more.add(new Pending(last.writeNumber, last.lastIndex, promises));
    return new Writes(lastWriteNumber, durableIndex, more, owedTimeouts);
  }

  /** The log was truncated from {@code index} on. Entries that pending writes put there no longer count. */
  Writes truncatedFrom(long index) {
    List<Pending> cut = new ArrayList<>();
    for (Pending write : pending) {
      cut.add(new Pending(write.writeNumber, Math.min(write.lastIndex, index - 1), write.promises));
    }
    return new Writes(lastWriteNumber, Math.min(durableIndex, index - 1), cut, owedTimeouts);
  }

  /** Drops the votes and acknowledgements of earlier terms. Their receivers no longer need them. */
  Writes withoutPromises() {
    return new Writes(lastWriteNumber, durableIndex,
        pending.stream().map(write -> new Pending(write.writeNumber, write.lastIndex, List.of())).toList(), owedTimeouts);
  }

  Writes persistedUpTo(long writeNumber) {
    long durable = durableIndex;
    List<Pending> left = new ArrayList<>();
    for (Pending write : pending) {
      if (write.writeNumber <= writeNumber) {
        durable = Math.max(durable, write.lastIndex);
      } else {
        left.add(write);
      }
    }
    return new Writes(lastWriteNumber, durable, left, owedTimeouts);
  }

  /** The promises that {@link #persistedUpTo} releases. */
  List<Effect.Send> promisesUpTo(long writeNumber) {
    List<Effect.Send> due = new ArrayList<>();
    for (Pending write : pending) {
      if (write.writeNumber <= writeNumber) {
        due.addAll(write.promises);
      }
    }
    return due;
  }

  /** A snapshot up to {@code lastIncludedIndex} is durable, and the remaining log ends at {@code lastIndex}. */
  Writes withSnapshot(long lastIncludedIndex, long lastIndex) {
    return new Writes(lastWriteNumber, Math.min(Math.max(durableIndex, lastIncludedIndex), lastIndex),
        truncatedFrom(lastIndex + 1).pending, owedTimeouts);
  }
}
