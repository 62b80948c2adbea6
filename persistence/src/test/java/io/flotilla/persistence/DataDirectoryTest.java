package io.flotilla.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.os.PrivateFolders;
import io.flotilla.persistence.DataDirectory.RefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataDirectoryTest {
  @TempDir Path folder;
  private Path path;

  @BeforeEach
  void namePath() {
    path = folder.resolve("n1/data");
  }

  @Test
  void aNewDataFolderIsPrivate() throws IOException {
    try (DataDirectory opened = DataDirectory.open(folder.resolve("above/data"), "n1")) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(opened.path()))).isEqualTo("rwx------");
      assertThat(PrivateFolders.warningFor(opened.path())).isEmpty();

      Files.setPosixFilePermissions(opened.path(), PosixFilePermissions.fromString("rwxr-xr-x"));
      assertThat(PrivateFolders.warningFor(opened.path()).orElseThrow()).contains("other users", "rwxr-xr-x", "chmod 700");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"reserve", "mapreduce", "access-token"})
  void aNewDataFolderMustHaveNothingThatTheNodeWouldReplace(String name) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "the user's");

    assertThatThrownBy(() -> DataDirectory.open(folder, "n1")).isInstanceOf(DataDirectory.RefusedException.class).hasMessageContaining(name);
    assertThat(file).hasContent("the user's");
  }

  @Test
  void aNewFolderIsMarkedAndOpensAgain() {
    DataDirectory.open(path, "n1").close();
    assertThat(path.resolve("FORMAT")).content().contains("format=2", "nodeId=n1");
    DataDirectory.open(path, "n1").close();
  }

  @Test
  void aFolderOfAnotherNodeIsRefusedAndUnchanged() throws IOException {
    Files.createDirectories(path);
    Files.writeString(path.resolve("FORMAT"), "format=2\nnodeId=n2\n");
    assertRefusedAndUnchanged("it belongs to node 'n2', this is node 'n1'");
  }

  @Test
  void aFolderOfFormat1IsRefusedWithTheCommandThatConvertsIt() throws IOException {
    Files.createDirectories(path);
    Files.writeString(path.resolve("FORMAT"), "format=1\nnodeId=n1\n");
    assertRefusedAndUnchanged("its format is 1, which must be converted. Stop all nodes, and run: flotilla upgrade");
  }

  @Test
  void aFolderOfANewerFormatIsRefusedAndUnchanged() throws IOException {
    Files.createDirectories(path);
    Files.writeString(path.resolve("FORMAT"), "format=10\nnodeId=n1\n");
    assertRefusedAndUnchanged("its format is 10, this program knows only formats up to 9");
  }

  @Test
  void theLevelOfAFolderRisesAndNeverFalls() throws IOException {
    Files.createDirectories(path);
    Files.writeString(path.resolve("FORMAT"), "format=2\nnodeId=n1\n");
    try (DataDirectory folder = DataDirectory.open(path, "n1")) {
      assertThat(folder.level()).isEqualTo(1);
      folder.raiseTo(2);
      folder.raiseTo(1);
      assertThat(folder.level()).isEqualTo(2);
    }

    assertThat(path.resolve("FORMAT")).content().contains("format=3", "nodeId=n1");
    try (DataDirectory folder = DataDirectory.open(path, "n1")) {
      assertThat(folder.level()).isEqualTo(2);
      assertThat(folder.creatorLevel()).isEqualTo(1);
    }
  }

  @Test
  void aDamagedMarkerIsRefused() throws IOException {
    Files.createDirectories(path);
    Files.writeString(path.resolve("FORMAT"), "forma");
    assertRefused("its file FORMAT is damaged");
  }

  @Test
  void aDatabaseWithoutAMarkerIsRefused() throws IOException {
    Files.createFile(Files.createDirectories(path.resolve("rocksdb")).resolve("CURRENT"));
    assertRefused("it contains a database, but no file FORMAT");
  }

  @Test
  void aNewFolderMayHaveTheMountPointsOfEmptyDisks() throws IOException {
    Files.createDirectories(path.resolve("rocksdb/lost+found"));
    Files.createDirectories(path.resolve("journal/lost+found"));

    DataDirectory.open(path, "n1").close();

    assertThat(path.resolve("FORMAT")).exists();
  }

  @Test
  void aFolderInUseIsRefusedAndTheMessageNamesTheProcess() {
    try (DataDirectory _ = DataDirectory.open(path, "n1")) {
      assertRefused("process " + ProcessHandle.current().pid() + " uses it");
    }
    DataDirectory.open(path, "n1").close();
  }

  @Test
  void theMarkerOfAFolderInUseIsNotRead() throws IOException {
    try (DataDirectory _ = DataDirectory.open(path, "n1")) {
      Files.writeString(path.resolve("FORMAT"), "format=2\nnodeId=n2\n");
      assertRefused("process " + ProcessHandle.current().pid() + " uses it");
    }
  }

  @Test
  void openingAndClosingAFolderDoesNotChangeIt() throws IOException {
    DataDirectory.open(path, "n1").close();
    Files.writeString(path.resolve("LOCK"), "4711"); // as left by a killed process
    DataDirectory.open(path, "n1").close();
    assertThat(path.resolve("LOCK")).hasContent("4711");
  }

  private void assertRefusedAndUnchanged(String why) throws IOException {
    Files.writeString(path.resolve("LOCK"), "4711"); // as left by a killed process
    String marker = Files.readString(path.resolve("FORMAT"));
    assertRefused(why);
    assertThat(path.toFile().list()).containsExactlyInAnyOrder("FORMAT", "LOCK");
    assertThat(path.resolve("FORMAT")).hasContent(marker);
    assertThat(path.resolve("LOCK")).hasContent("4711");
  }

  private void assertRefused(String why) {
    assertThatExceptionOfType(RefusedException.class)
        .isThrownBy(() -> DataDirectory.open(path, "n1"))
        .withMessageContaining(path.toString())
        .withMessageContaining(why);
  }
}
