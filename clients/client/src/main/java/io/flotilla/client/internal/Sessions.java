package io.flotilla.client.internal;

import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * The sessions that have no write in progress. The store remembers each session for an hour, so they are used again, the
 * most recent one first. Thread-safe.
 */
public final class Sessions {
  /** Identifies a write. The store applies it once, and refuses it after a higher sequence number of its session. */
  public record Stamp(String session, long sequence) {
    public Stamp next() {
      return new Stamp(session, sequence + 1);
    }
  }

  private final Deque<Stamp> idle = new ConcurrentLinkedDeque<>();

  Sessions() {}

  public Stamp take() {
    Stamp used = idle.pollFirst();
    return used == null ? new Stamp(UUID.randomUUID().toString(), 0) : used.next();
  }

  /** Only for a write whose outcome is known. A session may have only one write in progress. */
  public void giveBack(Stamp used) {
    idle.addFirst(used);
  }
}
