package io.flotilla.node.link;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Another node as a sender sees it: its current link, and when to try for one. Thread-safe. */
final class Destination {
  private static final long MIN_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(8).toNanos();

  private Optional<NodeLink> link = Optional.empty();
  private boolean isLinkPreferred;
  private OptionalLong sentNanos = OptionalLong.empty();
  private long nextAttemptNanos = System.nanoTime();
  private long pauseNanos = MIN_PAUSE_NANOS;
  private boolean isAttempting;
  private boolean hasFailed;

  /** The link for a message, unless it is closed. */
  synchronized Optional<NodeLink> linkForMessage() {
    sentNanos = OptionalLong.of(System.nanoTime());
    return openLink();
  }

  synchronized Optional<NodeLink> openLink() {
    if (link.isPresent() && !link.get().isOpen()) {
      link = Optional.empty();
    }
    return link;
  }

  /**
   * Whether the caller should try to open a link now. A slow attempt gets no rival. Otherwise both could succeed, and
   * messages on the second link would overtake those on the first.
   */
  synchronized boolean maybeBeginAttempt(long nowNanos) {
    if (isAttempting || nowNanos - nextAttemptNanos < 0) {
      return false;
    }
    isAttempting = true;
    nextAttemptNanos = nowNanos + pauseNanos;
    pauseNanos = Math.min(2 * pauseNanos, MAX_PAUSE_NANOS);
    return true;
  }

  /** The other node did not name a port, or the attempt's connection has closed. */
  synchronized void onAttemptEnded() {
    isAttempting = false;
  }

  /** Returns whether this is the first failure since there was a link. */
  synchronized boolean onAttemptFailed() {
    boolean isFirst = !hasFailed;
    hasFailed = true;
    return isFirst;
  }

  /**
   * Both nodes may open a link at the same time. Then both send on the preferred one, which the node with the lower
   * address has opened. The other one falls silent, and is closed after the silence timeout.
   */
  synchronized void onEstablished(NodeLink newer, boolean isPreferred) {
    boolean keepsOlder = isLinkPreferred && !isPreferred && link.isPresent() && link.get().isOpen() && link.get().maySend();
    if (!keepsOlder) {
      link = Optional.of(newer);
      isLinkPreferred = isPreferred;
    }
    pauseNanos = MIN_PAUSE_NANOS;
    isAttempting = false;
    hasFailed = false;
  }

  /** Whether the link works. Empty if nothing was sent within this time. */
  synchronized Optional<Boolean> isLinked(Duration recently) {
    boolean isInUse = sentNanos.isPresent() && System.nanoTime() - sentNanos.getAsLong() < recently.toNanos();
    return isInUse ? Optional.of(link.isPresent() && link.get().works()) : Optional.empty();
  }
}
