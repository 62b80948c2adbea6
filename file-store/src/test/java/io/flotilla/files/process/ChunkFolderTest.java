package io.flotilla.files.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.files.platform.ChunkDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChunkFolderTest {
  @TempDir
  private Path root;

  @Test
  void itListsAndDeletesOnlyItsOwnFiles() throws IOException {
    Files.createDirectories(root.resolve("1"));
    List<String> foreign = List.of("2", "1.chunk", "1/2.chunk", "1/01.chunk", "1/2.chunk.new", "1/notes.new");
    for (String name : Stream.concat(foreign.stream(), Stream.of("1/257.chunk", "1/1.chunk.new")).toList()) {
      Files.createFile(root.resolve(name));
    }

    assertThat(ChunkFolder.open(root).list()).containsExactly(257L);
    assertThat(root.resolve("1/1.chunk.new")).doesNotExist();
    assertThat(foreign).allSatisfy(name -> assertThat(root.resolve(name)).exists());
  }

  /** The root may be a mount point, which every account can enter. */
  @Test
  void otherAccountsCannotReadAChunk() throws IOException {
    try (ChunkDisk.Replacement file = ChunkFolder.open(root).replace(1)) {
      file.publish();
    }

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve("1")))).isEqualTo("rwx------");
  }

  @Test
  void aReplacementCountsOnlyOnceItIsPublished() throws IOException {
    ChunkFolder folder = ChunkFolder.open(root);
    try (ChunkDisk.Replacement file = folder.replace(1)) {
      file.write(2, new byte[] {7}, 1);
      file.publish();
    }
    try (ChunkDisk.Replacement file = folder.replace(1)) {
      file.write(0, new byte[] {8}, 1);
    }

    byte[] read = {9, 9, 9, 9, 9};
    assertThat(folder.read(1, 0, read, 1, 4)).isEqualTo(3);
    assertThat(read).containsExactly(9, 0, 0, 7, 9);
    assertThat(root.resolve("1/1.chunk.new")).doesNotExist();
  }
}
