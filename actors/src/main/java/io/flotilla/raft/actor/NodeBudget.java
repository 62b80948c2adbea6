package io.flotilla.raft.actor;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the memory that all replicas of a node use together. Otherwise a few large groups could exhaust the heap. Thread-safe. */
public final class NodeBudget {
  private final RaftGroupSettings settings;
  private final AtomicInteger replicas = new AtomicInteger();
  private final AtomicLong stateBytes = new AtomicLong();
  private final AtomicLong inFlightBytes = new AtomicLong();

  /** Takes the limits from the settings, which all replicas of the node share. */
  public NodeBudget(RaftGroupSettings settings) {
    this.settings = settings;
  }

  /** How much the state machines of the node may still grow. */
  public long freeStateBytes() {
    return Math.max(0, settings.maxStateBytes() - stateBytes.get());
  }

  /** Adds a replica that starts. */
  Share open() {
    replicas.incrementAndGet();
    return new Share();
  }

  /** The memory use of one replica. Not thread-safe. */
  final class Share {
    private long ownStateBytes;
    private long ownInFlightBytes;

    /** Sets the current size of the replica's state machine, and of its commands that are accepted but not yet applied. */
    void use(long newStateBytes, long newInFlightBytes) {
      stateBytes.addAndGet(newStateBytes - ownStateBytes);
      inFlightBytes.addAndGet(newInFlightBytes - ownInFlightBytes);
      ownStateBytes = newStateBytes;
      ownInFlightBytes = newInFlightBytes;
    }

    /** Whether there is room for another command in flight. */
    boolean hasRoomInFlight(long bytes) {
      return inFlightBytes.get() + bytes <= settings.maxInFlightBytes();
    }

    /** Whether there is room for a command that makes the state larger. */
    boolean hasRoomForState(long bytes) {
      return stateBytes.get() + inFlightBytes.get() + bytes <= settings.maxStateBytes();
    }

    /** How much of its log the replica may keep in memory. All replicas of the node have equal shares. */
    long logCacheBytes() {
      return settings.logCacheBytes() / Math.max(1, replicas.get());
    }

    /** Called when the replica has stopped. */
    void close() {
      use(0, 0);
      replicas.decrementAndGet();
    }
  }
}
