package io.flotilla.s3;

import io.flotilla.s3.wire.S3Error;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Limits the heap for the XML of all requests and listings. The store limits that for the bytes of objects. Thread-safe. */
final class DocumentBudget {
  private static final int HEAP_SHARE = 16;
  private static final int WAIT_SECONDS = 10;

  private final int maxBytes;
  private final Semaphore freeBytes;

  DocumentBudget(long heapBytes) {
    maxBytes = Math.clamp(heapBytes / HEAP_SHARE, 1, Integer.MAX_VALUE);
    freeBytes = new Semaphore(maxBytes, true);
  }

  Share newShare() {
    return new Share();
  }

  /** The part of one request, until its response is written. */
  final class Share implements AutoCloseable {
    private int heldBytes;

    /** Waits for room, and refuses the request if none comes. */
    void reserve(long bytes) {
      int wanted = Math.clamp(bytes, 0, maxBytes - heldBytes);
      try {
        if (freeBytes.tryAcquire(wanted, WAIT_SECONDS, TimeUnit.SECONDS)) {
          heldBytes += wanted;
          return;
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      throw S3Error.SLOW_DOWN.because("overloaded: too many listings and XML bodies in progress");
    }

    @Override
    public void close() {
      freeBytes.release(heldBytes);
    }
  }
}
