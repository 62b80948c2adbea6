package io.flotilla.backup.calls;

import java.io.IOException;

/** The steps of a store that is filled from its start, while it is closed for clients. A new attempt drops the one before. */
public interface ImportCalls {
  /** Loads the items that follow the first {@code after} ones. */
  void load(long attempt, long after, byte[] lines) throws IOException;

  /** Returns false if another attempt has taken over. It fails soon if the cluster is silent, because a user waits. */
  boolean giveUp(long attempt) throws IOException;
}
