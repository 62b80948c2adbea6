package io.flotilla.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FoldersAndPathsTest {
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

  @ParameterizedTest
  @ValueSource(longs = {512, 1024, 4096, 1 << 20, Long.MAX_VALUE})
  void theSharesOfOpenFilesLeaveRoomForTheJvm(long limit) {
    OpenFiles files = new OpenFiles(limit);

    assertThat(files.forDatabase() + files.forHttp() + 2L * files.forRemoting() + 2L * files.forShuffle()).isLessThan(limit - 200);
  }
}
