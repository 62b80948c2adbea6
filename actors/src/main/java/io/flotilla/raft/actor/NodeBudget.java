package io.flotilla.raft.actor;

import io.flotilla.raft.machine.IndexCache;
import io.flotilla.raft.machine.Spilling;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the memory that all replicas of a node use together. Otherwise a few large groups could exhaust the heap. Thread-safe. */
public final class NodeBudget {
  private final RaftGroupSettings settings;
  private final List<Share> replicas = new CopyOnWriteArrayList<>();
  private final AtomicLong stateBytes = new AtomicLong();
  private final AtomicLong inFlightBytes = new AtomicLong();
  /** The parts of the state that a spill could free, and that spills are writing. */
  private final AtomicLong treeBytes = new AtomicLong();
  private final AtomicLong frozenBytes = new AtomicLong();
  /** Not a part of the state. */
  private final AtomicLong cacheBytes = new AtomicLong();
  /** The committed entries that wait for state machines with records on disk. */
  private final AtomicLong unappliedBytes = new AtomicLong();

  /** The entries that wait for the disk in replicas whose groups commit without it. */
  private final AtomicLong unwrittenBytes = new AtomicLong();
  /** The logs of leaders beyond their shares of the cache. */
  private final AtomicLong keptBytes = new AtomicLong();
  private volatile boolean wasNearlyFull;

  /** Takes the limits from the settings, which all replicas of the node share. */
  public NodeBudget(RaftGroupSettings settings) {
    this.settings = settings;
  }

  /** How much the state machines of the node may still grow. */
  public long freeStateBytes() {
    return Math.max(0, settings.maxStateBytes() - stateBytes.get());
  }

  /** Whether the state machines cannot grow, and no spill will change that. */
  public boolean isFull() {
    return freeStateBytes() == 0 && !isRoomComing();
  }

  /**
   * Whether a large command does not fit. A leader refuses what would exceed the limit, so the state rarely reaches it. The answer
   * changes back only with a margin. Otherwise each session that begins and ends could raise an alarm.
   */
  public boolean isNearlyFull() {
    long commandBytes = Math.min(settings.maxCommandBytes(), settings.maxStateBytes() / 8);
    boolean isNow = freeStateBytes() < commandBytes + (wasNearlyFull ? commandBytes / 2 : 0) && !isRoomComing();
    wasNearlyFull = isNow;
    return isNow;
  }

  private boolean isRoomComing() {
    return frozenBytes.get() > 0 || areTreesTooLarge();
  }

  /** Adds a replica that starts. {@code onSpillDue} is called from any thread when other replicas need the memory of its tree or its cache. */
  Share open(Runnable onSpillDue) {
    Share share = new Share(onSpillDue);
    replicas.add(share);
    return share;
  }

  /**
   * The size of all trees from which they are spilled. It shrinks as the other state grows. Otherwise the store would
   * be full although a spill could make room. But it has a floor, because each spill also writes that other state.
   */
  private long treeLimitBytes() {
    return Math.clamp(leftForTreesBytes() / 2, settings.maxTreeBytes() / 8, settings.maxTreeBytes() - lentBytes());
  }

  private long leftForTreesBytes() {
    return settings.maxStateBytes() - (stateBytes.get() - treeBytes.get() - frozenBytes.get());
  }

  /** The room of an {@link IndexCache}. The trees need twice their limit, because new ones grow during a spill. */
  long cacheRoomBytes() {
    return Math.clamp(leftForTreesBytes() - 2 * settings.maxTreeBytes(), 0, freeStateBytes());
  }

  /** The log that leaders keep for followers takes memory of the trees, because the node's budgets leave no other. */
  private long lentBytes() {
    return Math.min(keptBytes.get(), Math.min(settings.forFollowersBytes(), settings.maxTreeBytes() / 2));
  }

  private boolean areTreesTooLarge() {
    return treeBytes.get() > treeLimitBytes();
  }

  /** Of trees that are too large together, at least one has this size. */
  private long equalShareBytes() {
    return Math.max(1, treeLimitBytes() / Math.max(1, replicas.stream().filter(share -> share.ownTreeBytes > 0).count()));
  }

  /** The memory use of one replica. Not thread-safe. */
  final class Share {
    private long ownStateBytes;
    private long ownInFlightBytes;
    private long ownUnappliedBytes;
    private long ownUnwrittenBytes;
    private long ownKeptBytes;
    private Spilling.Usage records = Spilling.Usage.NONE;
    private boolean canSpill;
    // Other replicas use these four.
    private volatile long ownTreeBytes;
    private volatile long ownCacheBytes;
    private final Runnable onSpillDue;
    private final AtomicBoolean isNotified = new AtomicBoolean();

