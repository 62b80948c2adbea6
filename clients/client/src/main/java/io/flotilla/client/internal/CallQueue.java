package io.flotilla.client.internal;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Limits the calls in progress, and queues the others. Otherwise a loop over 100,000 keys would open as many sessions or
 * connections. Thread-safe.
 */
final class CallQueue {
  static final int MAX_WAITING = 100_000;
  /** A line of a pipeline has the weight 1. */
  private static final int MAX_WEIGHT = 1024;
  private static final int WEIGHT_OF_CONNECTION = 16;
  private static final int BYTES_FOR_EACH_WEIGHT = 16 * 1024;

  private final Executor executor;
  private final Map<Runnable, Integer> waiting = new LinkedHashMap<>();
  private int weightInProgress;

  CallQueue(Executor executor) {
    this.executor = executor;
  }

  static int weightOf(int bodyBytes, boolean needsConnection) {
    return Math.min(MAX_WEIGHT, (needsConnection ? WEIGHT_OF_CONNECTION : 1) + bodyBytes / BYTES_FOR_EACH_WEIGHT);
  }

  /** Runs {@code start} now or later. Returns false if the queue is full. */
  boolean enter(Runnable start, int weight) {
    synchronized (this) {
      if (!waiting.isEmpty() || weightInProgress + weight > MAX_WEIGHT) {
        return waiting.size() < MAX_WAITING && waiting.put(start, weight) == null;
      }
      weightInProgress += weight;
    }
    start.run();
    return true;
  }

  /** Call it once for each successful {@link #enter}, whether or not {@code start} has run. */
  void leave(Runnable start, int weight) {
    List<Runnable> admitted = new ArrayList<>();
    synchronized (this) {
      weightInProgress -= waiting.remove(start) == null ? weight : 0;
      for (Iterator<Map.Entry<Runnable, Integer>> queue = waiting.entrySet().iterator(); queue.hasNext(); queue.remove()) {
        Map.Entry<Runnable, Integer> next = queue.next();
        if (weightInProgress + next.getValue() > MAX_WEIGHT) {
          break;
        }
        weightInProgress += next.getValue();
        admitted.add(next.getKey());
      }
    }
    if (!admitted.isEmpty()) {
      // On this thread, calls that fail at once would admit each other recursively.
      executor.execute(() -> admitted.forEach(Runnable::run));
    }
  }
}
