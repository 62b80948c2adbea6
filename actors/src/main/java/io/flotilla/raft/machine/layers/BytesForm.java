package io.flotilla.raft.machine.layers;

/** Records that are plain bytes, in memory as on disk. */
public final class BytesForm implements RecordForm<byte[]> {
  /** No row has this very array. */
  private static final byte[] MARKER = {};
  /** Two array headers with their padding, and the slots in a leaf of the tree. */
  private static final int OVERHEAD_BYTES = 56;

  @Override
  public byte[] marker() {
    return MARKER;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // An empty row has the same bytes.
  public boolean isMarker(byte[] entry) {
    return entry == MARKER;
  }

  @Override
  public byte[] encode(byte[] row) {
    return row;
  }

  @Override
  public byte[] decode(byte[] stored) {
    return stored;
  }

  @Override
  public int dataBytes(byte[] row) {
    return row.length;
  }

  @Override
  public long memoryBytes(byte[] key, byte[] entry) {
    return (long) OVERHEAD_BYTES + key.length + entry.length;
  }
}
