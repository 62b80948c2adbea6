package io.flotilla.port.budget;

/** Counts bytes against one limit. Large shares cannot use the last quarter, so they never keep a small one out. */
final class Pool {
  private final long limitBytes;
  private long allBytes;
  private long smallBytes;

  Pool(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  /** Whether the pool would still be below its limit with so many more bytes. */
  boolean hasRoom(boolean isLarge, long moreBytes) {
    long keptBytes = limitBytes / 4;
    return isLarge
        ? allBytes + moreBytes < limitBytes - keptBytes
        : allBytes + moreBytes < limitBytes || smallBytes + moreBytes < keptBytes;
  }

  void add(boolean isLarge, long bytes) {
    allBytes += bytes;
    smallBytes += isLarge ? 0 : bytes;
  }

  boolean isExceeded() {
    return allBytes > limitBytes;
  }

  boolean isEmpty() {
    return allBytes == 0;
  }
}
