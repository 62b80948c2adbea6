package io.flotilla.mapreduce.builtin;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.mapreduce.api.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WordsTest {
  private static List<String> wordsOf(byte[] text) {
    Words words = new Words();
    words.read(new Bytes().set(text, 0, text.length));
    List<String> found = new ArrayList<>();
    while (words.next()) {
      found.add(words.word().toString());
    }
    return found;
  }

  @Test
  void combiningMarksBelongToTheirWord() throws IOException {
    assertThat(wordsOf(Files.readAllBytes(Path.of("src/test/resources/inputs/marks.txt")))).containsExactly("हिन्दी", "भाषा", "naïve", "café");
  }

  @Test
  void aMarkBeginsNoWordAndAJoinerCountsOnlyBetweenLetters() {
    String joiner = Character.toString(0x200C);
    String text = "1" + Character.toString(0x301) + " a" + joiner + "b c" + joiner + " ";

    assertThat(wordsOf(text.getBytes(StandardCharsets.UTF_8))).containsExactly("a" + joiner + "b", "c");
  }

  @Test
  void aKoreanWordIsTheSameInBothSpellings() {
    String text = "한글 " + Normalizer.normalize("한글", Normalizer.Form.NFD);

    assertThat(wordsOf(text.getBytes(StandardCharsets.UTF_8))).containsExactly("한글", "한글");
  }
}
