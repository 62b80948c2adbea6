package com.example.stock;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.StateParts;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** The number of items in a store, which is never negative. It needs no code for repeated commands: the node applies each once. */
public final class Stock implements StateMachine {
  /** Version 2 has added {@link #clear}. Pass this number to the node's builder. */
  public static final int VERSION = 2;

  private int groupVersion = 1;
  private long items;

  /** The command that adds items, or takes them if the number is negative. */
  public static byte[] change(long items) {
    return bytesOf(items);
  }

  /** The command that takes all items. Propose it through {@code withMinVersion(2)}. */
  public static byte[] clear() {
    return new byte[] {'c'};
  }

  /** The number of items in the reply to a command or a query. */
  public static long itemsIn(byte[] reply) {
    return ByteBuffer.wrap(reply).getLong();
  }

  @Override
  public void useMachineVersion(int version) {
    groupVersion = version;
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    if (groupVersion >= 2 && Arrays.equals(command, clear())) { // Before that, it must throw as it does in version 1.
      items = 0;
      return bytesOf(items);
    }
    long next = Math.addExact(items, ByteBuffer.wrap(command).getLong());
    if (next < 0) {
      throw new IllegalStateException("only " + items + " items are left"); // before the state changes
    }
    items = next;
    return bytesOf(items);
  }

  @Override
  public Optional<byte[]> query(byte[] query) {
    return Optional.of(bytesOf(items));
  }

  @Override
  public SnapshotContent snapshot() {
    byte[] frozen = bytesOf(items); // Another thread writes it later.
    return out -> out.write(frozen);
  }

  @Override
  public void restore(InputStream content) throws IOException {
    items = new DataInputStream(content).readLong();
  }

  @Override
  public void offerForCheck(StateParts parts) {
    parts.add("items", snapshot()); // Equal stocks have equal snapshots.
  }

  @Override
  public long sizeBytes() {
    return Long.BYTES;
  }

  private static byte[] bytesOf(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }
}
