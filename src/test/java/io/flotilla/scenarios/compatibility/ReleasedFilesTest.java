package io.flotilla.scenarios.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keeps what is released from being edited or recorded again. Otherwise that would be the easiest way to pass a check. */
class ReleasedFilesTest {
  @ParameterizedTest
  @CsvSource({"1, formats.txt, 182f574ec27c6ea9"})
  void theLinesOfAReleasedLevelAreUnchanged(int level, String name, String digest) throws Exception {
    String lines = new Ledger(Levels.FOLDER.resolve(name)).lines().stream().filter(line -> line.level() == level)
        .map(line -> line + "\n").collect(joining());
    assertThat(digestOf(lines.getBytes(UTF_8)))
        .as("The lines of level %d in %s never change. Restore them, and change the code instead", level, name)
        .isEqualTo(digest);
  }

  /** The first 16 digits of the SHA-256. */
  private static String digestOf(byte[] content) throws NoSuchAlgorithmException {
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content), 0, 8);
  }
}
