package io.flotilla.http;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the total memory of request bodies and large responses, so that many connections cannot fill the heap. A request reserves bytes
 * before its body is read and releases them once its response is known. A large response reserves its bytes until it has been sent.
 */
public final class ByteBudget {
  private final long maxBytes;
  private final AtomicLong takenBytes = new AtomicLong();

  public ByteBudget(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Reserves this many bytes. Throws a {@link RefusedException} (503) if the budget is exhausted. */
  Share take(long bytes) {
    Share share = new Share();
    share.grow(bytes);
    return share;
  }

  public long takenBytes() {
    return takenBytes.get();
  }

  /** The reservation of one request or response. Thread-safe, because a body may time out while it is still being received. */
  final class Share {
    private long bytes;
    private boolean givenBack;

    /** Reserves more bytes. Throws a {@link RefusedException} (503) if the budget is exhausted. */
    synchronized void grow(long moreBytes) {
      if (!tryGrow(moreBytes)) {
        throw Problem.unavailable("overloaded: requests and responses hold %d bytes in memory, so %d more would exceed the limit of %d"
            .formatted(takenBytes.get(), moreBytes, maxBytes), 1).refused();
      }
    }

    /** The same, but returns false if the budget is exhausted. */
    synchronized boolean tryGrow(long moreBytes) {
      // One atomic step: a request that is refused must not take bytes from others, not even for a moment.
      long taken = takenBytes.getAndUpdate(before -> fits(before, moreBytes) ? before + moreBytes : before);
      if (!fits(taken, moreBytes)) {
        return false;
      }
      bytes += moreBytes;
      return true;
    }

    /** Counts a few bytes that cannot be refused, even beyond the limit. Further requests are then refused instead. */
    synchronized void overdraw(long moreBytes) {
      if (!givenBack) {
        takenBytes.addAndGet(moreBytes);
        bytes += moreBytes;
      }
    }

    /** Releases some of the reserved bytes. */
    void shrink(long fewerBytes) {
      overdraw(-fewerBytes);
    }

    private boolean fits(long taken, long moreBytes) {
      return !givenBack && taken + moreBytes <= maxBytes;
    }

    /** Releases all bytes. Afterwards {@link #grow} always refuses. */
    synchronized void giveBack() {
      takenBytes.addAndGet(-bytes);
      bytes = 0;
      givenBack = true;
    }
  }
}