    private Share(Runnable onSpillDue) {
      this.onSpillDue = onSpillDue;
    }

    /** Sets the current size of the replica's state machine, and of its commands that are accepted but not yet applied. */
    void use(long newStateBytes, long newInFlightBytes) {
      stateBytes.addAndGet(newStateBytes - ownStateBytes);
      inFlightBytes.addAndGet(newInFlightBytes - ownInFlightBytes);
      ownStateBytes = newStateBytes;
      ownInFlightBytes = newInFlightBytes;
    }

    Spilling.Usage records() {
      return records;
    }

    /** Sets where the replica's records are. Its tree counts as other state unless a snapshot could spill it now. */
    void useRecords(Spilling.Usage latest, boolean canSpill) {
      long newTreeBytes = canSpill ? latest.treeBytes() : 0;
      // In the other order, a tree that has just been frozen would for a moment take the room of the cache.
      frozenBytes.addAndGet(latest.frozenBytes() - records.frozenBytes());
      treeBytes.addAndGet(newTreeBytes - ownTreeBytes);
      ownTreeBytes = newTreeBytes;
      records = latest;
      this.canSpill = canSpill;
      isNotified.set(false);
      if (areTreesTooLarge() || cacheBytes.get() > cacheRoomBytes()) {
        notifyOthers();
      }
    }

    /** Call this before {@link #useRecords}. */
    void useCache(long newBytes) {
      if (newBytes != ownCacheBytes) {
        cacheBytes.addAndGet(newBytes - ownCacheBytes);
        ownCacheBytes = newBytes;
      }
    }

    /** An idle replica would not notice that its tree must be spilled, or that its cache must shrink. */
    private void notifyOthers() {
      long shareBytes = areTreesTooLarge() ? equalShareBytes() : Long.MAX_VALUE;
      for (Share other : replicas) {
        boolean hasTooMuch = other.ownTreeBytes >= shareBytes || other.ownCacheBytes > cacheRoomBytes();
        if (other != this && hasTooMuch && other.isNotified.compareAndSet(false, true)) {
          other.onSpillDue.run();
        }
      }
    }

    boolean isSpillDue() {
      return areTreesTooLarge() && ownTreeBytes >= equalShareBytes();
    }

    /** Whether a spill will soon make room for more state. */
    boolean isRoomComing() {
      return NodeBudget.this.isRoomComing();
    }

    void useUnapplied(long newBytes) {
      if (newBytes != ownUnappliedBytes) {
        unappliedBytes.addAndGet(newBytes - ownUnappliedBytes);
        ownUnappliedBytes = newBytes;
      }
    }

    void useUnwritten(long newBytes) {
      if (newBytes != ownUnwrittenBytes) {
        unwrittenBytes.addAndGet(newBytes - ownUnwrittenBytes);
        ownUnwrittenBytes = newBytes;
      }
    }

    /** The limit lies above what a leader accepts at once, and below the room that trees and spills leave. */
    boolean hasTooMuchUnwritten() {
      return isUnwrittenAbove(settings.maxStateBytes() / 8);
    }

    /** A leader gets beyond this higher limit only if it cannot hand over. */
    boolean hasRoomForUnwritten() {
      return !isUnwrittenAbove(settings.maxStateBytes() / 4);
    }

    private boolean isUnwrittenAbove(long committedBytes) {
      return ownUnwrittenBytes > 0 && unwrittenBytes.get() > settings.maxInFlightBytes() + committedBytes;
    }

    /** Whether the node is over a limit, and this replica has memory that only its disk can free. */
    boolean isBehindItsDisk() {
      return (ownUnappliedBytes > 0 && unappliedBytes.get() > settings.maxInFlightBytes())
          || (canSpill && records.frozenBytes() > 0 && stateBytes.get() > settings.maxStateBytes());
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
      return settings.logCacheBytes() / Math.max(1, replicas.size());
    }

    /** How much more of its log a leader may keep for its followers: what the other leaders have left of the node's allowance. */
    long forFollowersBytes() {
      return Math.max(0, settings.forFollowersBytes() - (keptBytes.get() - ownKeptBytes));
    }

    /** Sets how much log the replica has in memory beyond its share of the cache. */
    void useKept(long newBytes) {
      if (newBytes != ownKeptBytes) {
        keptBytes.addAndGet(newBytes - ownKeptBytes);
        ownKeptBytes = newBytes;
      }
    }

    boolean keepsForFollowers() {
      return ownKeptBytes > 0;
    }

    /** Called when the replica has stopped. */
    void close() {
      useKept(0);
      use(0, 0);
      useCache(0);
      useRecords(Spilling.Usage.NONE, false);
      useUnapplied(0);
      useUnwritten(0);
      replicas.remove(this);
    }
  }
}
