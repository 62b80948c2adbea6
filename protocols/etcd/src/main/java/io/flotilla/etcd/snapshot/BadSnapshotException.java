package io.flotilla.etcd.snapshot;

import java.io.IOException;

/** A snapshot is cut off, damaged, or of another kind. The message has the place and the reason, but not the file's name. */
public final class BadSnapshotException extends IOException {
  private static final long serialVersionUID = 1L;

  BadSnapshotException(long offset, String reason) {
    super("at byte " + offset + ": " + reason);
  }

  static void throwUnless(boolean holds, long offset, String otherwise) throws BadSnapshotException {
    if (!holds) {
      throw new BadSnapshotException(offset, otherwise);
    }
  }
}
