package io.flotilla.embedded;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/** A counter as a user might write it. It cannot recognise a repeated command, and it closes the streams of its snapshots. */
final class Counter implements StateMachine {
  /** It begins with the byte that the levels reserve. */
  static final byte[] INCREMENT = {Byte.MIN_VALUE};
  static final byte[] THROW = {1};
  static final byte[] FATAL = {2};
  static final byte[] TOO_DEEP = {3};
  static final byte[] READ = {};
  static final byte[] NOT_YET = {1};

  private long count;

  static long countIn(byte[] reply) {
    return ByteBuffer.wrap(reply).getLong();
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    if (command[0] == THROW[0]) {
      throw new ArithmeticException("no such operation");
    }
    if (command[0] == FATAL[0]) {
      throw new NoClassDefFoundError("com/example/Missing");
    }
    if (command[0] == TOO_DEEP[0]) {
      throw new StackOverflowError();
    }
    return ByteBuffer.allocate(Long.BYTES).putLong(++count).array();
  }

  @Override
  public Optional<byte[]> query(byte[] query) {
    return query.length == 0 ? Optional.of(ByteBuffer.allocate(Long.BYTES).putLong(count).array()) : Optional.empty();
  }

  @Override
  public SnapshotContent snapshot() {
    long frozen = count;
    return out -> {
      try (DataOutputStream data = new DataOutputStream(out)) {
        data.writeLong(frozen);
      }
    };
  }

  @Override
  public void restore(InputStream content) throws IOException {
    try (DataInputStream data = new DataInputStream(content)) {
      count = data.readLong();
    }
  }

  @Override
  public long sizeBytes() {
    return Long.BYTES;
  }
}
