package io.flotilla.cluster.machines;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.machines.CopyProtocol.CopyCommand;
import io.flotilla.cluster.machines.CopyProtocol.CopyQuery;
import io.flotilla.cluster.machines.CopyProtocol.CopyReply;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopiedMachineTest {
  private final Sample sample = new Sample();
  private final CopiedMachine machine = new CopiedMachine(() -> new SessionMachine("sample", sample));

  @ParameterizedTest
  @CsvSource({"4, 10", "5, 30"})
  void fromLevel5OnAllPagesOfABackupAreAvailable(int level, int restoredBytes) {
    machine.useLevel(level);
    byte[] first = ((CopyProtocol.SnapshotPage) firstPage()).bytes().orElseThrow();

    apply(2, new CopyProtocol.LoadPages(new UUID(0, 1), 0, List.of(first, new byte[20]), true, 100));

    assertThat(sample.restoredBytes).isEqualTo(restoredBytes);
  }

  @Test
  void aBackupLearnsWhyThereIsNoSnapshot() {
    sample.isBroken = true;

    assertThat(firstPage()).isEqualTo(
        new CopyProtocol.CopyRefused("its snapshot cannot be written: java.lang.IllegalStateException: a bug", false));
  }

  private CopyReply firstPage() {
    apply(1, new CopyProtocol.KeepSnapshot());
    byte[] query = tagged(CopyQuery.CODEC.encode(new CopyProtocol.ReadPage(1, 0)));
    return CopyReply.CODEC.decodeTrusted(machine.query(query).orElseThrow());
  }

  private void apply(long index, CopyCommand command) {
    machine.apply(index, 0, tagged(CopyCommand.CODEC.encode(command)));
  }

  private static byte[] tagged(byte[] request) {
    return ByteBuffer.allocate(1 + request.length).put(CopyProtocol.TAG).put(request).array();
  }

  private static final class Sample implements StateMachine {
    boolean isBroken;
    int restoredBytes;

    @Override
    public SnapshotContent snapshot() {
      if (isBroken) {
        throw new IllegalStateException("a bug");
      }
      return out -> out.write(new byte[10]);
    }

    @Override
    public void restore(InputStream content) throws IOException {
      restoredBytes = content.read(new byte[content.available()]);
    }

    @Override
    public byte[] apply(long index, long timeMillis, byte[] command) {
      return command;
    }

    @Override
    public Optional<byte[]> query(byte[] query) {
      return Optional.empty();
    }

    @Override
    public long sizeBytes() {
      return 0;
    }
  }
}
