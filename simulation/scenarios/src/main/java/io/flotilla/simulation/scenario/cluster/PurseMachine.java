package io.flotilla.simulation.scenario.cluster;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.StateParts;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** An application's amount of money. Version 2 counts cents instead of euros, also in snapshots, and can triple the amount. */
final class PurseMachine implements StateMachine {
  static final byte[] ADD_FIFTY = {1};
  static final byte[] TRIPLE = {2};
  /** Changes nothing. It is large, so that a few of them lead to a snapshot. */
  static final byte[] FILLER = new byte[500];

  private int unitsPerEuro = 1;
  private int units;

  @Override
  public void useMachineVersion(int version) {
    units = units / unitsPerEuro * 100;
    unitsPerEuro = 100;
  }

  /** The reply shows the version. So the laws notice a replica that changes it at another index. */
  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    if (Arrays.equals(command, ADD_FIFTY)) {
      units += 50 * unitsPerEuro;
    } else if (Arrays.equals(command, TRIPLE) && unitsPerEuro > 1) {
      units *= 3;
    } else if (!Arrays.equals(command, FILLER)) {
      throw new IllegalArgumentException("no such command");
    }
    return amount();
  }

  /** A bug on one replica. */
  void gainUnit() {
    units++;
  }

  @Override
  public Optional<byte[]> query(byte[] query) {
    return Optional.of(amount());
  }

  private byte[] amount() {
    return ByteBuffer.allocate(2 * Integer.BYTES).putInt(units / unitsPerEuro).putInt(unitsPerEuro).array();
  }

  @Override
  public SnapshotContent snapshot() {
    byte[] frozen = ByteBuffer.allocate(Integer.BYTES).putInt(units).array();
    return out -> out.write(frozen);
  }

  @Override
  public void restore(InputStream content) throws IOException {
    units = new DataInputStream(content).readInt();
  }

  @Override
  public void offerForCheck(StateParts parts) {
    parts.add("amount", snapshot());
  }

  @Override
  public long sizeBytes() {
    return Integer.BYTES;
  }
}
