package io.flotilla.simulation.scenario.kv;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.simulation.raft.PlannedFailure;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** A counter, the service of the suites' state-machine tests. */
final class CounterMachine implements StateMachine {
  /** Adds one. The result is the new value. */
  static final byte[] INC = {1};
  static final byte[] NULL = {0};
  /** Subtracts one. Scenarios send it only to a leader without a majority, so no replica may apply it. */
  static final byte[] DEC = {-1};
  /** Makes the state machine throw an exception. */
  static final byte[] BAD = {100};

  private long counter;

  static long count(byte[] result) {
    return ByteBuffer.wrap(result).getLong();
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    if (Arrays.equals(command, BAD)) {
      throw new PlannedFailure("simulated failure of this command");
    }
    counter += command[0];
    return now();
  }

  @Override
  public Optional<byte[]> query(byte[] query) {
    return Optional.of(now());
  }

  private byte[] now() {
    return ByteBuffer.allocate(Long.BYTES).putLong(counter).array();
  }

  @Override
  public SnapshotContent snapshot() {
    byte[] now = now();
    return out -> out.write(now);
  }

  @Override
  public void restore(InputStream content) throws IOException {
    counter = new DataInputStream(content).readLong();
  }

  @Override
  public long sizeBytes() {
    return Long.BYTES;
  }
}
