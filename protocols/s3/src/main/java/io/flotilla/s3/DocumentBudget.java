package io.flotilla.s3;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/**
 * Limits the heap for the XML of all requests and listings. The store limits that for the bytes of objects. Bodies arrive in a
 * quota of their own, so that slow senders block no listing. Thread-safe.
 */
final class DocumentBudget {
  private static final int HEAP_SHARE = 16;

  private final Quota arriving;
  private final Quota working;

  DocumentBudget(long heapBytes, Duration maxWait) {
    arriving = new Quota("XML bodies", heapBytes / HEAP_SHARE / 2, maxWait);
    working = new Quota("listings and XML bodies", heapBytes / HEAP_SHARE, maxWait);
  }

  Share newShare() {
    return new Share(arriving.newShare(), working.newShare());
  }

  /** The part of one request, until its response is written. */
  record Share(Quota.Share arriving, Quota.Share working) implements AutoCloseable {
    /** The tree of a document and the answer to it take several times its size. */
    private static final int HEAP_PER_XML_BYTE = 8;

    /** Reads a document, and then reserves the memory to process it. */
    byte[] receive(InputStream body, long length) throws IOException {
      arriving.reserve(length);
      byte[] document = body.readAllBytes();
      working.reserve(HEAP_PER_XML_BYTE * length);
      return document;
    }

    @Override
    public void close() {
      arriving.close();
      working.close();
    }
  }
}
