package io.flotilla.raft.actor;

import io.flotilla.codec.Since;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** How far a replica is with its latest consistency check. */
public sealed interface StateHash {
  /** The replica has seen no check since it started. */
  StateHash NONE = new Hashing(0, 0);

  /** That of the check's entry in the log. */
  long index();

  @Since(5)
  record Hashing(long index, long bytes) implements StateHash {}

  /** {@code parts} has the hash of each part by its name. */
  @Since(5)
  record Hashed(long index, long bytes, SortedMap<String, String> parts) implements StateHash {
    public Hashed {
      parts = Collections.unmodifiableSortedMap(new TreeMap<>(parts));
    }
  }

  @Since(5)
  record NotHashed(long index, String reason) implements StateHash {}
}
