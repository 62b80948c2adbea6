package io.flotilla.files.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeletionNoteTest {
  @TempDir
  private Path folder;
  private final DeletionNote note = new DeletionNote("data", 3, "former");

  private ChunkFolder chunksOf(String namespaceId) throws IOException {
    ChunkFolder chunks = ChunkFolder.open(folder);
    chunks.create(7).close();
    chunks.writeNote("table-id", namespaceId);
    note.writeTo(folder);
    return chunks;
  }

  @Test
  void theChunksOfTheNamespaceGoAndOtherFilesStay() throws Exception {
    ChunkFolder chunks = chunksOf("former");
    Path other = Files.writeString(folder.resolve("7/notes.txt"), "mine");

    DeletionNote.readFrom(folder).orElseThrow().erase(folder);

    assertThat(chunks.list()).isEmpty();
    assertThat(DeletionNote.namespaceOf(folder)).isEmpty();
    assertThat(DeletionNote.existsIn(folder)).isFalse();
    assertThat(other).exists();
  }

  @Test
  void theChunksOfAnotherNamespaceStay() throws Exception {
    ChunkFolder chunks = chunksOf("later");
    note.erase(folder);
    assertThat(chunks.list()).containsExactly(7L);
    assertThat(DeletionNote.namespaceOf(folder)).contains("later");
  }

  @Test
  void onlyALaterRegistryWithoutThisGenerationProvesTheRemoval() {
    RegistryCommand add = new RegistryCommand.AddServiceGroup("files_1", new TreeSet<>(List.of("n1")));
    Registry registry = Registry.EMPTY;
    List<Boolean> isGone = new ArrayList<>();
    for (RegistryCommand command : List.of(new RegistryCommand.RegisterNode("n1", "127.0.0.1", 1, Optional.empty(), "", "data"),
        new RegistryCommand.SetBalancing(true), add, new RegistryCommand.SetBalancing(false),
        new RegistryCommand.DeleteServiceGroup("files_1"), new RegistryCommand.ReplicaRemoved("files_1", "n1"), add)) {
      registry = registry.apply(command).next();
      isGone.add(note.isGroupGoneIn(registry));
    }
    assertThat(isGone).containsExactly(false, false, false, false, true, true, true);
    assertThat(registry.groups()).containsKey("files_1");
  }

  @Test
  void aDamagedNoteIsNone() throws IOException {
    note.writeTo(folder);
    byte[] intact = Files.readAllBytes(folder.resolve("group"));
    Random random = new Random(1);
    for (int round = 0; round < 200; round++) {
      byte[] damaged = intact.clone();
      int at = random.nextInt(intact.length - 1);
      damaged[at] = (byte) (damaged[at] ^ (1 << random.nextInt(Byte.SIZE)));
      Files.write(folder.resolve("group"), damaged);
      assertThat(DeletionNote.readFrom(folder)).isEmpty();
    }
  }
}
