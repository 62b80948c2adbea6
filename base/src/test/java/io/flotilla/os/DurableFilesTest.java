package io.flotilla.os;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {
  @TempDir
  private Path folder;

  @Test
  void aReplacedFileKeepsItsModeAndNothingElseRemains() throws IOException {
    Path file = folder.resolve("plan");
    DurableFiles.write(file, "first".getBytes(UTF_8));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
    DurableFiles.write(file, "second".getBytes(UTF_8));

    assertThat(file).hasContent("second");
    assertThat(modeOf(file)).isEqualTo("r--r-----");
    assertThat(folder.toFile().list()).containsExactly("plan");
  }

  @Test
  void onlyItsOwnerCanReadASecret() throws IOException {
    Path file = Files.writeString(folder.resolve("token"), "old");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    DurableFiles.writeSecret(file, "new".getBytes(UTF_8));

    assertThat(file).hasContent("new");
    assertThat(modeOf(file)).isEqualTo("rw-------");
  }

  @Test
  void aFailedWriteLeavesNoTemporaryFile() throws IOException {
    Path inTheWay = Files.createDirectories(folder.resolve("plan/inner")).getParent();

    assertThatThrownBy(() -> DurableFiles.write(inTheWay, new byte[1])).isInstanceOf(IOException.class);
    assertThat(folder.toFile().list()).containsExactly("plan");
  }

  @Test
  void anInterruptDoesNotStopAWrite() throws IOException {
    Thread.currentThread().interrupt();
    try {
      DurableFiles.createFolders(folder.resolve("a/b"));
      DurableFiles.write(folder.resolve("a/b/plan"), "whole".getBytes(UTF_8));
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
    assertThat(folder.resolve("a/b/plan")).hasContent("whole");
  }

  @Test
  void aFileIsNoFolder() throws IOException {
    Path file = Files.createFile(folder.resolve("file"));
    assertThatThrownBy(() -> DurableFiles.createFolders(file.resolve("a"))).isInstanceOf(FileAlreadyExistsException.class);
  }

  private static String modeOf(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }
}
