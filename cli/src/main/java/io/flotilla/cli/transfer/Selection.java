package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.backup.BadFileException;
import java.io.IOException;
import java.util.Arrays;

/** Decides which keys of the input are imported, and counts the others. */
final class Selection {
  /** Takes the chosen keys. */
  interface Sink {
    void add(Entry entry) throws IOException;
  }

  /** What the user has agreed to lose. */
  record Losses(boolean skipsLeased, boolean dropsFlags) {
    static final Losses NONE = new Losses(false, false);
  }

  private final byte[] prefix;
  private final Losses accepted;
  private final Sink sink;
  private long outside;
  private long leased;
  private long flagged;
  private boolean isProtected;

  Selection(String prefix, Losses accepted, Sink sink) {
    this.accepted = accepted;
    this.prefix = prefix.getBytes(UTF_8);
    this.sink = sink;
  }

  /** Call it once for each key. It takes bytes, because a key that is left out need not be a valid one. */
  boolean takes(byte[] key, boolean hasLease) {
    if (key.length < prefix.length || !Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length)) {
      outside++;
      return false;
    }
    if (hasLease && accepted.skipsLeased) {
      leased++;
      return false;
    }
    return true;
  }

  /** For an input without times to live. A leased key would become permanent, and its owner could not remove it. */
  void add(Entry entry, boolean hasLease) throws IOException {
    if (hasLease) {
      throw entry.refused("%s has a lease, but the input lacks its remaining time; to import only the permanent keys, add --skip-leased"
          .formatted(entry.describe()));
    }
    add(entry);
  }

  void add(Entry entry) throws IOException {
    sink.add(entry);
  }

  void dropFlagsOf(Entry entry) throws BadFileException {
    if (!accepted.dropsFlags) {
      throw entry.refused("%s has flags, which the store cannot keep; to import only the values, add --drop-flags"
          .formatted(entry.describe()));
    }
    flagged++;
  }

  void markAsProtected() {
    isProtected = true;
  }

  /** Whether the input is a backup of a cluster with access control. */
  boolean isProtected() {
    return isProtected;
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
