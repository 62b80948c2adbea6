package io.flotilla.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.persistence.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FoldersAndPathsTest {
  @TempDir
  private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"~/data", "$HOME/data", "${HOME}/data"})
  void theHomeFolderIsExpanded(String text) {
    assertThat(UserPaths.of(text)).isAbsolute().hasFileName("data").isEqualTo(UserPaths.of("~").resolve("data"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"~other/data", "$DATA/n1", "${DATA}"})
  void whatOnlyAShellUnderstandsIsRefused(String text) {
    assertThatThrownBy(() -> UserPaths.of(text)).hasMessageContaining(text).hasMessageContaining("write the full path");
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

  @ParameterizedTest
  @ValueSource(longs = {512, 1024, 4096, 1 << 20, Long.MAX_VALUE})
  void theSharesOfOpenFilesLeaveRoomForTheJvm(long limit) {
    OpenFiles files = new OpenFiles(limit);

    assertThat(files.forDatabase() + files.forHttp() + 2L * files.forRemoting() + 2L * files.forShuffle()).isLessThan(limit - 200);
  }
}
