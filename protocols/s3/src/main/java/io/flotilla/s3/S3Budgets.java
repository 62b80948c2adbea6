package io.flotilla.s3;

import io.flotilla.port.budget.FairBudget;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * What the requests of the port share. The store has limits of its own, but serves requests in their order and waits for any
 * client. These budgets stand before them, so that they are divided fairly.
 *
 * @param arriving the bytes of XML bodies. They have a budget of their own, so that slow senders block no listing
 * @param documents the heap for listings and parsed XML
 * @param buffers the store's buffers for the bytes of objects
 * @param longUploads counts the uploads that need a chunk of their own
 * @param copies counts the copies of parts
 */
record S3Budgets(FairBudget arriving, FairBudget documents, FairBudget buffers, FairBudget longUploads, FairBudget copies,
    Duration maxWait) {
  static final Duration USUAL_WAIT = Duration.ofSeconds(10);

  private static final int HEAP_SHARE = 16;
  private static final int MAX_COPIES = 32;
  /** A copy holds a buffer for reading while it waits for one for writing. So copies must never hold all buffers. */
  private static final int BUFFER_BYTES_PER_COPY = 2 << 20;

  /** Of {@code arriving} and {@code documents} together. */
  static long documentBytes(long heapBytes) {
    return heapBytes / HEAP_SHARE * 3 / 2;
  }

  /** A quarter of the store's buffers is left over, because fast uploads borrow further ones. */
  static S3Budgets of(long heapBytes, long bufferBytes, int maxLongUploads, Duration maxWait, LongSupplier clock) {
    return new S3Budgets(new FairBudget(heapBytes / HEAP_SHARE / 2, 0, clock),
        new FairBudget(heapBytes / HEAP_SHARE, 0, clock),
        new FairBudget(bufferBytes - bufferBytes / 4, 0, clock),
        new FairBudget(maxLongUploads, 0, clock),
        new FairBudget(Math.min(bufferBytes / BUFFER_BYTES_PER_COPY, MAX_COPIES), 0, clock), maxWait);
  }
}
