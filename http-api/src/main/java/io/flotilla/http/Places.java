package io.flotilla.http;

/**
 * Counts the REST API's connections and watchers, and holds room for them in their quotas. While a connection has a watcher,
 * it counts only as a watcher. Thread-safe.
 */
public final class Places {
  private final ConnectionBudget budget;
  private int open;
  private int admitted;
  private int watchers;
  private int heldConnections;
  private int heldWatchers;

  public Places(ConnectionBudget budget) {
    this.budget = budget;
  }

  /** The port now has this many connections. Returns how many it may keep, with the spare ones. */
  public synchronized int roomFor(int connections) {
    open = connections;
    settle();
    return Math.min(Math.max(heldConnections + watchers, admitted), budget.maxFiles()) + budget.spare();
  }

  /** A connection has sent its first request. False if it exceeds the limit. Unused connections cannot cause that. */
  public synchronized boolean admit() {
    boolean hasRoom = admitted < budget.maxFiles() && budget.served().tryHold(admitted + 1L - watchers);
    if (hasRoom) {
      admitted++;
    }
    return hasRoom;
  }

  /** Exceeds the limit for a moment, until a displaced connection has closed. */
  public synchronized void admitAsSuccessor() {
    admitted++;
  }

  /** The same for a watcher. */
  synchronized void addWatcherAsSuccessor() {
    watchers++;
    settle();
  }

  /** An admitted connection takes no more requests. */
  public synchronized void dismiss() {
    admitted--;
    settle();
  }

  synchronized boolean tryAddWatcher() {
    watchers++;
    // The watcher gets its connection's room first. Otherwise unused connections could take it.
    heldConnections = budget.served().holdUpTo(heldConnections - 1L);
    var _ = budget.watchers().tryHold(watchers);
    settle();
    if (heldWatchers < watchers) {
      removeWatcher();
      return false;
    }
    return true;
  }

  synchronized void removeWatcher() {
    watchers--;
    settle();
  }

  synchronized boolean hasRoomForWatcher() {
    boolean hasRoom = tryAddWatcher();
    if (hasRoom) {
      removeWatcher();
    }
    return hasRoom;
  }

  synchronized int watchers() {
    return watchers;
  }

  /** A connection stays admitted after its long poll. If the connections have no room for it, it keeps that of the watcher. */
  private void settle() {
    heldConnections = budget.served().holdUpTo(open - watchers);
    heldWatchers = budget.watchers().holdUpTo(Math.max(watchers, admitted - heldConnections));
  }
}
