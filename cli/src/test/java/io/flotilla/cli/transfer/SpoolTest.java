package io.flotilla.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.kv.Key;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The temporary file of an import, and the search for repeated keys in it. */
class SpoolTest {
  @TempDir
  private Path folder;

  @ParameterizedTest
  @ValueSource(longs = {5_000, 1 << 20})
  void aRepeatedKeyIsFoundHoweverLittleMemoryThereIs(long heapBytes) throws IOException {
    List<String> keys = IntStream.range(0, 200).mapToObj(i -> "key" + i).toList();
    requireNoDuplicates(keys, heapBytes);

    for (int i = 0; i < keys.size(); i += 19) {
      List<String> withRepeat = Stream.concat(keys.stream(), Stream.of(keys.get(i))).toList();
      assertThatThrownBy(() -> requireNoDuplicates(withRepeat, heapBytes))
          .hasMessage("line 201: the key 'key%s' is also at line %s: must appear only once", i, i + 1);
    }
    assertThatThrownBy(() -> requireNoDuplicates(List.of("a", "b", "b"), heapBytes))
        .hasMessageStartingWith("line 3: the key 'b'");
  }

  @Test
  void theFileHasNoName() throws IOException {
    try (Spool _ = new Spool(folder)) {
      assertThat(folder).isEmptyDirectory();
    }
  }

  @Test
  void aMissingFolderIsReportedWithTheRemedy() {
    assertThatThrownBy(() -> new Spool(folder.resolve("missing"))).hasMessageEndingWith("set TMPDIR to another folder");
  }

  private void requireNoDuplicates(List<String> keys, long heapBytes) throws IOException {
    try (Spool spool = new Spool(folder)) {
      Duplicates duplicates = new Duplicates(heapBytes);
      for (String key : keys) {
        duplicates.note(Key.of(key));
        spool.add(new Entry("line " + (spool.count() + 1), Key.of(key), new byte[0]));
      }
      duplicates.requireNone(spool);
    }
  }
}
