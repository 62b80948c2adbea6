package io.flotilla.kv.store;

import io.flotilla.codec.MalformedException;
import io.flotilla.codec.RecordCodec;
import io.flotilla.raft.machine.layers.RecordForm;

/** The records of the store in layers. */
final class VersionedForm implements RecordForm<Versioned> {
  private static final RecordCodec<Versioned> RECORD = RecordCodec.of(Versioned.class);

  @Override
  public Versioned marker() {
    return Versioned.ABSENT;
  }

  @Override
  public boolean isMarker(Versioned entry) {
    return !entry.exists();
  }

  @Override
  public byte[] encode(Versioned record) {
    return RECORD.encode(record);
  }

  @Override
  public Versioned decode(byte[] stored) throws MalformedException {
    return RECORD.decode(stored);
  }

  @Override
  public int dataBytes(Versioned record) {
    return record.value().length;
  }

  @Override
  public long memoryBytes(byte[] key, Versioned entry) {
    return TreeStore.unleasedSizeOf(key, entry);
  }
}
