package io.flotilla.raft.machine.layers;

import io.flotilla.codec.MalformedException;

/** What the layers need to know about a type of records. Records never change. */
public interface RecordForm<V> {
  /** The entry that stands for a deleted key. */
  V marker();

  boolean isMarker(V entry);

  /** The bytes of the record in the database. */
  byte[] encode(V record);

  V decode(byte[] stored) throws MalformedException;

  /** The size of the data in the record, for estimates. */
  int dataBytes(V record);

  /** The memory of an entry in a layer, with its key. */
  long memoryBytes(byte[] key, V entry);
}
