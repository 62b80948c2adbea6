package io.flotilla.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FolderSwapTest {
  private static final int NODES = 3;

  @TempDir
  private Path root;

  private final List<NodeFolder> folders = new ArrayList<>();

  @BeforeEach
  void stageAll() throws IOException {
    FolderSwap swap = new FolderSwap(folders);
    for (int number = 1; number <= NODES; number++) {
      Path folder = Files.createDirectory(root.resolve("n" + number));
      Files.writeString(folder.resolve("data"), "old");
      folders.add(NodeFolder.named(folder));
      Files.writeString(swap.stage(folders.getLast()).resolve("data"), "new");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
  void afterACrashAllFoldersAreOldOrAllAreNew(int renames) throws IOException {
    crashAfter(renames);

    new FolderSwap(folders).settle();

    boolean hasTakenEffect = renames > NODES;
    for (NodeFolder folder : folders) {
      assertThat(folder.path().resolve("data")).hasContent(hasTakenEffect ? "new" : "old");
      assertThat(Files.exists(folder.kept().resolve("data"))).isEqualTo(hasTakenEffect);
      assertThat(folder.staged()).doesNotExist();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4})
  void aFolderThatANodeCreatedAfterTheCrashIsNotReplaced(int renames) throws IOException {
    crashAfter(renames);
    Files.writeString(Files.createDirectory(root.resolve("n2")).resolve("data"), "later");

    assertThatThrownBy(() -> new FolderSwap(folders).settle()).hasMessageContaining("n2 was created after");

    assertThat(root.resolve("n2/data")).hasContent("later");
    assertThat(root.resolve("n2.format-1/data")).hasContent("old");
  }

  @Test
  void aFolderThatAnotherSwapHasStagedIsNotMovedIn() throws IOException {
    List<NodeFolder> two = folders.subList(0, 2);
    FolderSwap later = new FolderSwap(two);
    later.settle();
    for (NodeFolder folder : two) {
      later.stage(folder);
    }
    later.commit();

    new FolderSwap(folders).settle();

    assertThat(root.resolve("n2").resolve(FolderSwap.MARKER)).exists();
    assertThat(root.resolve("n3/data")).hasContent("old");
  }

  private void crashAfter(int renames) throws IOException {
    for (int done = 0; done < renames; done++) {
      NodeFolder folder = folders.get(done % NODES);
      Files.move(done < NODES ? folder.path() : folder.staged(), done < NODES ? folder.kept() : folder.path());
    }
  }
}
