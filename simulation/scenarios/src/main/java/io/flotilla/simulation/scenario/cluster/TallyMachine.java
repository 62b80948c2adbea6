package io.flotilla.simulation.scenario.cluster;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.simulation.world.World;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Optional;

/** An application's counter without any protection against repeated commands. It only notices them, as a broken law. */
final class TallyMachine implements StateMachine {
  static final String LAW = "Exactly once";

  private final World world;
  private BitSet counted = new BitSet();

  TallyMachine(World world) {
    this.world = world;
  }

  /** Counts the number, or throws if the count is below {@code minCount}. It begins with the byte that the levels reserve. */
  static byte[] command(int number, int minCount) {
    return ByteBuffer.allocate(1 + 2 * Integer.BYTES).put(Byte.MIN_VALUE).putInt(number).putInt(minCount).array();
  }

  static int countIn(byte[] reply) {
    return ByteBuffer.wrap(reply).getInt();
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    ByteBuffer in = ByteBuffer.wrap(command, 1, 2 * Integer.BYTES);
    int number = in.getInt();
    if (counted.cardinality() < in.getInt()) {
      throw new IllegalStateException("the count is too low");
    }
    world.check(!counted.get(number), LAW, "command %d is applied again at index %d", number, index);
    counted.set(number);
    return count();
  }

  @Override
  public Optional<byte[]> query(byte[] query) {
    return Optional.of(count());
  }

  private byte[] count() {
    return ByteBuffer.allocate(Integer.BYTES).putInt(counted.cardinality()).array();
  }

  @Override
  public SnapshotContent snapshot() {
    byte[] frozen = counted.toByteArray();
    return out -> out.write(frozen);
  }

  @Override
  public void restore(InputStream content) throws IOException {
    counted = BitSet.valueOf(content.readAllBytes());
  }

  @Override
  public long sizeBytes() {
    return counted.size() / Byte.SIZE;
  }
}
