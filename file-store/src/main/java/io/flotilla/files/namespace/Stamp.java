package io.flotilla.files.namespace;

import java.time.Duration;
import java.util.UUID;

/**
 * Lets a client repeat a call at any node. A session has one call at a time, and its numbers rise.
 *
 * @param lifetime how long the namespace remembers the session after this call
 */
public record Stamp(UUID session, long sequence, Duration lifetime) {

  public Stamp(UUID session, long sequence) {
    this(session, sequence, Duration.ofHours(1));
  }
}
