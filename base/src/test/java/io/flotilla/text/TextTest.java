package io.flotilla.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextTest {
  @TempDir
  private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void aFileWithAMarkAndAnyLineEndsIsRead(String charset) throws IOException {
    Path file = Files.write(folder.resolve("file"), "\uFEFFcrème\r\nb\rc\n".getBytes(Charset.forName(charset)));

    assertThat(TextFile.read(file)).isEqualTo("crème\nb\nc\n");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"1f8b0800 | compressed with gzip", "504b03041400 | a zip archive",
      "6100620063006400 | UTF-16 without a byte order mark", "3c0438044004200034043004 | UTF-16 without",
      "610000006200000063000000 | UTF-32 or", "fffe610062 | UTF-16LE, but it is truncated"})
  void anotherKindOfFileIsRefusedByNameAndCause(String hex, String cause) throws IOException {
    Path file = Files.write(folder.resolve("file"), HexFormat.of().parseHex(hex));

    assertThatThrownBy(() -> TextFile.read(file)).hasMessageContaining(file.toString()).hasMessageContaining(cause);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "BZh9 is a text", "PK is a text", "PAR1 is a text", "%PDF is a text", "]"})
  void textThatBeginsLikeAnotherKindIsText(String text) {
    assertThat(FileKind.of(text.getBytes(StandardCharsets.UTF_8))).isEqualTo(new FileKind.Text(StandardCharsets.UTF_8, 0));
  }

  @Test
  void controlCharactersAndOtherBytesAreEscaped() {
    String text = "a\u001b[2J\n\t\u009b" + Character.toString(0x202E) + "ü🐟";

    assertThat(Printable.line(text)).isEqualTo("a\\u001b[2J\\n\\t\\u009b\\u202eü🐟");
    assertThat(Printable.lines(text)).isEqualTo("a\\u001b[2J\n\t\\u009b\\u202eü🐟");
    assertThat(Printable.line(new byte[] {'c', (byte) 0xE9})).isEqualTo("c\\xe9");
  }

  @Test
  void aSpaceAtEitherEndOfANameIsEscaped() {
    assertThat(Printable.name(" my orders/  ")).isEqualTo("\\u0020my orders/ \\u0020");
    assertThat(Printable.name("a\n" + Character.toString(0xA0))).isEqualTo("a\\n\\u00a0");
  }

  /** The JDK's decoder is the slow and obvious version. */
  @Test
  void randomBytesAreJudgedLikeTheJdkAndRestoredExactly() {
    Random random = new Random(1);
    byte[] alphabet = HexFormat.of().parseHex("000a1b41418090a0bfc0c2e0edeff0f4f5ff");
    for (int run = 0; run < 50_000; run++) {
      byte[] bytes = new byte[random.nextInt(12)];
      for (int i = 0; i < bytes.length; i++) {
        bytes[i] = alphabet[random.nextInt(alphabet.length)];
      }
      boolean isUtf8 = Arrays.equals(new String(bytes, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8), bytes);

      assertThat(Utf8.firstMalformed(bytes, 0, bytes.length) == bytes.length).isEqualTo(isUtf8);
      assertThat(RawText.isUtf8(RawText.of(bytes))).isEqualTo(isUtf8);
      assertThat(RawText.bytesOf(RawText.of(bytes))).isEqualTo(bytes);
      assertThat(Printable.line(bytes).chars()).noneMatch(Character::isISOControl);
      assertThat(FileKind.of(bytes).description()).isNotEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"59, 59 s", "1176, 19 min 36 s", "3600, 1 h", "90000, 1 d 1 h"})
  void aTimeHasItsTwoLargestUnits(long seconds, String text) {
    assertThat(Times.of(Duration.ofSeconds(seconds))).isEqualTo(text);
  }
}
