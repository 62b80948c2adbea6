package io.flotilla.mapreduce.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.mapreduce.api.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The parsers of what a script writes. */
class ScriptOutputTest {
  private final Random random = new Random(1);

  private String textOf(int pieces, String... alphabet) {
    return random.ints(random.nextInt(pieces), 0, alphabet.length).mapToObj(piece -> alphabet[piece]).collect(Collectors.joining());
  }

  @Test
  void theLinesDoNotDependOnTheBlocks() throws IOException {
    for (int run = 0; run < 5_000; run++) {
      String text = textOf(20, "a", "bcd", "\t", "\n", "\r");
      StringBuilder found = new StringBuilder();
      LineSplitter splitter = new LineSplitter(5, (line, isWhole) -> found.append(line).append(isWhole ? "$" : "+"));
      for (int from = 0; from < text.length();) {
        int end = Math.min(text.length(), from + random.nextInt(9));
        splitter.add(text.substring(from, end).getBytes(UTF_8));
        from = end;
      }
      splitter.finish();
      assertThat(found).hasToString(text.lines().map(line -> line.replaceAll(".{5}(?=.)", "$0+") + "$").collect(Collectors.joining()));
    }
  }

  @Test
  void eachLineOfStandardErrorIsCountedOrLogged() {
    List<String> counted = new ArrayList<>();
    List<String> logged = new ArrayList<>();
    ScriptReports reports = new ScriptReports((name, delta) -> counted.add(name + "=" + delta), logged::add);
    for (int run = 1; run <= 5_000; run++) {
      byte[] line = ("reporter:counter:" + textOf(7, "g", ",", ",", "-", "7", "9".repeat(20))).getBytes(UTF_8);
      reports.accept(new Bytes().set(line, 0, line.length), true);
      assertThat(counted.size() + logged.size()).isEqualTo(run);
      assertThat(reports.tail()).hasSizeLessThan(600);
    }
    assertThat(counted).contains(":=7", ":=-7").allMatch(counter -> counter.matches("[^,]*:[^,]*=-?7+"));
    assertThat(logged).noneMatch(line -> line.matches("[^,]*,[^,]*,-?7+"));
  }
}
