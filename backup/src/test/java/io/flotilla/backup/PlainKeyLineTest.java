package io.flotilla.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.Key;
import io.flotilla.kv.SavedKey;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The quick way for usual lines must agree with the library. */
class PlainKeyLineTest {
  private static final String LETTERS = "ab/{}\u0001\u0002\u007f\"\\ä€";

  private final Random random = new Random(1);

  @Test
  void itWritesAndReadsWhatTheLibraryDoes() {
    int usual = 0;
    for (int round = 0; round < 2_000; round++) {
      SavedKey saved = anyKey();
      byte[] line = KeyLines.writeAny(saved);
      Optional<byte[]> written = PlainKeyLine.write(saved);

      written.ifPresent(bytes -> assertThat(bytes).isEqualTo(line));
      assertThat(PlainKeyLine.read(line).map(KeyLines::writeAny).map(Arrays::toString))
          .isEqualTo(written.map(Arrays::toString));
      usual += written.isPresent() ? 1 : 0;
    }
    assertThat(usual).isGreaterThan(500);
  }

  @Test
  void itAcceptsNoChangedLineThatTheLibraryRefusesOrReadsDifferently() throws BadFileException {
    for (int round = 0; round < 20_000; round++) {
      byte[] line = KeyLines.writeAny(anyKey());
      line[random.nextInt(line.length - 1)] =
          (byte) (random.nextBoolean() ? random.nextInt(256) : "019=\"\\,}".charAt(random.nextInt(8)));
      Optional<SavedKey> read = PlainKeyLine.read(line);

      if (read.isPresent()) {
        assertThat(KeyLines.writeAny(read.get()))
            .isEqualTo(KeyLines.writeAny(KeyLines.read(Lines.parseAll(line).getFirst())));
      }
    }
  }

  private SavedKey anyKey() {
    String key = random.ints(1 + random.nextInt(4), 0, LETTERS.length()).mapToObj(at -> LETTERS.substring(at, at + 1))
        .collect(Collectors.joining());
    byte[] value = new byte[random.nextInt(8)];
    random.nextBytes(value);
    long revision = 1L + random.nextInt(200);
    return new SavedKey(Key.of(key), value, 1 + random.nextInt(20), revision, random.nextLong(1, revision + 1),
        Optional.empty());
  }
}
