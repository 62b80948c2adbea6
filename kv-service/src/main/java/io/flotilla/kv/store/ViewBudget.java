package io.flotilla.kv.store;

import java.util.UUID;

/**
 * Limits the memory of a node's replicas for old values that only the views of a backup still need. Without a limit, a
 * slow reader and fast writers could exhaust the heap of all replicas at the same time. Thread-safe.
 */
public final class ViewBudget {
  /** The views may take this fraction (1/10) of the heap. */
  private static final int HEAP_SHARE = 10;

  private final long maxBytes;
  /** Only one backup runs at a time, so the views of earlier ones are gone. */
  private UUID backup;
  private long usedBytes;

  ViewBudget(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  public static ViewBudget ofHeap() {
    return new ViewBudget(Runtime.getRuntime().maxMemory() / HEAP_SHARE);
  }

  /** Adds bytes, which may be negative. Returns false if the views of this backup now take too much. */
  synchronized boolean add(UUID id, long bytes) {
    if (!id.equals(backup)) {
      backup = id;
      usedBytes = 0;
    }
    usedBytes += bytes;
    return usedBytes <= maxBytes;
  }
}
