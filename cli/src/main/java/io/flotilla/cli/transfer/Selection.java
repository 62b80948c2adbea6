package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Arrays;

/** Decides which keys of the input are imported, and counts the others. */
final class Selection {
  /** Takes the chosen keys. */
  interface Sink {
    void add(Entry entry) throws IOException;
  }

  private final byte[] prefix;
  private final Sink sink;
  private long outside;
  private long leased;
  private long flagged;

  Selection(String prefix, Sink sink) {
    this.prefix = prefix.getBytes(UTF_8);
    this.sink = sink;
  }

  /** Call it once for each key. It takes bytes, because a key that is left out need not be a valid one. */
  boolean takes(byte[] key, boolean hasLease) {
    if (key.length < prefix.length || !Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length)) {
      outside++;
      return false;
    }
    if (hasLease) { // It would become permanent, and its owner could not remove it by ending the lease.
      leased++;
    }
    return !hasLease;
  }

  void add(Entry entry) throws IOException {
    sink.add(entry);
  }

  void countDroppedFlags() {
    flagged++;
  }

  long outside() {
    return outside;
  }

  long leased() {
    return leased;
  }

  long flagged() {
    return flagged;
  }
}
