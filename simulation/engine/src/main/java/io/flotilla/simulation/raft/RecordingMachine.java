package io.flotilla.simulation.raft;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.PartWriter;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.StateParts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Stores every command, like the service of the course's Raft suites. Every query returns the index of the latest command, which shows which
 * state the reader saw.
 */
public final class RecordingMachine implements StateMachine {
  private final List<byte[]> commands = new ArrayList<>();
  private long index;
  private long sizeBytes;

  @Override
  public byte[] apply(long commandIndex, long timeMillis, byte[] command) {
    index = commandIndex;
    commands.add(command);
    sizeBytes += command.length;
    return answer(commandIndex);
  }

  @Override
  public Optional<byte[]> query(byte[] query) {
    return query.length == Long.BYTES && index <= indexIn(query) ? Optional.empty() : Optional.of(answer(index));
  }

  /** A query that has no answer until a command after this index is applied. */
  public static byte[] queryAfter(long index) {
    return answer(index);
  }

  private static byte[] answer(long index) {
    return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
  }

  /** Reads the index from the answer to a query. */
  public static long indexIn(byte[] answer) {
    return ByteBuffer.wrap(answer).getLong();
  }

  @Override
  public SnapshotContent snapshot() {
    long ofIndex = index;
    List<byte[]> ofCommands = List.copyOf(commands);
    return out -> {
      DataOutputStream data = new DataOutputStream(out);
      data.writeLong(ofIndex);
      data.writeInt(ofCommands.size());
      for (byte[] command : ofCommands) {
        data.writeInt(command.length);
        data.write(command);
      }
      data.flush();
    };
  }

  @Override
  public void restore(InputStream content) throws IOException {
    DataInputStream data = new DataInputStream(content);
    commands.clear();
    sizeBytes = 0;
    index = data.readLong();
    for (int left = data.readInt(); left > 0; left--) {
      byte[] command = data.readNBytes(data.readInt());
      commands.add(command);
      sizeBytes += command.length;
    }
  }

  /** Hashing all commands would slow the runs down, and {@link WatchedMachine} compares each of them anyway. */
  @Override
  public void offerForCheck(StateParts parts) {
    long[] counters = {index, commands.size(), sizeBytes};
    parts.add("counters", PartWriter.content(out -> out.writeNumbers(counters)));
  }

  @Override
  public long sizeBytes() {
    return sizeBytes;
  }
}
