package io.flotilla.etcd.socket;

import io.flotilla.etcd.wire.EtcdError;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/**
 * Bounds the memory of the requests that have no answer yet. A large request waits for room, and its client is slowed
 * down meanwhile. Small ones have a part of their own, so they never wait behind it. Thread-safe.
 */
final class RequestMemory {
  /** What a client may send before it notices that nothing is read. */
  private static final int WINDOW_BYTES = 64 * 1024;
  private static final int SMALL_BYTES = 16 * 1024;
  /** The objects around one request. */
  private static final int OVERHEAD_BYTES = 512;

  /** The memory of one request. */
  final class Share {
    private final long wantedBytes;
    private final Runnable onAdmitted;
    private long smallBytes;
    private long largeBytes;

    private Share(long wantedBytes, Runnable onAdmitted) {
      this.wantedBytes = wantedBytes;
      this.onAdmitted = onAdmitted;
    }

    boolean isAdmitted() {
      return !isWaiting(this);
    }

    /** For a request whose size was unknown until its end. */
    void shrinkTo(long requestBytes) {
      shrink(this, requestBytes + OVERHEAD_BYTES).forEach(share -> share.onAdmitted.run());
    }

    void release() {
      remove(this).forEach(share -> share.onAdmitted.run());
    }
  }

  private final long maxBytes;
  private final SequencedSet<Share> waiting = new LinkedHashSet<>();
  private long smallBytes;
  private long largeBytes;

  /**
   * {@code maxBytes} is for the large requests. The small ones get half as much again, and so do the first bytes of
   * those that wait.
   */
  RequestMemory(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * {@code onAdmitted} runs on any thread, and only if the share has had to wait. Throws if there is not even room to
   * wait.
   */
  synchronized Share take(long requestBytes, Runnable onAdmitted) {
    Share share = new Share(requestBytes + OVERHEAD_BYTES, onAdmitted);
    if (requestBytes <= SMALL_BYTES) {
      EtcdError.TOO_MANY_REQUESTS.unless(smallBytes + share.wantedBytes <= maxBytes / 2);
      share.smallBytes = share.wantedBytes;
      smallBytes += share.smallBytes;
    } else if (waiting.isEmpty() && fits(share)) {
      admit(share);
    } else {
      EtcdError.TOO_MANY_REQUESTS.unless((waiting.size() + 1L) * WINDOW_BYTES <= maxBytes / 2);
      waiting.add(share);
    }
    return share;
  }

  synchronized long usedBytes() {
    return smallBytes + largeBytes;
  }

  private synchronized boolean isWaiting(Share share) {
    return !waiting.isEmpty() && waiting.contains(share);
  }

  /** Returns the shares that are admitted now. */
  private synchronized List<Share> remove(Share share) {
    waiting.remove(share);
    smallBytes -= share.smallBytes;
    share.smallBytes = 0;
    return shrink(share, 0);
  }

  private synchronized List<Share> shrink(Share share, long keptBytes) {
    long freedBytes = Math.max(0, share.largeBytes - keptBytes);
    share.largeBytes -= freedBytes;
    largeBytes -= freedBytes;
    List<Share> admitted = new ArrayList<>();
    while (!waiting.isEmpty() && fits(waiting.getFirst())) {
      admitted.add(waiting.removeFirst());
      admit(admitted.getLast());
    }
    return admitted;
  }

  private boolean fits(Share share) {
    return largeBytes == 0 || largeBytes + share.wantedBytes <= maxBytes;
  }

  private void admit(Share share) {
    share.largeBytes = share.wantedBytes;
    largeBytes += share.largeBytes;
  }
}
