package io.flotilla.simulation.scenario.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.files.platform.ChunkDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the file store expects of its disk. The real folder and the simulated one must both give it. */
class ChunkDiskContractTest {
  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource
  void syncedBytesStayAndGapsAreZeros(Machines.Kind kind) throws Exception {
    kind.run(folder, machines -> {
      try (ChunkDisk.NewFile file = machines.openDisk().create(257)) {
        file.write(3, new byte[] {7, 8, 9}, 2);
        file.write(0, new byte[] {1}, 1);
        file.sync();
      }
      ChunkDisk disk = machines.openDisk();
      assertThat(contentOf(disk, 257)).containsExactly(1, 0, 0, 7, 8);
      assertThat(disk.length(257)).isEqualTo(5);
      byte[] into = {5, 5, 5, 5};
      assertThat(disk.read(257, 3, into, 1, 3)).isEqualTo(2);
      assertThat(disk.read(257, 9, into, 0, 4)).isZero();
      assertThat(into).containsExactly(5, 7, 8, 5);
      ByteBuffer[] parts = {ByteBuffer.allocate(1), ByteBuffer.allocateDirect(4)};
      assertThat(disk.read(257, 2, parts)).isEqualTo(3);
      assertThat(parts[1].flip()).isEqualTo(ByteBuffer.wrap(new byte[] {7, 8}));
      assertThatThrownBy(() -> disk.create(257)).isInstanceOf(FileAlreadyExistsException.class);
    });
  }

  @ParameterizedTest
  @EnumSource
  void aDeletedChunkStaysAwayEvenIfItsFileIsOpen(Machines.Kind kind) throws Exception {
    kind.run(folder, machines -> {
      ChunkDisk disk = machines.openDisk();
      disk.create(300).close();
      disk.create(2).close();
      try (ChunkDisk.NewFile file = disk.create(1)) {
        disk.delete(1);
        disk.delete(1);
        file.write(0, new byte[1], 1);
        file.sync();
      }
      assertThat(machines.openDisk().list()).containsExactly(2L, 300L);
      assertThatThrownBy(() -> disk.length(1)).isInstanceOf(NoSuchFileException.class);
      assertThatThrownBy(() -> contentOf(disk, 1)).isInstanceOf(NoSuchFileException.class);
    });
  }

  @ParameterizedTest
  @EnumSource
  void aReplacementCountsOnlyOnceItIsPublished(Machines.Kind kind) throws Exception {
    kind.run(folder, machines -> {
      ChunkDisk disk = machines.openDisk();
      try (ChunkDisk.Replacement file = disk.replace(1)) {
        file.write(0, new byte[] {7}, 1);
        file.sync();
        assertThat(disk.list()).isEmpty();
        file.publish();
      }
      try (ChunkDisk.Replacement file = disk.replace(1)) {
        file.write(0, new byte[] {8}, 1);
        file.sync();
        assertThat(contentOf(machines.openDisk(), 1)).containsExactly(7);
      }
    });
  }

  @ParameterizedTest
  @EnumSource
  void aClosedFileCannotBeUsed(Machines.Kind kind) throws Exception {
    kind.run(folder, machines -> {
      ChunkDisk.Replacement file = machines.openDisk().replace(1);
      file.close();
      assertThatThrownBy(() -> file.write(0, new byte[1], 1)).isInstanceOf(IOException.class);
      assertThatThrownBy(file::sync).isInstanceOf(IOException.class);
      assertThatThrownBy(file::publish).isInstanceOf(IOException.class);
    });
  }

  @ParameterizedTest
  @EnumSource
  void aNoteIsReplacedAndIsNoChunk(Machines.Kind kind) throws Exception {
    kind.run(folder, machines -> {
      ChunkDisk disk = machines.openDisk();
      assertThat(disk.readNote("note")).isEmpty();
      disk.writeNote("note", "a long text");
      disk.writeNote("note", "1 2");
      assertThat(machines.openDisk().readNote("note")).contains("1 2");
      assertThat(disk.list()).isEmpty();
      assertThat(disk.freeBytes()).isBetween(1L, disk.capacityBytes());
    });
  }

  private static byte[] contentOf(ChunkDisk disk, long chunk) throws IOException {
    byte[] bytes = new byte[100];
    return Arrays.copyOf(bytes, disk.read(chunk, 0, bytes, 0, bytes.length));
  }
}
