package io.flotilla.client.internal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * The operations that wait for a pipeline to one node. A free slot takes whatever has queued, and never waits for more.
 * So a lone operation is sent at once, and pipelines grow with the load. Thread-safe.
 */
final class LineQueue {
  /** Each request has a fixed cost, so one large pipeline is faster than several small ones. */
  private static final int SLOTS = 1;
  private static final int MAX_LINES = 256;
  /** A larger pipeline would keep its last lines waiting on a slow link. */
  private static final int MAX_CHARACTERS = 256 * 1024;

  private final Endpoint endpoint;
  private final Tasks tasks;
  private final Queue<Attempt> queued = new ArrayDeque<>();
  private int freeSlots = SLOTS;

  LineQueue(Endpoint endpoint, Tasks tasks) {
    this.endpoint = endpoint;
    this.tasks = tasks;
  }

  void add(Attempt attempt) {
    synchronized (this) {
      queued.add(attempt);
    }
    maybeSend();
  }

  private void onSlotFreed() {
    synchronized (this) {
      freeSlots++;
    }
    maybeSend();
  }

  private void maybeSend() {
    for (List<Attempt> next = takeNext(); !next.isEmpty(); next = takeNext()) {
      new Pipeline(endpoint, tasks, next, this::onSlotFreed).start();
    }
  }

  /** Takes a slot too, unless the result is empty. */
  private synchronized List<Attempt> takeNext() {
    if (freeSlots == 0) {
      return List.of();
    }
    List<Attempt> next = new ArrayList<>();
    int characters = 0;
    while (!queued.isEmpty() && next.size() < MAX_LINES && characters < MAX_CHARACTERS) {
      Attempt attempt = queued.remove();
      if (!attempt.hasEnded()) {
        next.add(attempt);
        characters += attempt.lineLength();
      }
    }
    freeSlots -= next.isEmpty() ? 0 : 1;
    return List.copyOf(next);
  }
}
